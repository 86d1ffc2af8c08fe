import { lockStateMachine } from '@quorate/lock/state-machine';
import { zooKeeperServer } from '@quorate/lock/zookeeper';
import type { ZooKeeperServerOptions } from '@quorate/lock/zookeeper';
import type { Plan } from '@quorate/simulator';
import { LockWorkload } from '../workloads/lock/lock-workload.ts';
import { isOfTree, loggedCommand, sequenceAt } from '../workloads/zookeeper/logged-command.ts';
import { lockUnderTest } from '../services.ts';
import type { ServiceUnderTest } from '../service-under-test.ts';
import type { KnownBug } from './injected-bug.ts';
import { baselinePlan } from './baseline-plan.ts';

const busyZnodes = { workload: { clients: 1, operationsPerSecond: 50, keys: 3 }, nodeShare: 0.8 };

const runs: Omit<KnownBug, 'name' | 'text'> = {
  workload: 'lock',
  plants: () => ({}),
  seconds: 3,
  change: (plan) => baselinePlan(plan, busyZnodes),
};

/**
 * Isolates one member after another: long enough that it needs a snapshot, but briefly enough that its clients stay connected.
 */
function lagging(plan: Plan): Plan {
  const actions = [0, 1, 2, 3].map((turn) => {
    return { atMs: 800 + turn * 550, kind: 'isolate', member: 1 + (turn % 3), peer: 0, forMs: 450, amount: 0 } as const;
  });
  const core = {
    uncommittedBytes: 65_536,
    windowBytes: 8192,
    windowMessages: 4,
    memoryBytes: 0,
    messageBytes: 2048,
    tailBytes: 0,
  };
  return baselinePlan(plan, {
    ...busyZnodes,
    actions,
    snapshotCount: 5,
    segmentBytes: 4096,
    limits: { snapshotGrowthBytes: 0, core },
  });
}

type Change<T> = (options: ZooKeeperServerOptions) => Partial<T>;

/** Returns the lock service with some options of its ZooKeeper servers replaced. */
function withServerOptions(change: Change<ZooKeeperServerOptions>): ServiceUnderTest {
  const createServer: typeof zooKeeperServer = (options) => zooKeeperServer({ ...options, ...change(options) });
  return { ...lockUnderTest, workload: (scene) => new LockWorkload(scene, createServer) };
}

function withReplica(change: Change<ZooKeeperServerOptions['replica']>): ServiceUnderTest {
  return withServerOptions((options) => ({ replica: { ...options.replica, ...change(options) } }));
}

/** Bugs in znodes, watches and sessions. */
export const znodeBugs: readonly KnownBug[] = [
  {
    ...runs,
    name: 'copy-as-new-write',
    text: 'a retried write gets a new sequence number, and takes effect twice',
    service: withReplica(({ replica }) => ({
      submit: (command, deadlineMs, done, urgent) => {
        replica.submit(command, deadlineMs, done, urgent);
        if (loggedCommand(command)?.kind !== 'write') return;
        const copy = new DataView(command.slice().buffer);
        copy.setBigInt64(sequenceAt, copy.getBigInt64(sequenceAt) + 1n);
        replica.submit(new Uint8Array(copy.buffer), deadlineMs, () => undefined, urgent);
      },
    })),
  },
  {
    ...runs,
    name: 'late-replies',
    text: 'writes are answered at the end of the turn, so that a read between two of them sees the second',
    service: withReplica(({ replica, host }) => ({
      submit: (command, deadlineMs, done, urgent) =>
        replica.submit(command, deadlineMs, (error, answer) => host.endOfTurn(() => done(error, answer)), urgent),
    })),
  },
  {
    ...runs,
    name: 'local-sync',
    text: 'a member answers a sync without asking the leader',
    change: lagging,
    service: withReplica(({ replica }) => ({
      query: (request, _level, deadlineMs, done) => replica.query(request, 'local', deadlineMs, done),
    })),
  },
  {
    ...runs,
    name: 'late-events',
    text: 'watch events are sent after the reply that reflects their change',
    service: withReplica(({ replica, host }) => ({
      subscribe: (listener, onGap) =>
        replica.subscribe((events, stamp) => {
          const ofNodes = events.filter((event) => (event as { readonly type: string }).type.startsWith('node-'));
          const others = events.filter((event) => !ofNodes.includes(event));
          listener(others, stamp);
          host.endOfTurn(() => listener(ofNodes, stamp));
        }, onGap),
    })),
  },
  {
    ...runs,
    name: 'unnoticed-snapshot',
    text: 'connections stay open when a snapshot is restored, so their watches miss its changes',
    change: lagging,
    service: withServerOptions(({ machine }) => {
      const tree = new Proxy(machine.tree, { get: (_first, name): unknown => Reflect.get(machine.tree, name) });
      return { machine: { tree, attachments: machine.attachments, namedLockCount: machine.namedLockCount } };
    }),
  },
  {
    ...runs,
    name: 'orphaned-ephemerals',
    text: 'ephemeral znodes are not deleted when their session ends',
    service: {
      ...lockUnderTest,
      stateMachine: () => {
        const machine = lockStateMachine();
        const { tree } = machine;
        const remove = tree.delete.bind(tree);
        tree.delete = (node) => void ((node.owner === 0 || machine.attachments.has(node.owner)) && remove(node));
        return machine;
      },
    },
  },
  {
    ...runs,
    name: 'unsent-renewals',
    text: 'a member answers pings without renewing their sessions',
    service: withReplica(({ replica }) => ({
      submit: (command, deadlineMs, done, urgent) =>
        isOfTree(command) ? replica.submit(command, deadlineMs, done, urgent) : done(undefined, new Uint8Array(0)),
    })),
  },
];
