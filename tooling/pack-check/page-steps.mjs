const block = /(?<skipped><!-- not run: .+ -->\n\n)?^```(?<language>\w*)\n(?<code>[^]*?)^```$/gmu;

/**
 * Turns the code blocks of a page into the shell commands of a reader who follows it. A `js` block is a file, and a `diff` block changes
 * one; both name it in their first line. A `text` block is the whole output of the block before it.
 *
 * @param {string} page
 * @returns {{ script: string, output?: string }[]}
 */
export function pageSteps(page) {
  const files = new Map();
  const steps = [];
  for (const { groups } of page.matchAll(block)) {
    const { skipped, language, code } = groups;
    if (skipped !== undefined) continue;
    if (language === 'sh') steps.push({ script: code });
    else if (language === 'text') steps.at(-1).output = code;
    else {
      const name = /^ ?\/\/ (\S+)\n/u.exec(code)?.[1];
      if (name === undefined) throw new Error(`this block names no file:\n${code}`);
      files.set(name, language === 'diff' ? patched(files.get(name) ?? '', code) : code);
      steps.push({ script: `cat >${name} <<'END_OF_FILE'\n${files.get(name)}END_OF_FILE\n` });
    }
  }
  return steps;
}

function patched(text, diff) {
  const lines = diff.split('\n').slice(1);
  const without = (mark) => lines.flatMap((line) => (line.startsWith(mark) ? [] : [line.slice(1)])).join('\n');
  const around = text.split(without('+'));
  if (around.length !== 2) throw new Error(`this change fits ${around.length - 1} places of its file:\n${diff}`);
  return around.join(without('-'));
}
