/** Searches for parts of texts, in a time that is linear in the lengths of all texts and parts together. */

export type Search = readonly [text: string, part: string];

/** The native search is much faster on ordinary texts, but can compare every character of the text with every one of the part. */
const maxNativeComparisons = 4_000_000;

/**
 * Returns a function that tells whether a text includes a part. `allSearches` lists everything that it may be asked, and is called
 * only if the searches become expensive. The answers do not depend on which method gives them.
 */
export function newSearcher(allSearches: () => readonly Search[]): (search: Search) => boolean {
  let comparisons = 0;
  let automaton: Automaton | undefined;
  return ([text, part]) => {
    if (part.length > text.length) return false;
    comparisons += text.length * part.length;
    if (comparisons <= maxNativeComparisons || part === '') return text.includes(part);
    automaton ??= new Automaton([
      ...new Set(allSearches().flatMap((search) => (search[1].length <= search[0].length ? search[1] : []))),
    ]);
    return automaton.includes(text, part);
  };
}

/** Finds all parts in one pass over a text, by the algorithm of Aho and Corasick. A state is a prefix of a part; state 0 is empty. */
class Automaton {
  /** The last character of each state, and the state before it. */
  private readonly codes: Uint16Array;
  private readonly parents: Int32Array;
  /** A state's child is mostly the next state. These are the others, at most one for each part. */
  private readonly branches = new Map<number, Map<number, number>>();
  /** The longest proper suffix of each state that is a state, and the longest suffix that is a whole part. */
  private readonly fallbacks: Int32Array;
  private readonly outputs: Int32Array;
  private readonly ends = new Map<string, number>();
  private readonly foundIn = new Map<string, Set<number>>();
  private size = 1;

  constructor(parts: readonly string[]) {
    const capacity = parts.reduce((sum, part) => sum + part.length, 2);
    this.codes = new Uint16Array(capacity);
    this.parents = new Int32Array(capacity).fill(-1);
    this.fallbacks = new Int32Array(capacity);
    this.outputs = new Int32Array(capacity);
    for (const part of parts) this.insert(part);

    // Breadth first, because a state's fallback follows from those of shorter states.
    const queue = new Int32Array(this.size);
    for (let head = 0, tail = 1; head < tail; head++) {
      const state = queue[head] ?? 0;
      const parent = this.parents[state] ?? 0;
      if (parent > 0) this.fallbacks[state] = this.next(this.fallbacks[parent] ?? 0, this.codes[state] ?? 0);
      this.outputs[state] ||= this.shorterOutput(state);
      if (this.parents[state + 1] === state) queue[tail++] = state + 1;
      this.branches.get(state)?.forEach((child) => (queue[tail++] = child));
    }
  }

  includes(text: string, part: string): boolean {
    let found = this.foundIn.get(text);
    if (found === undefined) {
      this.foundIn.set(text, (found = new Set()));
      for (let i = 0, state = 0; i < text.length; i++) {
        state = this.next(state, text.charCodeAt(i));
        for (let end = this.outputs[state] ?? 0; end > 0 && !found.has(end); end = this.shorterOutput(end)) found.add(end);
      }
    }
    return found.has(this.ends.get(part) ?? 0);
  }

  private insert(part: string): void {
    let state = 0;
    for (let i = 0; i < part.length; i++)
      state = this.child(state, part.charCodeAt(i)) ?? this.addChild(state, part.charCodeAt(i));
    this.outputs[state] = state;
    this.ends.set(part, state);
  }

  private addChild(state: number, code: number): number {
    const child = this.size++;
    this.codes[child] = code;
    this.parents[child] = state;
    if (child !== state + 1) this.branches.set(state, (this.branches.get(state) ?? new Map<number, number>()).set(code, child));
    return child;
  }

  private child(state: number, code: number): number | undefined {
    return this.parents[state + 1] === state && this.codes[state + 1] === code ? state + 1 : this.branches.get(state)?.get(code);
  }

  private next(from: number, code: number): number {
    for (let state = from; ; state = this.fallbacks[state] ?? 0) {
      const child = this.child(state, code);
      if (child !== undefined || state === 0) return child ?? 0;
    }
  }

  private shorterOutput(state: number): number {
    return this.outputs[this.fallbacks[state] ?? 0] ?? 0;
  }
}
