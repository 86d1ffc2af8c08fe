import type { SnapshotSink } from '@quorate/interface';
import { fanout } from '../mvcc/key-tree.ts';
import { MvccStore } from '../mvcc/mvcc-store.ts';
import type { RecordFields } from '../mvcc/record.ts';
import type { KeyId, VersionId } from '../mvcc/row-layout.ts';
import { noRow } from '../mvcc/rows.ts';
import type { StepSize } from '../step-size.ts';
import { ItemReader } from './item-reader.ts';
import { RestoredChanges } from './restored-changes.ts';
import { Item, malformedSnapshot as malformed, snapshotMagic } from './snapshot-format.ts';
import { restoreTableItem } from './snapshot-tables.ts';

const noKey = new Uint8Array(0);

/**
 * Builds a new store from the bytes of a snapshot, and passes it to `done` once it is complete. Throws `E_SNAPSHOT_MALFORMED` for
 * invalid bytes.
 */
export function snapshotTarget(stepSize: StepSize, done: (store: MvccStore) => void): SnapshotSink {
  const parser = new ItemParser(new MvccStore(stepSize));
  return {
    write: (chunk) => parser.write(chunk),
    finish: () => done(parser.finish()),
  };
}

class ItemParser {
  private readonly store: MvccStore;
  private readonly reader = new ItemReader();
  private changes = new RestoredChanges(0);
  private marks: { readonly revision: number; readonly compacted: number } | undefined;
  private key: KeyId = noRow;
  /** The lease of the key being read, according to its newest version so far. */
  private lease = 0n;
  /** Completed keys not yet in the tree, and changes not yet in `changes`. Adding them in batches reduces memory stalls. */
  private keys: KeyId[] = [];
  private pendingChanges: VersionId[] = [];
  private ended = false;

  constructor(store: MvccStore) {
    this.store = store;
  }

  write(chunk: Uint8Array): void {
    this.reader.read(chunk, () => this.item());
  }

  finish(): MvccStore {
    if (!this.ended || this.marks === undefined) throw malformed('it is truncated');
    if (this.key !== noRow) this.endKey();
    if (this.keys.length > 0) this.store.tree.append(this.keys);
    this.flushChanges();
    this.store.finishRestore(this.marks, this.changes.inOrder());
    return this.store;
  }

  private item(): void {
    const { reader, marks } = this;
    if (this.ended) throw malformed('it has bytes after its end marker');
    if (marks === undefined) return this.head();
    const kind = reader.number();
    if (kind === Item.key) return this.nextKey(marks);
    if (kind === Item.version || kind === Item.leasedVersion) {
      const fields = this.fields(kind, this.key === noRow ? noKey : this.store.histories.keyView(this.key));
      if (!reader.isTruncated) this.version(fields, marks);
    } else if (kind === Item.end) {
      const versions = reader.number();
      if (reader.isTruncated) return;
      if (versions !== this.store.histories.versionCount) throw malformed('versions are missing');
      this.ended = true;
    } else {
      if (kind > Item.jump) throw malformed('it contains an item of an unknown kind');
      const message = reader.field();
      if (!reader.isTruncated && !restoreTableItem(this.store, [kind, message.slice()]))
        throw malformed('it contains a malformed item');
    }
  }

  private head(): void {
    const { reader } = this;
    for (const byte of snapshotMagic)
      if (reader.number() !== byte && !reader.isTruncated) throw malformed('its magic bytes or format version are not supported');
    const version = reader.number();
    if ((version < 1 || version > 2) && !reader.isTruncated)
      throw malformed('its magic bytes or format version are not supported');
    const revision = reader.number();
    const compacted = reader.number() - 1;
    if (reader.isTruncated) return;
    if (revision < 1 || compacted > revision) throw malformed('the revisions in its header are invalid');
    this.marks = { revision, compacted };
    this.store.version = version;
    this.store.firstWatchable = compacted + 1;
  }

  // Reads a key together with its first version, because the key's bytes are stored in that version's record.
  private nextKey(marks: { readonly revision: number }): void {
    const { reader, store } = this;
    const key = reader.field();
    const kind = reader.number();
    if (reader.isTruncated) return;
    if (key.length === 0) throw malformed('it contains an empty key');
    if (kind !== Item.version && kind !== Item.leasedVersion) throw malformed('it contains a key without a version');
    const fields = this.fields(kind, key);
    if (reader.isTruncated) return;
    const { histories } = store;
    const probe = store.tree.probe(key);
    if (this.key === noRow) this.changes = new RestoredChanges(store.firstWatchable - 1);
    else if (histories.isBelow(this.key, probe)) this.endKey();
    else throw malformed('its keys are out of order');
    this.key = histories.create(probe.hash);
    this.version(fields, marks);
  }

  private endKey(): void {
    this.store.moveLease(this.key, 0n, this.lease);
    if (this.keys.push(this.key) < fanout) return;
    // Use `slice`, because a copied array has no spare capacity.
    this.store.tree.append(this.keys.slice());
    this.keys = [];
  }

  private flushChanges(): void {
    const { histories } = this.store;
    for (const id of this.pendingChanges) {
      if (!this.changes.add(id, histories.revisionOf(id), histories.subOf(id)))
        throw malformed('it contains a revision that is out of range');
    }
    this.pendingChanges = [];
  }

  private fields(kind: number, key: Uint8Array): RecordFields {
    const { reader } = this;
    const lease = kind === Item.version ? 0n : BigInt.asIntN(64, (BigInt(reader.number()) << 32n) | BigInt(reader.number()));
    const modRevision = reader.number();
    const sub = reader.number();
    const createRevision = reader.number();
    const version = reader.number();
    return { key, value: reader.field(), modRevision, sub, createRevision, version, lease };
  }

  private version(fields: RecordFields, marks: { readonly revision: number }): void {
    const { modRevision, sub } = fields;
    if (this.key === noRow || modRevision > marks.revision || sub >= 2 ** 31)
      throw malformed('it contains a version without a key or with an invalid revision');
    const version = this.store.histories.append(this.key, fields);
    this.lease = fields.version === 0 ? 0n : fields.lease;
    if (modRevision >= this.store.firstWatchable && this.pendingChanges.push(version) === fanout) this.flushChanges();
  }
}
