import { sha256 } from '@quorate/member/internal';
import { bytesOf, endOfKeys, keyOf, prefixEnd } from '../keys.ts';
import type { Key } from '../keys.ts';
import type { DatabaseBatch, DatabaseView } from './record-database.ts';

// A database takes only short keys, so a longer one is stored as a path in a trie. Its first part is stored as a link: that part and one
// more byte, without a value. The rest is stored in the same way under the hash of the link. So keys stay in order, and a scan reads only
// what it returns, however many keys share a long prefix.

const partLength = 1000;
/** A deletion looks at so many keys behind a link. If more are deleted at once, the link stays, which costs only its space. */
const maxExamined = 16;
const noValue = new Uint8Array(0);

/** The keys of one generation of a partition, which may have any length. */
export class LongKeys {
  private readonly view: DatabaseView;
  private readonly prefix: string;
  private readonly root: string;

  constructor(view: DatabaseView, prefix: string) {
    this.view = view;
    this.prefix = prefix;
    this.root = `${prefix}k`;
  }

  get(key: Key): Uint8Array | undefined {
    return this.view.get(key.length <= partLength ? this.root + key : this.pathOf(key).leaf);
  }

  *range(start: Key, end: Key, isReverse: boolean, node: string = this.root): Generator<readonly [Key, Uint8Array]> {
    const low = start.length > partLength ? `${start.slice(0, partLength)}\0` : start;
    const high = end.length > partLength ? `${end.slice(0, partLength)}\u0001` : end;
    for (const [stored, value] of this.view.range(node + low, end === endOfKeys ? prefixEnd(node) : node + high, isReverse)) {
      const part = stored.slice(node.length, node.length + partLength);
      if (stored.length - node.length <= partLength) yield [part, value];
      else {
        const from = start.startsWith(part) ? start.slice(partLength) : '';
        const to = end.startsWith(part) ? end.slice(partLength) : endOfKeys;
        for (const [rest, bytes] of this.range(from, to, isReverse, this.nodeBehind(stored))) yield [part + rest, bytes];
      }
    }
  }

  /** Stores a value, or deletes it. `staged` is shared by the calls for one batch, and says whether a key of a path was put or deleted. */
  write(batch: DatabaseBatch, key: Key, value: Uint8Array | undefined, staged: Map<string, boolean>): void {
    if (key.length <= partLength) return value === undefined ? batch.delete(this.root + key) : batch.put(this.root + key, value);
    const { links, leaf } = this.pathOf(key);
    if (value !== undefined) {
      for (const link of links) if (staged.get(link) !== true) batch.put(link, noValue);
      for (const stored of [...links, leaf]) staged.set(stored, true);
      return batch.put(leaf, value);
    }
    for (const stored of [leaf, ...links.toReversed()]) {
      if (stored !== leaf && (staged.get(stored) === true || !this.isEmptied(this.nodeBehind(stored), staged))) return;
      staged.set(stored, false);
      batch.delete(stored);
    }
  }

  private isEmptied(node: string, staged: ReadonlyMap<string, boolean>): boolean {
    let examined = 0;
    for (const [stored] of this.view.range(node, prefixEnd(node), true))
      if (staged.get(stored) !== false || ++examined > maxExamined) return false;
    return true;
  }

  private pathOf(key: Key): { readonly links: readonly string[]; readonly leaf: string } {
    const links: string[] = [];
    let [node, rest] = [this.root, key];
    for (; rest.length > partLength; rest = rest.slice(partLength)) {
      const link = `${node}${rest.slice(0, partLength)}\0`;
      links.push(link);
      node = this.nodeBehind(link);
    }
    return { links, leaf: node + rest };
  }

  private nodeBehind(link: string): string {
    return `${this.prefix}l${keyOf(sha256(bytesOf(link)))}`;
  }
}
