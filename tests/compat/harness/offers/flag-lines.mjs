import assert from 'node:assert/strict';
import { fileURLToPath } from 'node:url';
import { run } from '../processes.mjs';

/** Lists the flags of a command and its subcommands. Only a service promises its defaults and variables; the tools may tune theirs. */
export async function flagLines(command, { isService }) {
  const { stdout: help } = await run(command, ['--help']);
  const lines = [...linesOf(help, isService), ...(isService ? await variablesOf(command, help) : [])];
  const subcommands = [...new Set(help.match(/(?<=^ +quorate-\w+ )[a-z][a-z-]*(?= )/gmu))];
  const helps = await helpsOf(command, subcommands);
  for (const [i, name] of subcommands.entries()) lines.push(...linesOf(helps[i], isService).map((line) => `${name} ${line}`));
  return lines.map((line) => `${command} ${line}`);
}

/** Parses the table of a help text, whose columns are the flag with its value, an optional default, and a description. */
function flagsOf(help) {
  return [...help.matchAll(/^ +(--.*)/gmu)].map(([, row]) => {
    const [head, ...columns] = row.split(/ {2,}/u);
    const [flag, value = ''] = head.split(' ');
    return { flag, choices: value.includes('|') ? value.split('|') : [], byDefault: columns.length > 1 ? columns[0] : undefined };
  });
}

function linesOf(help, withDefaults) {
  const lines = [];
  for (const { flag, choices, byDefault } of flagsOf(help)) {
    lines.push(flag, ...choices.map((choice) => `${flag}=${choice}`));
    if (withDefaults && byDefault !== undefined) lines.push(`${flag} by default ${byDefault}`);
  }
  return lines;
}

/** A member refuses each variable that is one letter away from one of its own. If it did not, the incomplete flag would end it. */
async function variablesOf(command, help) {
  const typos = flagsOf(help).map(({ flag }) => [`QUORATE_${flag.slice(2).toUpperCase().replaceAll('-', '_')}X`, '1']);
  const { stderr } = await run(command, ['--name'], Object.fromEntries(typos));
  return [...stderr.matchAll(/^E_ENV_UNKNOWN: .*?(QUORATE_\w+)X\b/gmu)].map(([, name]) => `$${name}`);
}

async function helpsOf(command, subcommands) {
  const printer = fileURLToPath(new URL('print-helps.mjs', import.meta.url));
  const { stdout, stderr } = await run('node', [printer, `../node_modules/.bin/${command}`, ...subcommands]);
  const helps = stdout.split('\0').slice(0, -1);
  assert.equal(new Set(helps).size, subcommands.length, `each subcommand of ${command} has its own help. ${stderr}`);
  for (const [i, name] of subcommands.entries()) assert.match(helps[i], new RegExp(`${command} ${name}`, 'u'));
  return helps;
}
