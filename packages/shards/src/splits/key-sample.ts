import { at } from '@quorate/interface';
import { compareKeys } from '../keys.ts';
import type { Key } from '../keys.ts';

const maxKeys = 128;

/** Counts the commands of a partition, and finds a key that divides them. */
export class KeySample {
  /** The commands in the current period. */
  commands = 0;
  private keys: Key[] = [];
  /** One command in so many is sampled. It is odd, so that two alternating keys are both seen. */
  private stride = 1;
  private candidate: Key | undefined;

  add(key: Key): void {
    if (this.commands++ % this.stride !== 0 || this.keys.push(key) < maxKeys) return;
    this.keys = this.keys.filter((_, i) => i % 3 === 0);
    this.stride *= 3;
  }

  /**
   * Ends a period. If the partition was hot in this one and the last, returns the median key of the last, provided that it has divided this one
   * too. So neither one hot key nor ascending keys cause splits, which would not spread their load.
   */
  endPeriod(isHot: boolean): Key | undefined {
    const { keys, candidate } = this;
    [this.commands, this.stride, this.keys] = [0, 1, []];
    this.candidate = isHot && keys.length > 0 ? at(keys.toSorted(compareKeys), keys.length >>> 1) : undefined;
    if (!isHot || candidate === undefined) return undefined;
    const share = keys.filter((key) => key < candidate).length / keys.length;
    return share >= 0.25 && share <= 0.75 ? candidate : undefined;
  }
}
