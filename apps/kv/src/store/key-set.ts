import { compareBytes } from './compare-bytes.ts';
import { KeyProbe } from './key-probe.ts';

const probe = new KeyProbe();

/** The keys of one request. Comparing each with all others byte by byte would cost a txn more than its puts, where they share a prefix. */
export class KeySet {
  readonly keys: Uint8Array[] = [];
  private readonly hashes: number[] = [];

  has(key: Uint8Array): boolean {
    return this.holds(key, probe.load(key).hash);
  }

  /** Returns false where the key is in the set already. */
  add(key: Uint8Array): boolean {
    const { hash } = probe.load(key);
    if (this.holds(key, hash)) return false;
    this.keys.push(key);
    this.hashes.push(hash);
    return true;
  }

  private holds(key: Uint8Array, hash: number): boolean {
    return this.hashes.includes(hash) && this.keys.some((other) => compareBytes(other, key) === 0);
  }
}
