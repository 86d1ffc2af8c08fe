import type { ReadResult } from '@quorate/interface';
import { baselinePlan } from './baseline-plan.ts';
import { decorateCore } from './decorate.ts';
import type { KnownBug } from './injected-bug.ts';

/** Messages do not wait for the write that they depend on: a member sends a vote or an acknowledgement that its disk may lose. */
export const sendGates: KnownBug = {
  name: 'send-gates',
  text: 'a core sends messages without waiting for the writes that they depend on',
  plants: () => ({
    core: (kind) =>
      decorateCore(kind, (core) => ({
        drain: (now) => {
          const effects = core.drain(now);
          return { ...effects, sends: effects.sends.map((send) => ({ ...send, gate: 0 })) };
        },
      })),
  }),
  seconds: 5,
  change: (plan) => baselinePlan(plan, { disk: { sectorBytes: 512, writeMs: 0.05, syncMs: 5, tornSectors: 0 } }),
};

/** These restarts make a member receive entries together with the news that they are committed. */
const restartsDuringCommits = [1000, 2000, 3000, 4000].map(
  (atMs, i) => ({ atMs, kind: 'kill', member: (i % 3) + 1, peer: 1, forMs: 300, amount: 0.5 }) as const,
);

/**
 * The commit index does not wait for the member's own disk, so the member answers a client with an entry that it may still lose.
 */
export const commitGate: KnownBug = {
  name: 'commit-gate',
  text: 'a core lets entries be applied before this member’s own disk holds them',
  plants: () => ({
    core: (kind) =>
      decorateCore(kind, (core) => ({
        drain: (now) => {
          const effects = core.drain(now);
          return { ...effects, commit: { index: effects.commit.index, gate: 0 } };
        },
      })),
  }),
  seconds: 5,
  change: (plan) =>
    baselinePlan(plan, { disk: { sectorBytes: 512, writeMs: 0.05, syncMs: 5, tornSectors: 0 }, actions: restartsDuringCommits }),
};

/** A member answers reads from its own state without asking a quorum: a deposed leader or a slow follower returns old values. */
export const hastyRead: KnownBug = {
  name: 'hasty-read',
  text: 'a core answers reads at its own commit index without asking a quorum',
  plants: () => ({
    core: (kind) =>
      decorateCore(kind, (core) => {
        let asked: number[] = [];
        return {
          step: (input, now) => {
            if (input.type === 'read') asked.push(input.context);
            else core.step(input, now);
          },
          drain: (now) => {
            const effects = core.drain(now);
            const reads = asked.map((context): ReadResult => ({
              context,
              index: effects.commit.index,
              method: 'read-index',
              validUntil: Infinity,
            }));
            asked = [];
            return { ...effects, reads: [...effects.reads, ...reads] };
          },
        };
      }),
  }),
  seconds: 6,
  change: (plan) =>
    baselinePlan(plan, {
      electionTimeoutMs: 600,
      workload: { clients: 6, operationsPerSecond: 200, keys: 2 },
      // A member that receives nothing from its peers for a while keeps answering clients.
      actions: [1000, 2500, 4000].map((atMs, i) => ({
        atMs,
        kind: 'one-way',
        member: i + 1,
        peer: 2,
        forMs: 1000,
        amount: 0.5,
      })),
    }),
};
