/** The longest pattern, and the longest name of a channel. Matching takes at most the product of two such lengths in steps. */
export const maxPatternLength = 256;

/** One element of a pattern: a set in brackets, an escaped character, or any other character. */
const element = /\[(\^?)((?:\\.|[^\]])*)\]?|\\(.)|./gsu;
const setItem = /\\(.)|(.)-(.)|./gsu;

/** Compiles a pattern in Redis' style, with `*`, `?`, `[a-z]`, `[^a]` and `\` for escapes. */
export function glob(pattern: string): (text: string) => boolean {
  const elements = [...pattern.matchAll(element)].map(([whole, negation, set, escaped]) => {
    if (whole === '*') return '*';
    if (set === undefined) return (char: string) => whole === '?' || char === (escaped ?? whole);
    const ranges = [...set.matchAll(setItem)].map(([one, quoted = one, from = quoted, to = from]) => [from, to].toSorted());
    return (char: string) => ranges.some(([low = '', high = '']) => low <= char && char <= high) === (negation === '');
  });
  return (text) => {
    const chars = Array.from(text);
    // After a mismatch only the last star takes another character. A regular expression would retry all, in exponential time.
    let [next, star, resume] = [0, -1, 0];
    for (let i = 0; i < chars.length;) {
      const test = elements[next];
      if (test === '*') [star, resume] = [next++, i];
      else if (test?.(chars[i] ?? '') === true) [next, i] = [next + 1, i + 1];
      else if (star >= 0) [next, i] = [star + 1, ++resume];
      else return false;
    }
    return elements.slice(next).every((test) => test === '*');
  };
}
