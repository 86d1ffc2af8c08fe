import { baselinePlan } from './baseline-plan.ts';
import { decorateJournal } from './decorate.ts';
import type { KnownBug } from './injected-bug.ts';

/** The journal reports a batch as durable when it is queued: acknowledged entries can be lost in a power failure. */
export const durableEarly: KnownBug = {
  name: 'durable-early',
  text: 'the journal reports batches as durable before they are flushed',
  plants: () => ({
    storage: (storage) =>
      decorateJournal(storage, (journal) => {
        let report: (write: number) => void = () => undefined;
        return {
          append: (batch) => {
            const write = journal.append(batch);
            report(write);
            return write;
          },
          listen: (listener) => {
            report = listener;
          },
        };
      }),
  }),
  seconds: 5,
  change: (plan) => baselinePlan(plan, { disk: { sectorBytes: 512, writeMs: 0.05, syncMs: 5, tornSectors: 0 } }),
};

/** Terms and votes are not stored: a member that restarts may vote a second time, and a term may get two leaders. */
export const doubleVote: KnownBug = {
  name: 'double-vote',
  text: 'the journal does not store the hard state, so a vote is forgotten on restart',
  plants: () => ({
    storage: (storage) =>
      decorateJournal(storage, (journal) => ({
        append: (batch) => {
          const { hardState: _, ...rest } = batch;
          return journal.append(rest);
        },
      })),
  }),
  seconds: 10,
  change: (plan) =>
    baselinePlan(plan, {
      actions: [2000, 3000, 4000, 5000, 6000].flatMap((atMs) => [
        { atMs, kind: 'kill', member: 0, peer: 1, forMs: 20, amount: 0.5 } as const,
        { atMs: atMs + 200, kind: 'kill-all', member: 1, peer: 1, forMs: 20, amount: 0.5 } as const,
      ]),
    }),
};

// A leader whose messages reach nobody accumulates uncommitted entries, which a new leader truncates. Then all members restart
// before new entries replace them.
const restarts = [2000, 4000].flatMap((atMs, i) => [
  { atMs, kind: 'one-way', member: 0, peer: 1, forMs: 600, amount: 0.5 } as const,
  { atMs: atMs + 300 + 40 * i, kind: 'kill-all', member: 1, peer: 1, forMs: 50, amount: 0.5 } as const,
]);

// In ZAB, the new leader sends its own transactions right after the truncation. So all members restart before it has any, and again after
// the truncation.
const doubleRestarts = Array.from({ length: 7 }, (_, i) => 5000 + 1000 * i).flatMap((atMs, i) => [
  { atMs, kind: 'one-way', member: 0, peer: 1, forMs: 180, amount: 0.5 } as const,
  { atMs: atMs + 190, kind: 'kill-all', member: 1, peer: 1, forMs: 50, amount: 0.5 } as const,
  { atMs: atMs + 260 + 10 * i, kind: 'kill-all', member: 1, peer: 1, forMs: 50, amount: 0.5 } as const,
]);

/** The journal keeps entries that a new leader truncated: after a restart the member has entries that were never committed. */
export const keptTail: KnownBug = {
  name: 'kept-tail',
  text: 'the journal does not truncate the entries that a new leader replaces',
  plants: () => ({
    storage: (storage) =>
      decorateJournal(storage, (journal) => ({
        append: (batch) => {
          const { truncateFrom: _, ...rest } = batch;
          return journal.append(rest);
        },
      })),
  }),
  seconds: 12,
  // Multi-Paxos never truncates a journal: a newer vote replaces an older one.
  harmlessUnder: ['multi-paxos'],
  change: (plan) =>
    baselinePlan(plan, {
      workload: { clients: 6, operationsPerSecond: 200, keys: 5 },
      actions: [...restarts, ...doubleRestarts],
    }),
};
