const maxChunkLength = 512;

/** Distinct strings in ascending order. They are kept in short chunks, so that an insertion or a removal moves few of them. */
export class SortedNames {
  readonly #chunks: string[][] = [];

  add(name: string): void {
    const [i, j] = this.#find(name);
    const chunk = (this.#chunks[i] ??= []);
    chunk.splice(j, 0, name);
    if (chunk.length > maxChunkLength) this.#chunks.splice(i + 1, 0, chunk.splice(maxChunkLength / 2));
  }

  /** Removes a name, which must be present. */
  delete(name: string): void {
    const [i, j] = this.#find(name);
    this.#chunks[i]?.splice(j, 1);
    if (this.#chunks[i]?.length === 0) this.#chunks.splice(i, 1);
  }

  /** Yields the names that start with `prefix`. Do not add or remove names meanwhile. */
  *withPrefix(prefix: string): Generator<string> {
    for (let [i, j] = this.#find(prefix); i < this.#chunks.length; i++, j = 0) {
      for (const name of this.#chunks[i]?.slice(j) ?? []) {
        if (!name.startsWith(prefix)) return;
        yield name;
      }
    }
  }

  /** Returns the chunk, and the position in it, at which `name` is or belongs. */
  #find(name: string): [number, number] {
    const i = countLeading(this.#chunks.length - 1, (at) => (this.#chunks[at]?.at(-1) ?? '') < name);
    const chunk = this.#chunks[i] ?? [];
    return [i, countLeading(chunk.length, (at) => (chunk[at] ?? '') < name)];
  }
}

function countLeading(length: number, isBefore: (position: number) => boolean): number {
  let low = 0;
  for (let high = length; low < high;) {
    const middle = (low + high) >>> 1;
    if (isBefore(middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}
