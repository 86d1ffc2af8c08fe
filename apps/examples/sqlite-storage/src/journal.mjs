/** @import { EntryBatch, EpochRun, Failure, IncarnationProgress, Journal, JournalBatch, SnapshotMeta } from '@quorate/interface' */
/** @import { Database } from './database.mjs' */
import { isFailure, packPayloads, payloadBytes, payloadOf, placeEntries, sameEpoch } from '@quorate/interface';

/** What the journal stores besides its entries. */
const emptyHead = {
  /** @type {Uint8Array | undefined} */ hardState: undefined,
  /** @type {SnapshotMeta | undefined} */ snapshot: undefined,
  /** @type {readonly IncarnationProgress[]} */ met: [],
  commit: 0,
  compactedBelow: 1,
  grownBytes: 0,
  sequence: 0,
};
/** Roughly what a row takes besides its payload. */
const rowBytes = 24;

/** The log, with one row for each entry and one transaction for each flush. @implements {Journal} */
export class SqliteJournal {
  /** @type {Journal['onDurable']} */ onDurable = () => {};
  /** @type {Journal['onFailure']} */ onFailure = () => {};
  /** @type {JournalBatch[]} */ #queue = [];
  /** @type {Failure | undefined} */ #failure;
  #database;
  #head = emptyHead;
  #lastWrite = 0;
  #syncs = 0;

  /** @param {Database} database */
  constructor(database) {
    this.#database = database;
  }

  /** @type {Journal['open']} */
  open(done) {
    const recover = () => {
      this.#head = this.#database.get('journal') ?? emptyHead;
      const { hardState, snapshot, commit } = this.#head;
      const tail = this.#batchesOf(this.#database.sql('SELECT * FROM entries WHERE position > ? ORDER BY position').all(commit));
      const configs = this.#batchesOf(this.#database.sql(`SELECT * FROM entries WHERE kind = 'config' ORDER BY position`).all());
      return { hardState, snapshot, commit, runs: this.#runs(), tail, configs, damaged: [] };
    };
    done(this.#database.transaction(recover));
  }

  /** @type {Journal['append']} */
  append(batch) {
    this.#queue.push(batch);
    return ++this.#lastWrite;
  }

  flush() {
    const batches = this.#queue.splice(0);
    if (batches.length === 0 || this.#failure !== undefined) return;
    const head = this.#database.transaction(() => {
      const next = { ...this.#head };
      for (const batch of batches) this.#write(batch, next);
      this.#database.set('journal', next);
      return next;
    });
    if (isFailure(head)) return this.fail(head);
    this.#head = head;
    this.#syncs++;
    this.onDurable(this.#lastWrite);
  }

  /** Stops the journal for good: after a failed sync, a later one proves nothing. @param {Failure} failure */
  fail(failure) {
    if (this.#failure !== undefined) return;
    this.#failure = failure;
    this.onFailure(failure);
  }

  /** @type {Journal['read']} */
  read({ from, to }, maxBytes, done) {
    if (from < this.#head.compactedBelow) return done('compacted');
    const found = this.#database.transaction(() => {
      const rows = [];
      let bytes = 0;
      for (const row of this.#database
        .sql('SELECT * FROM entries WHERE position BETWEEN ? AND ? ORDER BY position')
        .iterate(from, to)) {
        bytes += row.bytes.length;
        if (bytes > maxBytes && rows.length > 0) break;
        rows.push(row);
      }
      return this.#batchesOf(rows);
    });
    done(found, true);
  }

  grownBytes() {
    return this.#head.grownBytes;
  }

  stats() {
    return { syncs: this.#syncs, grownBytes: this.#head.grownBytes };
  }

  get sequence() {
    return this.#head.sequence;
  }

  get met() {
    return this.#head.met;
  }

  /** @type {Journal['close']} */
  close(done) {
    this.flush();
    done(this.#failure);
  }

  /** Applies the parts of a batch in the contract's order. @param {JournalBatch} batch @param {typeof emptyHead} head */
  #write({ snapshotMark, truncateFrom, entries, hardState, compactBelow, commit, met = [] }, head) {
    const database = this.#database;
    if (snapshotMark !== undefined) Object.assign(head, { snapshot: snapshotMark, grownBytes: 0 });
    if (truncateFrom !== undefined) database.sql('DELETE FROM entries WHERE position >= ?').run(truncateFrom);
    const insert = database.sql('REPLACE INTO entries VALUES (?, ?, ?, ?, ?, ?)');
    for (const run of entries) {
      const { first, count, epoch, kind, checksums } = run;
      for (let index = Math.max(first, head.compactedBelow); index < first + count; index++)
        insert.run(index, epoch.round, epoch.owner, kind, checksums[index - first], payloadOf(run, index));
      head.grownBytes += payloadBytes(run) + rowBytes * count;
    }
    if (compactBelow !== undefined) database.sql('DELETE FROM entries WHERE position < ?').run(compactBelow);
    head.compactedBelow = Math.max(head.compactedBelow, compactBelow ?? 0);
    head.hardState = hardState ?? head.hardState;
    head.commit = Math.max(head.commit, commit, snapshotMark?.index ?? 0);
    head.met = [...head.met.filter((old) => met.every(({ member }) => member !== old.member)), ...met];
    head.sequence++;
  }

  /** Joins consecutive rows of the same epoch and kind into batches. @param {any[]} rows @returns {EntryBatch[]} */
  #batchesOf(rows) {
    const groups = [];
    for (const [i, row] of rows.entries()) {
      const before = rows[i - 1];
      if (before?.position + 1 === row.position && before.kind === row.kind && sameEpoch(before, row)) groups.at(-1)?.push(row);
      else groups.push([row]);
    }
    return groups.map((group) => {
      const { position, round, owner, kind } = group[0];
      const chunks = group.map((row) => this.#database.verified(row, `entry ${row.position}`));
      // One chunk for all payloads, because `payloadOf` searches the chunks one by one.
      const body = [new Uint8Array(Buffer.concat(chunks))];
      const checksums = Uint32Array.from(group, (row) => row.checksum);
      return placeEntries({ ...packPayloads(chunks, () => 0), body, checksums }, position, { round, owner }, kind);
    });
  }

  /** The ranges of consecutive entries with the same epoch. Within one, position minus row number is constant. @returns {EpochRun[]} */
  #runs() {
    const text = `
      SELECT min(position) AS first, max(position) AS last, round, owner
      FROM (SELECT position, round, owner, position - row_number() OVER (PARTITION BY round, owner ORDER BY position) AS run FROM entries)
      GROUP BY round, owner, run ORDER BY first`;
    const rows = this.#database.sql(text).all();
    return rows.map(({ first, last, round, owner }) => ({ from: first, to: last, epoch: { round, owner } }));
  }
}
