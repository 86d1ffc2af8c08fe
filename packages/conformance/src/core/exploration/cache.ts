const maxEntries = 100_000;

/**
 * A map that forgets its older half when it is full. An exploration that has forgotten something repeats work but misses nothing, so its
 * memory stays bounded at any depth.
 */
export class Cache<K, V> {
  private newer = new Map<K, V>();
  private older = new Map<K, V>();

  get(key: K): V | undefined {
    return this.newer.get(key) ?? this.older.get(key);
  }

  set(key: K, value: V): V {
    if (this.newer.size >= maxEntries / 2) {
      this.older = this.newer;
      this.newer = new Map();
    }
    this.newer.set(key, value);
    return value;
  }
}

/** Replaces long texts by numbers. Different texts never get the same number. */
export class Interner {
  private readonly ids = new Cache<string, number>();
  private lastId = 0;

  idOf(text: string): number {
    return this.ids.get(text) ?? this.ids.set(text, ++this.lastId);
  }
}
