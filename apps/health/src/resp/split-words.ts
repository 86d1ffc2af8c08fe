/** A word: bare characters, then at most one quoted part, which must end the word. */
const word = /([^ \t\r\n"']*)(?:"((?:[^"\\]|\\.)*)"|'((?:\\'|\\(?!')|[^'\\])*)')?(?:[ \t\r\n]+|$)/suy;
const escapes: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', b: '\b', a: '\u0007' };

/**
 * Splits a line as Redis splits inline requests and the lines of its configuration. Double quotes allow `\n` and `\xff`, single quotes
 * only `\'`. Returns undefined if a quote is not closed, or is not followed by a space.
 */
export function splitWords(line: string): string[] | undefined {
  const words: string[] = [];
  for (word.lastIndex = line.search(/[^ \t\r\n]|$/u); word.lastIndex < line.length;) {
    const match = word.exec(line);
    if (match === null) return undefined;
    const [, bare = '', double = '', single = ''] = match;
    words.push(bare + unescape(double) + single.replaceAll("\\'", "'"));
  }
  return words;
}

function unescape(text: string): string {
  // Redis writes a character beyond ASCII as one `\x` for each of its bytes, so a run of them is decoded together.
  return text.replaceAll(/(?:\\x[\da-fA-F]{2})+|\\(.)/gsu, (run, escaped?: string) =>
    escaped === undefined ? Buffer.from(run.replaceAll('\\x', ''), 'hex').toString() : (escapes[escaped] ?? escaped),
  );
}
