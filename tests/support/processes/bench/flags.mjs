// The command line of the benchmark scripts.
import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';

/**
 * Reads the flags that `defaults` names. A flag has the type of its default: a number, a text, or a list with commas. `choices` has the
 * allowed words of a text or a list; a list whose default is not empty allows the words of that default. A number must be above 0, unless
 * `mayBeZero` names it. `--help` prints the comment at the top of the script, and a bad flag ends the process with exit code 64.
 */
export function readFlags(defaults, { allowPositionals = false, choices = {}, mayBeZero = [] } = {}) {
  const options = Object.fromEntries(Object.keys(defaults).map((name) => [name, { type: 'string' }]));
  const { values, positionals } = parse({ options: { ...options, help: { type: 'boolean', short: 'h' } }, allowPositionals });
  if (values.help) {
    console.log(
      /^(?:\/\/.*\n)*/u
        .exec(readFileSync(process.argv[1], 'utf8'))[0]
        .replaceAll(/^\/\/ ?/gmu, '')
        .trimEnd(),
    );
    process.exit(0);
  }
  const flags = { ...defaults, positionals };
  for (const [name, text] of Object.entries(values)) {
    if (typeof defaults[name] === 'number') flags[name] = numberOf(name, text, mayBeZero.includes(name));
    else flags[name] = wordsOf(name, text, defaults[name], choices[name]);
  }
  return flags;
}

/** Ends a script whose command line is wrong, before it has started anything. */
export function refuse(problem) {
  console.error(`${problem}\n--help shows the usage.`);
  process.exit(64);
}

function parse(config) {
  try {
    return parseArgs(config);
  } catch (error) {
    return refuse(error.message);
  }
}

function numberOf(name, text, mayBeZero) {
  const value = text.trim() === '' ? Number.NaN : Number(text);
  if (!Number.isFinite(value) || value < 0 || (value === 0 && !mayBeZero))
    refuse(`--${name} takes a number ${mayBeZero ? 'of 0 or more' : 'above 0'}, not "${text}".`);
  return value;
}

function wordsOf(name, text, preset, choices) {
  const isList = Array.isArray(preset);
  const allowed = choices ?? (isList && preset.length > 0 ? preset : undefined);
  const words = isList ? text.split(',') : [text];
  const unknown = words.find((word) => allowed?.includes(word) === false);
  if (unknown !== undefined) refuse(`--${name} does not take "${unknown}". Choose among ${allowed.join(', ')}.`);
  return isList ? words : text;
}
