import { ConsensusError } from '@quorate/interface';
import type { PartitionMachine } from '@quorate/shards/internal';
import type { Plan } from '@quorate/simulator';
import type { NodeActionKind } from '../../../shrink/node-actions.ts';
import { shardsUnderTest } from '../node-services.ts';
import type { Answer, Command } from '../shards/call-faults.ts';
import type { ShardBugs } from '../shards/shards-workload.ts';
import { baselinePlan } from '../../../injected-bugs/baseline-plan.ts';
import type { KnownBug } from '../../../injected-bugs/injected-bug.ts';

/** The private method of a partition that takes a slice. */
interface Adopting {
  adopt(slice: Extract<Command, { do: 'adopt' }>): Answer;
}

/** Three nodes with short timeouts, and no faults other than one of these kinds every 400 ms. */
export function only(kinds: readonly NodeActionKind[], workload: Partial<Plan['workload']> = {}): KnownBug['change'] {
  const times = Array.from({ length: 4 }, (_, i) => 400 + 400 * i);
  return (plan) =>
    baselinePlan(plan, {
      distancesMs: [],
      nodes: { regions: 3, healAfterMs: 10_000, quiesceAfterMs: 300 },
      workload: { clients: 1, operationsPerSecond: 30, keys: 7, ...workload },
      nodeActions: times.flatMap((atMs) => kinds.map((kind) => ({ id: 0, atMs, kind, forMs: 400 }))),
    });
}

export function shardBug(name: string, text: string, change: KnownBug['change'], bugs: ShardBugs): KnownBug {
  return { name, text, seconds: 2, change, workload: 'shards', service: shardsUnderTest(bugs), plants: () => ({}) };
}

function afterEachCommand(change: (machine: PartitionMachine) => void): ShardBugs {
  return {
    machine(machine) {
      const apply = machine.apply.bind(machine);
      machine.apply = (...command) => {
        apply(...command);
        change(machine);
      };
    },
  };
}

/** Lets a read pass a key that is blocked, either by a lock or otherwise. */
function readsPast(isLocked: boolean): ShardBugs {
  return {
    machine(machine) {
      const answer = machine.answer.bind(machine);
      machine.answer = (query) => {
        const reply = answer(query);
        const passes = reply.is === 'blocked' && query.ask !== 'probe' && machine.state.locks.has(reply.key) === isLocked;
        return passes ? answer({ ...query, isLocal: true }) : reply;
      };
    },
  };
}

/** Replaces the answers that a node gets to its commands. `again` sends the command once more instead. */
function answering(change: (command: Command, answer: Answer) => Answer | 'again'): ShardBugs {
  return {
    shards({ client }) {
      const submit = client.submit.bind(client);
      client.submit = (group, command, deadlineMs, done) =>
        submit(group, command, deadlineMs, (answer) => {
          const changed = change(command, answer);
          if (changed === 'again') submit(group, command, deadlineMs, done);
          else done(changed);
        });
    },
  };
}

const isVoteLost = (command: Command, answer: Answer): boolean =>
  command.do === 'prepare' && answer.is === 'error' && answer.error.outcome === 'unknown';

/** Bugs in transactions, reads and splits. */
export const shardBugs: readonly KnownBug[] = [
  shardBug(
    'unfenced-ask',
    'a partition that has answered "never" for a transaction still accepts its late prepare',
    only(['delay-votes']),
    afterEachCommand(({ state }) => state.fences.clear()),
  ),
  shardBug(
    'early-forget',
    'a partition forgets a commit before all participants have applied it, so one of them aborts',
    only(['stop-router']),
    afterEachCommand(({ state: { transactions } }) => {
      for (const [name, { writes }] of transactions) if (writes === undefined) transactions.delete(name);
    }),
  ),
  shardBug(
    'repeated-prepare',
    'a router sends a prepare again after an unknown outcome',
    only(['delay-votes']),
    answering((command, answer) => (isVoteLost(command, answer) ? 'again' : answer)),
  ),
  shardBug(
    'abort-on-timeout',
    'a router aborts a transaction if a vote does not arrive in time',
    only(['delay-votes']),
    answering((command, answer) =>
      isVoteLost(command, answer) ? { is: 'error', error: new ConsensusError('E_TIMEOUT', 'no vote.', 'not-applied') } : answer,
    ),
  ),
  shardBug(
    'forgotten-as-never',
    'a router takes a commit that a partition has forgotten for an abort, and runs the transaction again',
    only(['delay-votes']),
    answering((_command, answer) => (answer.is === 'forgotten' ? { is: 'never' } : answer)),
  ),
  shardBug('read-past-lock', 'a read ignores the lock of a prepared transaction', only(['delay-outcomes']), readsPast(true)),
  shardBug('read-of-closed-slice', 'a partition serves reads of a slice that it has handed over', only([]), readsPast(false)),
  shardBug(
    'repeated-adopt',
    'a partition takes the records of a slice again that it owns already',
    only(['delay-handovers'], { keys: 12 }),
    {
      machine(machine) {
        const adopting = machine as unknown as Adopting;
        const adopt = adopting.adopt.bind(machine);
        adopting.adopt = (slice) => {
          const reply = adopt(slice);
          for (const [key, { version, bytes }] of slice.entries) machine.state.put(key, { version, bytes: bytes.slice() });
          return reply;
        };
      },
    },
  ),
  shardBug('single-round-read', 'readTogether reads each key only once', only(['delay-reads']), {
    shards({ records }) {
      records.readTogether = (keys, until, done) => {
        const results: NonNullable<Parameters<typeof done>[1]>[number][] = [];
        let left = keys.length;
        for (const [i, key] of keys.entries())
          records.read(key, { until, isLocal: false }, (error, result) => {
            if (result !== undefined) results[i] = result;
            else if (left > 0) [left] = [0, done(error)];
            if (--left === 0) done(undefined, results);
          });
      };
    },
  }),
];
