import { JuteWriter } from '../../../jute/jute-writer.ts';
import { Int, Long, noRow } from './znode-rows.ts';
import type { Row } from './znode-rows.ts';
import type { ZnodeStore } from './znode-store.ts';

/** Fewer names are written faster than a listing of their own is allocated. */
const minKeptNames = 256;

/**
 * Writes the names of a znode's children. The last long listing is kept until the next garbage collection, because all clients that watch a
 * znode list it again after each change, and visiting the rows costs many times as much as copying the result.
 */
export class ChildListings {
  private readonly store: ZnodeStore;
  private last: { readonly version: string; readonly names: WeakRef<Uint8Array> } | undefined;

  constructor(store: ZnodeStore) {
    this.store = store;
  }

  write(parent: Row, writer: JuteWriter): void {
    const { rows } = this.store;
    if (rows.int(parent, Int.childCount) < minKeptNames) return this.encode(parent, writer);
    // Every command that adds or removes a child leaves its zxid in `pzxid`.
    const version = `${parent} ${rows.int(parent, Int.generation)} ${rows.long(parent, Long.pzxid)}`;
    let names = this.last?.version === version ? this.last.names.deref() : undefined;
    if (names === undefined) {
      const own = new JuteWriter();
      this.encode(parent, own);
      names = own.take();
      this.last = { version, names: new WeakRef(names) };
    }
    writer.raw(names);
    return undefined;
  }

  private encode(parent: Row, writer: JuteWriter): void {
    const { store } = this;
    for (let row = store.rows.int(parent, Int.firstChild); row !== noRow; row = store.rows.int(row, Int.siblingLinks))
      store.writeName(row, writer);
  }
}
