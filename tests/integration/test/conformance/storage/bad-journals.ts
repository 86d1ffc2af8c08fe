import { isFailure, sliceEntries } from '@quorate/interface';
import type { EntryBatch, Journal, JournalBatch, Recovered } from '@quorate/interface';
import type { BrokenStorage, World } from './broken-storage.ts';

/** Changes every batch before it is written. */
const writing =
  (change: (batch: JournalBatch) => JournalBatch): NonNullable<BrokenStorage['journal']> =>
  (inner) => ({ append: (batch) => inner.append(change(batch)) });

/** Changes the recovered state. */
const recovering =
  (change: (recovered: Recovered) => Partial<Recovered>): NonNullable<BrokenStorage['journal']> =>
  (inner) => ({ open: (done) => inner.open((found) => done(isFailure(found) ? found : { ...found, ...change(found) })) });

/** Changes the entries that are read. */
const reading =
  (change: (entries: readonly EntryBatch[]) => readonly EntryBatch[]): NonNullable<BrokenStorage['journal']> =>
  (inner) => ({
    read: (range, maxBytes, done) =>
      inner.read(range, maxBytes, (found) => done(found === 'compacted' || isFailure(found) ? found : change(found))),
  });

function without(batch: JournalBatch, key: keyof JournalBatch): JournalBatch {
  const { [key]: _gone, ...rest } = batch;
  return rest as JournalBatch;
}

/** Splits each batch: the entries are written now, the other parts a turn later. */
function inTwoParts(inner: Journal, world: World): Partial<Journal> {
  let writes = 0;
  let rest: JournalBatch[] = [];
  const journal: Partial<Journal> & { onDurable: Journal['onDurable'] } = {
    onDurable: () => undefined,
    append({ entries, truncateFrom, ...state }) {
      inner.append({ entries, commit: 0, ...(truncateFrom === undefined ? {} : { truncateFrom }) });
      rest.push({ ...state, entries: [] });
      return ++writes;
    },
    flush() {
      inner.flush();
      const states = rest;
      rest = [];
      if (states.length === 0) return;
      world.later(() => {
        for (const state of states) inner.append(state);
        inner.flush();
      });
    },
  };
  return journal;
}

/** Writes batches that were flushed together in the opposite order. */
function backwards(inner: Journal): Partial<Journal> {
  let queue: JournalBatch[] = [];
  let last = 0;
  return {
    append(batch) {
      queue.push(batch);
      return ++last;
    },
    flush() {
      for (const batch of queue.toReversed()) inner.append(batch);
      queue = [];
      inner.flush();
    },
  };
}

/** Journals that lose, reorder or invent entries. */
export const badJournals: readonly BrokenStorage[] = [
  {
    what: 'forgets everything',
    journal: recovering(() => ({ hardState: undefined, commit: 0, runs: [], tail: [], configs: [] })),
    mustFail: ['a journal recovers what was durable, without a close'],
  },
  {
    what: 'reports writes as durable before they are',
    journal: (inner) => {
      let last = 0;
      const journal: Partial<Journal> & Pick<Journal, 'onDurable'> = {
        onDurable: () => undefined,
        append: (batch) => (last = inner.append(batch)),
      };
      journal.flush = function flush(this: Journal) {
        this.onDurable(last);
        inner.flush();
      };
      return journal;
    },
    mustFail: ['after crashes at random moments a prefix is recovered, with everything acknowledged (seed 1)'],
  },
  {
    what: 'writes at once, without a flush',
    journal: (inner) => ({
      append(batch) {
        const write = inner.append(batch);
        inner.flush();
        return write;
      },
    }),
    mustFail: [
      'a journal writes nothing before it is flushed',
      'a journal writes what is appended from within a completion only after its own flush',
    ],
  },
  {
    what: 'reports nothing',
    journal: () => ({ onDurable: () => undefined, flush: () => undefined }),
    mustFail: ['a journal numbers writes from 1 in every life, and reports them in order, once each is durable'],
  },
  {
    what: 'numbers writes from 0',
    journal: (inner) => ({ append: (batch) => inner.append(batch) - 1 }),
    mustFail: ['a journal numbers writes from 1 in every life, and reports them in order, once each is durable'],
  },
  {
    what: 'writes a batch in two parts',
    journal: inTwoParts,
    mustFail: ['a batch happens entirely or not at all, wherever a crash comes'],
  },
  {
    what: 'writes batches out of order',
    journal: backwards,
    mustFail: [1, 2, 3, 4, 5, 6].map(
      (seed) => `after crashes at random moments a prefix is recovered, with everything acknowledged (seed ${seed})`,
    ),
  },
  {
    what: 'loses hard states',
    journal: writing((batch) => without(batch, 'hardState')),
    mustFail: ['a journal keeps the hard state until another one is written'],
  },
  {
    what: 'takes a batch without a hard state for one with an empty one',
    journal: writing((batch) => ({ ...batch, hardState: batch.hardState ?? new Uint8Array(0) })),
    mustFail: ['a journal keeps the hard state until another one is written'],
  },
  {
    what: 'forgets a truncation',
    journal: writing((batch) => without(batch, 'truncateFrom')),
    mustFail: [
      'a journal truncates before it appends, over a restart too',
      'a journal forgets what was truncated, also where nothing takes its place',
    ],
  },
  {
    what: 'truncates behind its entries',
    journal: (inner) => ({
      append(batch) {
        const { truncateFrom } = batch;
        if (truncateFrom === undefined) return inner.append(batch);
        const kept = batch.entries.filter(({ first }) => first < truncateFrom);
        return inner.append({ ...batch, entries: kept });
      },
    }),
    mustFail: ['a journal truncates before it appends, over a restart too'],
  },
  {
    what: 'ignores a truncation without entries',
    journal: writing((batch) => (batch.entries.length === 0 ? without(batch, 'truncateFrom') : batch)),
    mustFail: ['a journal forgets what was truncated, also where nothing takes its place'],
  },
  {
    what: 'believes the oldest record of a position',
    journal: (inner) => {
      const seen = new Set<number>();
      const isNew = (run: EntryBatch, index: number): boolean =>
        !seen.has(index) && seen.add(index) !== undefined && run.count > 0;
      return {
        append(batch) {
          const entries = batch.entries.flatMap((run) => {
            const parts: EntryBatch[] = [];
            for (let i = run.first; i < run.first + run.count; i++) if (isNew(run, i)) parts.push(sliceEntries(run, i, i));
            return parts;
          });
          return inner.append({ ...batch, entries });
        },
      };
    },
    mustFail: ['a journal keeps holes visible and believes only the newest record of a position'],
  },
  {
    what: 'hides holes',
    journal: recovering(({ runs }) => ({ runs: runs.length < 2 ? runs : [{ ...first(runs), to: runs.at(-1)?.to ?? 0 }] })),
    mustFail: ['a journal keeps holes visible and believes only the newest record of a position'],
  },
  {
    what: 'loses the owner of an epoch',
    journal: recovering(({ runs }) => ({ runs: runs.map((run) => ({ ...run, epoch: { ...run.epoch, owner: 0 } })) })),
    mustFail: ['a journal keeps holes visible and believes only the newest record of a position'],
  },
  {
    what: 'takes everything for a command',
    journal: reading((entries) => entries.map((run) => ({ ...run, kind: 'command' }))),
    mustFail: ['a journal keeps kinds, epochs, checksums and payloads as they are'],
  },
  {
    what: 'loses checksums',
    journal: reading((entries) => entries.map((run) => ({ ...run, checksums: new Uint32Array(run.count) }))),
    mustFail: ['a journal keeps kinds, epochs, checksums and payloads as they are'],
  },
  {
    what: 'reads beyond the bytes asked for',
    journal: (inner) => ({ read: (range, _maxBytes, done) => inner.read(range, 1_000_000, done) }),
    mustFail: ['a journal reads at most the bytes asked for, but at least one entry'],
  },
  {
    what: 'reads nothing where an entry is too large',
    journal: (inner) => ({
      read: (range, maxBytes, done) => inner.read(range, maxBytes, (found) => done(maxBytes < 4 ? [] : found)),
    }),
    mustFail: ['a journal reads at most the bytes asked for, but at least one entry'],
  },
  {
    what: 'never compacts',
    journal: writing((batch) => without(batch, 'compactBelow')),
    mustFail: ['a journal forgets what was compacted'],
  },
  {
    what: 'reads from its latest compaction point, not its highest',
    journal: (inner) => {
      let below = 1;
      return {
        append: (batch) => ((below = batch.compactBelow ?? below), inner.append(batch)),
        read: (range, maxBytes, done) =>
          inner.read(range, maxBytes, (found) => done(found === 'compacted' && below > 1 && range.from >= below ? [] : found)),
      };
    },
    mustFail: ['a journal never lowers its compaction point'],
  },
  {
    what: 'has no metrics before it is opened',
    journal: (inner) => {
      let opened: Journal | undefined;
      return { open: (done) => (opened = inner).open(done), stats: () => (opened as Journal).stats() };
    },
    mustFail: ['a journal tells metrics before it is opened and after it is closed'],
  },
  {
    what: 'calls nothing compacted',
    journal: (inner) => ({
      read: (range, maxBytes, done) => inner.read(range, maxBytes, (found) => done(found === 'compacted' ? [] : found)),
    }),
    mustFail: ['a journal forgets what was compacted'],
  },
  {
    what: 'loses the snapshot mark',
    journal: writing((batch) => without(batch, 'snapshotMark')),
    mustFail: [
      'a journal recovers the newest snapshot mark, and counts growth from it',
      'a journal applies the parts of a batch in their order: mark, truncation, entries, compaction',
    ],
  },
  {
    what: 'loses a part of the mark',
    journal: recovering(({ snapshot }) =>
      snapshot === undefined
        ? {}
        : { snapshot: { ...snapshot, configs: snapshot.configs.map(({ next: _next, ...config }) => config) } },
    ),
    mustFail: ['a journal recovers the newest snapshot mark, and counts growth from it'],
  },
  {
    what: 'counts no growth',
    journal: () => ({ grownBytes: () => 0 }),
    mustFail: ['a journal recovers the newest snapshot mark, and counts growth from it'],
  },
  {
    what: 'recovers committed configurations only',
    journal: recovering(({ configs, commit }) => ({ configs: configs.filter((run) => run.first <= commit) })),
    mustFail: ['a journal hands out every configuration above the compaction point'],
  },
  {
    what: 'recovers a tail that begins too early',
    journal: (inner) => ({
      open: (done) =>
        inner.open((found) => {
          if (isFailure(found) || found.commit === 0) return done(found);
          inner.read({ from: 1, to: 1_000 }, 1_000_000, (entries) =>
            done({ ...found, tail: entries === 'compacted' || isFailure(entries) ? [] : entries }),
          );
        }),
    }),
    mustFail: ['a journal recovers the same after a close'],
  },
  {
    what: 'lets the commit hint fall',
    journal: (inner, world) => ({
      append(batch) {
        world.memory.set('commit', batch.commit);
        return inner.append(batch);
      },
      open: (done) =>
        inner.open((found) =>
          done(isFailure(found) ? found : { ...found, commit: (world.memory.get('commit') as number | undefined) ?? 0 }),
        ),
    }),
    mustFail: ['a journal never lets the commit hint fall'],
  },
  {
    what: 'drops what is queued when it closes',
    storage: (inner, world) => ({
      close(done) {
        world.unlock();
        inner.close(done);
      },
    }),
    mustFail: ['a journal finishes what is queued when it is closed', 'a storage is closed as often as it is told to'],
  },
  {
    what: 'changes the bytes of a batch',
    journal: writing((batch) => {
      for (const { body } of batch.entries) for (const chunk of body) if (chunk.length > 10_000) chunk[0] = 77;
      return batch;
    }),
    mustFail: ['a journal keeps kinds, epochs, checksums and payloads as they are'],
  },
  {
    what: 'reports stats that are not plain values',
    journal: () => ({ stats: () => ({ syncs: Number.NaN }) }),
    mustFail: ['a journal tells metrics in plain numbers and short texts'],
  },
  {
    what: 'recovers entries from an empty storage',
    journal: recovering(({ commit }) => (commit === 0 ? { hardState: Uint8Array.of(0) } : {})),
    mustFail: ['a journal starts empty'],
  },
  {
    what: 'completes writes after a crash',
    journal: (inner, world) => {
      const journal: Partial<Journal> & Pick<Journal, 'onDurable'> = { onDurable: () => undefined };
      let last = 0;
      journal.append = (batch) => (last = inner.append(batch));
      journal.flush = function flush(this: Journal) {
        inner.flush();
        const now = last;
        for (let i = 0; i < 3; i++) world.later(() => undefined);
        world.later(() => void (now > 1 && this.onDurable(now)));
      };
      return journal;
    },
    mustFail: ['nothing completes after a crash, and what was acknowledged is there'],
  },
];

function first<T>(list: readonly T[]): T {
  const [item] = list;
  if (item === undefined) throw new Error('an empty list');
  return item;
}
