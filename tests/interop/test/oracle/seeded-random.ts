import { createHash } from 'node:crypto';

/** A source of random choices that depend only on a seed. */
export class SeededRandom {
  private readonly seed: string;
  private throws = 0;

  constructor(seed: string) {
    this.seed = seed;
  }

  below(limit: number): number {
    return (
      createHash('sha256')
        .update(`${this.seed} ${this.throws++}`)
        .digest()
        .readUInt32BE() % limit
    );
  }

  oneIn(count: number): boolean {
    return this.below(count) === 0;
  }

  pick<Value>(...values: Value[]): Value {
    return values.at(this.below(values.length)) as Value;
  }

  upTo<Value>(max: number, make: () => Value): Value[] {
    return Array.from({ length: this.below(max + 1) }, make);
  }
}
