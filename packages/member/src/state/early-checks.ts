/** A state with more values is not checked after commands, and neither is one from a longer snapshot. */
const large = { values: 10_000, characters: 262_144 } as const;

/**
 * Decides after which commands the whole state is checked: 1, 2, 4, 8 and so on, while it is small. A state that cannot be serialised
 * usually shows that early. Snapshots check a large one, so that no command waits for it.
 */
export class EarlyChecks {
  #commands = 0;
  #isLarge = false;

  restored(characters: number): void {
    this.#isLarge = characters > large.characters;
  }

  /** Called after each command, also if nobody awaits it, so that the growth of the state is noticed while that is cheap. */
  isDue(state: object): boolean {
    const count = ++this.#commands;
    if (this.#isLarge || (count & (count - 1)) !== 0) return false;
    this.#isLarge = isLarge(state);
    return !this.#isLarge;
  }
}

function isLarge(state: object): boolean {
  const objects = new Set([state]);
  let count = 0;
  for (const object of objects) {
    const values: unknown[] = Array.isArray(object) ? object : ArrayBuffer.isView(object) ? [] : Object.values(object);
    count += values.length;
    if (count > large.values) return true;
    for (const value of values) if (typeof value === 'object' && value !== null) objects.add(value);
  }
  return false;
}
