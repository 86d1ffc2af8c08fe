import type { MemberId } from '@quorate/interface';
import type { WatchHub } from '@quorate/kv/state-machine';
import { watchProblems } from '@quorate/linearizability';
import type { WatchSpec } from '@quorate/linearizability';
import { drawKinds } from '@quorate/simulator/internal';
import type { MemberParts, SimulationContext, SimMember } from '@quorate/simulator';
import type { CountKvMark } from '../../coverage.ts';
import type { AppliedLog } from './applied-log.ts';
import { MemberHub } from './member-hub.ts';
import { WatchReader } from './watch-reader.ts';

const watchesOfReader = 2;
const meanPauseMs = 150;
/** Single keys, prefixes and other ranges, which the hub finds in different ways. */
const ranges: readonly WatchSpec[] = [
  { key: 'k0' },
  { key: 'l', end: 'm' },
  { key: 't', end: 'u' },
  { key: 'k8', end: 't2' },
  { key: 'a', end: 'z' },
];

/** A watch client, and the member to which it is connected. */
interface Watcher {
  readonly reader: WatchReader;
  member?: MemberId | undefined;
  host?: MemberHub | undefined;
}

interface Setup {
  readonly log: AppliedLog;
  readonly count: CountKvMark;
  readonly Hub: typeof WatchHub;
}

/**
 * Clients that watch keys at any member, even one that lags or is partitioned. They sometimes read slowly, and reconnect if their
 * member dies.
 */
export class WatchTraffic {
  private readonly scene: SimulationContext;
  private readonly setup: Setup;
  private readonly random: () => number;
  private readonly watchers: readonly Watcher[];
  private readonly hubs = new WeakMap<MemberParts, MemberHub>();

  constructor(scene: SimulationContext, setup: Setup) {
    this.scene = scene;
    this.setup = setup;
    this.random = scene.world.chance.stream(drawKinds.workload, 1);
    this.watchers = Array.from({ length: 2 }, () => ({ reader: new WatchReader(setup.log, setup.count) }));
  }

  scheduleNext(): void {
    const { time } = this.scene.world;
    time.at(time.nowMs + this.random() * 2 * meanPauseMs, () => {
      this.act(this.pick(this.watchers));
      this.scheduleNext();
    });
  }

  ended(member: MemberId): void {
    for (const watcher of this.watchers.filter((one) => one.member === member)) {
      this.setup.count('watcher lost its member');
      this.move(watcher, undefined);
    }
  }

  restored(member: MemberId): void {
    if (this.watchers.some((watcher) => watcher.member === member)) this.setup.count('snapshot restored under a watcher');
  }

  /** Lets each client catch up at its current member and then at every running member, and checks all events that it received. */
  check(): void {
    const { cluster, world } = this.scene;
    for (const watcher of this.watchers) {
      catchUp(watcher);
      for (const member of cluster.members) {
        this.move(watcher, member);
        catchUp(watcher);
      }
    }
    const watches = this.watchers.flatMap(({ reader }) => reader.histories);
    for (const { rule, text } of watchProblems(this.setup.log.changes, watches))
      world.ledger.violate('true-watches', `${rule}: ${text}`);
  }

  private act(watcher: Watcher): void {
    const { reader, host } = watcher;
    if (host?.isIdle === true && !reader.isFull) reader.demand(host.hub.store.revision);
    if (host === undefined || this.random() < 0.05) this.move(watcher, this.pick(this.scene.cluster.members));
    if (reader.stream === undefined) return;
    const roll = this.random();
    if (roll < 0.15) reader.stream.requestProgress();
    else if (roll < 0.3) reader.stream.notifyProgress();
    else if (roll < 0.45 && reader.open.size > 0) reader.cancel(this.pick([...reader.open.keys()]));
    if (reader.open.size < watchesOfReader) reader.add(this.drawWish());
    if (this.random() < 0.7) reader.makeRoom(this.pick([1, 3, Infinity]));
  }

  private drawWish(): WatchSpec {
    const { revision, firstWatchable } = this.setup.log;
    const offset = Math.round((this.random() * 2 - 1) * this.pick([3, 20, 100]));
    return {
      ...this.pick(ranges),
      startRevision: this.random() < 0.3 ? this.pick([0, firstWatchable]) : Math.max(revision + offset, 1),
      without: this.pick([undefined, undefined, undefined, 'puts', 'deletes'] as const),
      previous: this.random() < 0.5,
      fragments: this.random() < 0.5,
    };
  }

  private move(watcher: Watcher, member: SimMember | undefined): void {
    const parts = member?.isUp === true ? member.parts : undefined;
    if (parts !== undefined && !this.hubs.has(parts))
      this.hubs.set(
        parts,
        new MemberHub(parts.stateMachine, { Hub: this.setup.Hub, time: this.scene.world.time, random: this.random }),
      );
    watcher.member = parts && member?.id;
    watcher.host = parts && this.hubs.get(parts);
    watcher.reader.connect(watcher.host?.hub);
  }

  private pick<T>(choices: readonly T[]): T {
    return choices[Math.floor(this.random() * choices.length)] as T;
  }
}

function catchUp({ reader, host }: Watcher): void {
  if (host === undefined) return;
  reader.makeRoom(Infinity);
  host.work();
  reader.demand(host.hub.store.revision);
}
