import { ConsensusError } from '@quorate/interface';
import type { IndexRange, SharedStorage } from '@quorate/interface';
import type { Plan } from '@quorate/simulator';
import type { NodeBugs } from '../cluster/node-cluster.ts';
import { endsWithStaleCopy } from '../cluster/recovery.ts';
import { groupsUnderTest } from '../node-services.ts';
import { withoutFeatures } from '../../../injected-bugs/baseline-plan.ts';
import type { KnownBug } from '../../../injected-bugs/injected-bug.ts';

/** The private part of the file storage that decides which entries its journal copies. */
interface Relocating {
  readonly parts?: { readonly journal: { readonly relocator: { liveRanges(copy: { readonly row: IndexRange }): IndexRange[] } } };
}

/** Three nodes in three regions, without faults other than those in `change`. */
export function calmNodes(plan: Plan, change: Partial<Plan> = {}): Plan {
  return {
    ...withoutFeatures(plan),
    learners: 0,
    electionTimeoutMs: 300,
    heartbeatMs: 100,
    workload: { clients: 1, operationsPerSecond: 40, keys: 3 },
    nodes: { regions: 3, healAfterMs: 10_000, quiesceAfterMs: 300 },
    actions: [],
    nodeActions: [],
    ...change,
  };
}

/** Returns a bug that the workload of groups reveals. */
export function nodeBug(bug: Pick<KnownBug, 'name' | 'text' | 'suits' | 'seconds' | 'change'>, bugs: NodeBugs): KnownBug {
  return { ...bug, workload: 'groups', service: groupsUnderTest(() => bugs), plants: () => ({}) };
}

/** Changes a storage once it is open, when its journal exists. */
function whenOpen(change: (storage: SharedStorage) => void): NodeBugs {
  return {
    storage(storage) {
      const open = storage.open.bind(storage);
      storage.open = (expected, done) =>
        open(expected, (result) => {
          if ('diskId' in result) change(storage);
          done(result);
        });
      return storage;
    },
  };
}

const fault = { peer: 1, amount: 0.5 };

/** Bugs in the parts that the groups of a node share. */
export const groupBugs: readonly KnownBug[] = [
  nodeBug(
    {
      name: 'replica-created-again',
      text: 'a restarted node obeys an older directory than it has acted on, so it deletes a replica and creates it again',
      seconds: 6,
      // The commit index of the directory's last entry is not on the disk yet, and the node cannot ask the others.
      change: (plan) =>
        calmNodes(plan, {
          nodeActions: [2200, 2250, 2300].map((atMs, id) => ({ id, atMs, kind: 'drop-group', forMs: 200 })),
          actions: [1, 2, 3].flatMap((member) => [
            { ...fault, atMs: 2500, kind: 'kill', member, forMs: 50 } as const,
            { ...fault, atMs: 2500 + member, kind: 'isolate', member, forMs: 3000 } as const,
          ]),
        }),
    },
    { storage: (storage) => Object.defineProperty(storage, 'ordinal', { value: 0 }) },
  ),
  nodeBug(
    {
      name: 'stale-journal-copy',
      text: 'the shared journal copies entries from an old segment although they were replaced or dropped since it read them',
      seconds: 6,
      change: (plan) =>
        calmNodes(plan, {
          segmentBytes: 4096,
          snapshotCount: 5,
          disk: { sectorBytes: 512, writeMs: 4, syncMs: 1, tornSectors: 0 },
          workload: { clients: 1, operationsPerSecond: 60, keys: 5 },
          nodeActions: Array.from({ length: 12 }, (_, id) => ({ id, atMs: 1500 + 350 * id, kind: 'drop-group', forMs: 200 })),
          actions: Array.from({ length: 6 }, (_, i) => ({
            ...fault,
            atMs: 2400 + 700 * i,
            kind: 'kill',
            member: 1 + (i % 3),
            forMs: 20,
          })),
        }),
    },
    whenOpen((storage) => {
      const relocator = (storage as Relocating).parts?.journal.relocator;
      if (relocator !== undefined) relocator.liveRanges = ({ row }) => [row];
    }),
  ),
  nodeBug(
    {
      name: 'early-deletion',
      text: 'a leader reports a move as complete before the final configuration, so the leaving replica is deleted while it votes',
      seconds: 4,
      change: (plan) =>
        calmNodes(plan, {
          learners: 1,
          nodeActions: [0, 1, 2, 3].map((id) => ({ id, atMs: 1500 + 500 * id, kind: 'drain-node', forMs: 3000 })),
        }),
    },
    {
      replica(replica, record) {
        const outline = () => {
          const { config, ...rest } = replica.status();
          const hasJoined = record()?.replicas.every(({ genesis }) => genesis !== undefined) === true;
          if (!hasJoined || config.members.every(({ becomes }) => becomes?.leaves !== true)) return { ...rest, config };
          const members = config.members.flatMap(({ becomes, ...member }) => (becomes?.leaves === true ? [] : member));
          const voters = members.map(({ id }) => id);
          return { ...rest, config: { ...config, members, voters, learners: [] } };
        };
        Object.assign(replica.hooks, { outline });
        return replica;
      },
    },
  ),
  nodeBug(
    {
      name: 'repeated-call',
      text: 'a call whose outcome is unknown counts as not applied, so it may be sent again',
      seconds: 4,
      change: (plan) =>
        calmNodes(plan, { actions: [{ ...fault, atMs: 1500, kind: 'delay', member: 1, forMs: 2000, amount: 30 }] }),
    },
    {
      replica(replica) {
        const submit = replica.submit.bind(replica);
        replica.submit = (command, deadlineMs, done) =>
          submit(command, deadlineMs, (error, reply) =>
            done(error && new ConsensusError('E_UNAVAILABLE', error.message, 'not-applied'), reply),
          );
        return replica;
      },
    },
  ),
  nodeBug(
    {
      name: 'never-quiescent',
      text: 'idle groups keep sending heartbeats',
      seconds: 2,
      change: (plan) => calmNodes(plan, { workload: { clients: 1, operationsPerSecond: 5, keys: 2 } }),
    },
    { wrapCore: (core) => core },
  ),
  nodeBug(
    {
      name: 'uncounted-writes',
      text: 'a node does not tell its peers how much its groups have written, so they accept a stale copy of its data directory',
      suits: endsWithStaleCopy,
      seconds: 2,
      change: calmNodes,
    },
    whenOpen(({ journal }) => Object.defineProperty(journal, 'sequence', { value: 0 })),
  ),
];
