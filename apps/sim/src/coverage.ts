import type { CoreKind } from '@quorate/interface';
import type { MemberRecord, Observer, SimulationContext } from '@quorate/simulator';
import { engineMarks } from './engines/engine-marks.ts';
import type { EngineMark } from './engines/engine-marks.ts';
import { leaderChanges } from './leader-changes.ts';
import { lifecycleMarks, memberOnlyMarks } from './lifecycle/lifecycle-marks.ts';
import type { LifecycleMark } from './lifecycle/lifecycle-marks.ts';
import { baseWorkload } from './workloads/base-workload.ts';
import { runsOnNodes } from './workloads/base-workload.ts';
import { isSlowHandOver, slowLeaderMark } from './slow-member.ts';
import { mutationMarks } from './workloads/mutations/mutation-marks.ts';
import { registeredMarks } from './optional/registered-marks.ts';
import type { RegisteredMark } from './optional/registered-marks.ts';

// These coverage points apply to every protocol. All names in this file are keys of JSON reports, so they must not change.
const commonMarks = [
  'leader lost with an uncommitted tail',
  'leader elected',
  'leadership transferred',
  'snapshot taken',
  'snapshot installed',
  'snapshot installed while the leader changed',
  'snapshot pull resumed or failed',
  'restored from a snapshot at start',
  'torn tail cut',
  'segment rewritten after a failed sync',
  'member failed with a named code and came back',
  'damaged disk refused',
  'wiped member refused',
  'older copy of a disk refused',
  'conflict with an older copy reported',
  'entries fetched from the journal',
  'commands forwarded',
  'client retried a command of its session',
  'link lost with entries under way',
  'two leaders at once',
  'hand-over on stop',
  'timer late',
  'requests refused for load',
  'overload with nothing else wrong',
  'large reads with nothing else wrong',
  'new cluster served with a member missing',
  'duties of a cut-off leader ended in time',
  'standby chosen for a dead voter',
  'slow leader handed over',
] as const;

const raftMarks = ['member stood for election', 'uncommitted tail truncated by a new leader'] as const;

const multiPaxosMarks = [
  'member stood for election',
  'hole filled',
  'value proposed again in a higher ballot',
  'chosen out of order',
  'promise in chunks',
  'learned from a member that does not lead',
  'leader pre-empted',
  'leader that nobody taught began again',
] as const;

const zabMarks = [
  'uncommitted tail truncated by a new leader',
  'vote changed in a round',
  'epoch accepted',
  'TRUNC sent',
  'follower synchronised by DIFF',
  'follower synchronised by TRUNC',
  'follower synchronised by SNAP',
  'DIFF from disk',
  'COMMIT between NEWLEADER and UPTODATE',
  'link reset by a gap or a lost frame',
  'numbered link ended at a gap',
  'leader stopped for lack of a quorum',
  'leader stopped because its disk hung',
  'counter rolled over',
  'new epoch for a stranded member',
] as const;

const kvMarks = [
  'watcher lost its member',
  'watcher waited for a slow reader',
  'watch ended by a compaction',
  'snapshot restored under a watcher',
  'events in fragments',
  'lease expired',
  'lease ended with several keys',
  'leases taken over by a new leader',
  'renewal overtook an expiry',
] as const;

const lockMarks = [
  'waiter granted',
  'candidate that waited leads',
  'leader of an election observed',
  'readers together',
  'permits in use together',
  'lock entered again',
  'reader became the writer',
  'known request repeated',
  'unknown outcome asked again',
  'waiter cancelled',
  'session expired',
  'lock stayed taken after a death',
  'lock taken by an administrator',
  'client wrote without the lock',
  'stale token refused by the resource',
  'one backup restored twice',
  'cluster forced twice from a lagging survivor',
  'old key refused for a reused session number',
] as const;

const zooKeeperMarks = [
  'multi applied',
  'multi undone',
  'read answered between two writes',
  'sync behind writes of others',
  'write sent again to a leader',
  'write behind a gap refused',
  'copy of a write refused',
  'write of a former connection refused',
  'write applied and its reply lost',
  'writes held back for load',
  'requests waited for a slow reader',
  'one-shot watch fired',
  'persistent watch fired',
  'watch fired by setWatches',
  'snapshot restored under watches',
  'session resumed on a new connection',
  'client told that its session is over',
  'ephemerals ended by a close',
  'ephemerals ended by an expiry',
] as const;

const quiesceMarks = [
  'group quiesced',
  'group quiesced with a member down',
  'follower quiesced',
  'learner quiesced',
  'quiescent member woken by a new link',
  'quiescent leader lost a link',
  'quiescent follower lost its leader',
  'lease read after quiescing',
] as const;

/** These points need faults or clients that a cluster of nodes does not get. */
const plainOnlyMarks: ReadonlySet<CoveragePoint> = new Set<CoveragePoint>([
  'client retried a command of its session',
  'requests refused for load',
  'overload with nothing else wrong',
  'large reads with nothing else wrong',
  'new cluster served with a member missing',
  'duties of a cut-off leader ended in time',
  'standby chosen for a dead voter',
  'numbered link ended at a gap',
]);

const overloadMarks: ReadonlySet<CoveragePoint> = new Set<CoveragePoint>([
  'requests refused for load',
  'overload with nothing else wrong',
]);

/** The name of a coverage point: a noteworthy situation, such as a snapshot being installed, that the runs should reach. */
export type CoveragePoint =
  | (typeof commonMarks)[number]
  | (typeof raftMarks)[number]
  | (typeof multiPaxosMarks)[number]
  | (typeof zabMarks)[number]
  | (typeof kvMarks)[number]
  | (typeof quiesceMarks)[number]
  | LockMark
  | ZooKeeperMark
  | MutationMark
  | EngineMark
  | LifecycleMark
  | RegisteredMark;

/** Counts a coverage point of the key-value workload. */
export type CountKvMark = (mark: (typeof kvMarks)[number]) => void;

/** A coverage point of the lock clients. */
export type LockMark = (typeof lockMarks)[number];

/** A coverage point of the ZooKeeper clients. */
export type ZooKeeperMark = (typeof zooKeeperMarks)[number];

/** A coverage point of the mutations workload. */
export type MutationMark = (typeof mutationMarks)[number];

const workloadMarks: Readonly<Record<string, readonly CoveragePoint[]>> = {
  lock: [...lockMarks, ...zooKeeperMarks],
  mutations: mutationMarks,
  ...registeredMarks,
};

const ownMarks: Readonly<Record<string, readonly CoveragePoint[]>> = {
  raft: raftMarks,
  'multi-paxos': multiPaxosMarks,
  zab: zabMarks,
};

/** All coverage points, without duplicates. */
export const marks: readonly CoveragePoint[] = [
  ...new Set([...commonMarks, ...Object.values(ownMarks).flat(), ...kvMarks, ...Object.values(workloadMarks).flat()]),
  ...quiesceMarks,
  ...engineMarks,
  ...lifecycleMarks.filter((mark) => mark !== slowLeaderMark),
];

/**
 * Returns the coverage points that apply to a protocol and a workload. The report lists those that were never reached, because
 * they were not tested.
 */
export function marksOf(protocol: string, workload: string, quiesces = false): readonly CoveragePoint[] {
  // The coverage points are about faults and small limits that these workloads leave out.
  if (workload === 'kv-partitions' || workload === 'kv-narrow') return [];
  if (workload === 'lifecycle') return lifecycleMarks;
  if (workload === 'lifecycle-nodes') return lifecycleMarks.filter((mark) => !memberOnlyMarks.includes(mark));
  const all = [
    ...commonMarks,
    ...(ownMarks[protocol] ?? []),
    ...(workloadMarks[workload] ?? kvMarks),
    ...(quiesces ? quiesceMarks : []),
  ];
  if (workload === 'kv-light') return all.filter((mark) => !overloadMarks.has(mark));
  const isMissing = (mark: CoveragePoint): boolean =>
    plainOnlyMarks.has(mark) || (baseWorkload(workload) === 'shards' && mark.includes('older copy'));
  return runsOnNodes(workload) ? all.filter((mark) => !isMissing(mark)) : all;
}

/** Returns the coverage points of a config: the common ones that what its cores declare does not rule out. */
export function configMarksOf(cores: readonly CoreKind<never>[]): readonly CoveragePoint[] {
  const moving = cores.filter(({ abilities }) => abilities.failover !== false);
  // The plans cut off a leader and replace a dead voter only where a majority of at least three voters is a quorum.
  const tolerant = moving.filter(({ votersNeeded }) =>
    [3, 5, 7].some((voters) => (votersNeeded?.(voters) ?? 0) <= (voters + 1) / 2),
  );
  const ableCores: Partial<Record<CoveragePoint, readonly CoreKind<never>[]>> = {
    'leadership transferred': moving,
    'snapshot installed while the leader changed': moving,
    'two leaders at once': moving,
    'slow leader handed over': moving,
    'duties of a cut-off leader ended in time': tolerant,
    'standby chosen for a dead voter': tolerant.filter(({ abilities }) => abilities.reconfigure),
  };
  return commonMarks.filter((mark) => ableCores[mark]?.length !== 0);
}

/** How often each coverage point was reached. */
export type CoverageCounts = Record<CoveragePoint, number>;

/** Returns a count of zero for every coverage point. */
export function noMarks(): CoverageCounts {
  return Object.fromEntries(marks.map((mark) => [mark, 0])) as CoverageCounts;
}

interface Trace {
  readonly event?: string;
  /** Only for `learned`: true if the values came from the leader. */
  readonly leader?: boolean;
  readonly mode?: string;
}

/** The trace events of cores that map directly to a coverage point. */
const tracedMarks: Readonly<Record<string, CoveragePoint | undefined>> = {
  truncated: 'uncommitted tail truncated by a new leader',
  candidate: 'member stood for election',
  voteChanged: 'vote changed in a round',
  epochAccepted: 'epoch accepted',
  'trunc-sent': 'TRUNC sent',
  'disk-sync': 'DIFF from disk',
  'early-commit': 'COMMIT between NEWLEADER and UPTODATE',
  'quorum-lost': 'leader stopped for lack of a quorum',
  'disk-hangs': 'leader stopped because its disk hung',
  'rolled-over': 'counter rolled over',
  stranded: 'new epoch for a stranded member',
  holeFilled: 'hole filled',
  reproposed: 'value proposed again in a higher ballot',
  chosenOutOfOrder: 'chosen out of order',
  promiseInChunks: 'promise in chunks',
  preempted: 'leader pre-empted',
  untaught: 'leader that nobody taught began again',
};

const withstoodMarks: Readonly<Record<string, CoveragePoint | undefined>> = {
  overload: 'overload with nothing else wrong',
  'large-reads': 'large reads with nothing else wrong',
  'late-member': 'new cluster served with a member missing',
  'cut-off-leader': 'duties of a cut-off leader ended in time',
};

const synchronisedMarks: Readonly<Record<string, CoveragePoint | undefined>> = {
  DIFF: 'follower synchronised by DIFF',
  TRUNC: 'follower synchronised by TRUNC',
  SNAP: 'follower synchronised by SNAP',
};

/**
 * Counts coverage points by observing the members' effects, traces, log lines and statuses. Production code has no hooks for
 * this.
 */
export class Coverage {
  readonly counts: CoverageCounts = noMarks();
  private readonly failedMembers = new Set<string>();
  private readonly syncFailed = new Set<number>();
  private readonly installing = new Map<number, number>();

  observer({ cluster, world, plan }: SimulationContext): Observer {
    const elections = leaderChanges((leader, isTransfer) => {
      this.elected(isTransfer);
      if (cluster.members.some(({ isUp, id, record }) => isUp && id !== leader.id && record.role?.role === 'leader'))
        this.hit('two leaders at once');
      for (const [id, index] of this.installing)
        if (index > 0 && id !== leader.id) this.hit('snapshot installed while the leader changed');
    });
    world.ledger.add(elections);
    return {
      recovered: (member, recovered) => {
        if (recovered.snapshot !== undefined) this.hit('restored from a snapshot at start');
        if (this.failedMembers.delete(`${member.id}`)) this.hit('member failed with a named code and came back');
      },
      drained: (member, effects) => {
        if (effects.fetches.length > 0) this.hit('entries fetched from the journal');
        for (const order of effects.snapshots) this.installing.set(member.id, order.do === 'receive' ? order.meta.index : 0);
      },
      event: (member, event) => {
        if (event.type === 'trace') for (const each of event.events) this.traced(each);
        if (event.type === 'log') this.logged(event.text);
        if (event.type === 'log' && isSlowHandOver(plan, event.text)) this.counts[slowLeaderMark] = 1;
        if (event.type === 'link' && event.stage === 'down') this.linkEnded(event.reason ?? '');
        if (event.type === 'link' && event.stage === 'down' && member.role?.role === 'leader') {
          if (member.latest.last > world.ledger.committedTo) this.hit('link lost with entries under way');
        }
        if (event.type === 'snapshot') this.snapshot(member, event.stage);
        if (event.type !== 'fatal') return;
        this.failedMembers.add(`${member.id}`);
        if (/f?(?:data)?sync/u.test(event.failure.text)) this.syncFailed.add(member.id);
      },
      ended: (member, end) => {
        if (end.how === 'stopped' && world.ledger.members.size > 1) this.hit('hand-over on stop');
        if (end.code === 'E_DATA_OLD') this.hit('older copy of a disk refused');
        else if (end.code === 'E_HISTORY_SPLIT') this.hit('conflict with an older copy reported');
        else if (end.how === 'exit' && end.exit === 65) this.hit('damaged disk refused');
        if (member.role?.role === 'leader' && member.latest.last > world.ledger.committedTo)
          this.hit('leader lost with an uncommitted tail');
        const { counters, journal } = cluster.member(member.id).lastStatus ?? {};
        if (journal?.['rewrites'] === 1 && this.syncFailed.delete(member.id)) this.hit('segment rewritten after a failed sync');
        if ((counters?.forwarded ?? 0) > 0) this.hit('commands forwarded');
        if ((counters?.duplicates ?? 0) > 0) this.hit('client retried a command of its session');
        if ((counters?.lateTurns ?? 0) > 0) this.hit('timer late');
        if ((counters?.overloaded ?? 0) > 0) this.hit('requests refused for load');
      },
      groupAdded: (ledger) =>
        ledger.add({
          ...leaderChanges((_leader, isTransfer) => this.elected(isTransfer)),
          event: (_member, event) => {
            if (event.type === 'trace') for (const each of event.events) this.traced(each);
            if (event.type === 'snapshot' && event.stage === 'restored') this.hit('snapshot installed');
          },
        }),
      borne: ({ kind }) => {
        const mark = withstoodMarks[kind];
        if (mark !== undefined) this.hit(mark);
      },
    };
  }

  private hit(mark: CoveragePoint): void {
    this.counts[mark] += 1;
  }

  private elected(isTransfer: boolean): void {
    this.hit('leader elected');
    if (isTransfer) this.hit('leadership transferred');
  }

  private linkEnded(reason: string): void {
    if (/gap|lost/u.test(reason)) this.hit('link reset by a gap or a lost frame');
    if (reason.startsWith('E_GAP')) this.hit('numbered link ended at a gap');
  }

  private traced({ event = '', mode = '', leader }: Trace): void {
    if (event === 'learned') {
      if (leader === false) this.hit('learned from a member that does not lead');
      return;
    }
    const mark = event === 'synced' ? synchronisedMarks[mode] : tracedMarks[event];
    if (mark !== undefined) this.hit(mark);
  }

  private snapshot(member: MemberRecord, stage: 'taken' | 'received' | 'restored' | 'failed'): void {
    if (stage === 'taken') this.hit('snapshot taken');
    else if (stage === 'restored') this.hit('snapshot installed');
    else if (stage === 'failed') this.hit('snapshot pull resumed or failed');
    if (stage !== 'taken') this.installing.set(member.id, 0);
  }

  private logged(text: string): void {
    if (/torn|cut off|never acknowledged/u.test(text)) this.hit('torn tail cut');
    else if (text.includes('E_MEMBER_WIPED')) this.hit('wiped member refused');
    else if (/^self-healing: \S+ replaces /u.test(text)) this.hit('standby chosen for a dead voter');
  }
}
