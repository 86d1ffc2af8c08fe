/** Who reads an error: the operator of a service, a program that embeds a member, or a program that runs a node. */
type Audience = 'operator' | 'member' | 'node';

/** One piece of advice in the words of each audience. `{}` stands for one word, which {@link filled} inserts. */
type Advice = { readonly [Reader in Audience]?: string };

/** Returns a wording with `word` in place of its `{}`. */
export function filled(wording: string, word: string | number): string {
  return wording.replace('{}', () => String(word));
}

/**
 * Returns a function that replaces each whole entry in a text, worded for an audience in `from`, by its wording for `to`. A node
 * gets a member's wording if it has none of its own. The function works on finished texts, because many arrive from peers. It makes
 * one pass, so no entry sees the output of another.
 */
export function translator(entries: readonly Advice[], from: readonly Audience[], to: Audience): (text: string) => string {
  const pairs = entries
    .flatMap((entry) => from.map((audience) => [entry[audience], entry[to] ?? entry.member]))
    .filter((pair): pair is [string, string] => !pair.includes(undefined) && pair[0] !== pair[1])
    // If one entry begins with another, the longer one must match.
    .sort(([a], [b]) => b.length - a.length);
  const pattern = new RegExp(pairs.map(([source]) => patternOf(source)).join('|'), 'gu');
  return (text) =>
    text.replace(pattern, (_match, ...groups: readonly (string | undefined)[]) => {
      const i = groups.findIndex((group) => group !== undefined);
      return filled(pairs[i]?.[1] ?? '', groups[i] ?? '');
    });
}

/** The pattern has exactly one group, which tells that this wording has matched. It holds the word, or is empty. */
function patternOf(wording: string): string {
  const [before, after] = wording.split('{}').map((part) => RegExp.escape(part));
  return after === undefined ? `${before}()` : String.raw`${before}(\w+)${after}`;
}
