import type { MemberId } from '@quorate/interface';
import { expectThat } from '../../expectation.ts';
import { act, carries, memberOf, nowOf, reconnect, type Cluster } from './cluster.ts';
import type { Action } from './member-state.ts';

/** More than two election timeouts, so that every member has reacted to the faults before they end. */
const quietIntervals = 7;
/** A member that campaigns without end never lets the cluster become quiet. */
const longestFaultIntervals = 21;
const recoveryIntervals = 180;
const maxSteps = 20_000;

/** Takes the next step of the default schedule. Returns false if nothing can happen until time passes. */
export function step<M>(cluster: Cluster<M>, proposes = true): boolean {
  const next = takeAction(cluster, proposes);
  if (next === undefined) return false;
  expectThat(++cluster.steps < maxSteps, 'the members stop sending, writing and waking within 20,000 steps');
  act(cluster, next[0], next[1]);
  return true;
}

// Messages come before syncs, so that a message which should have waited for a write overtakes it.
function takeAction<M>(cluster: Cluster<M>, proposes: boolean): readonly [MemberId, Action<M>] | undefined {
  const { members, packets, stalled } = cluster;
  const packet = packets[0];
  if (packet !== undefined) {
    cluster.packets = packets.slice(1);
    return [packet.to, { type: 'receive', packet }];
  }
  for (const { start, view } of members)
    if (view.unsynced > 0 && !stalled.includes(start.self)) return [start.self, { type: 'sync' }];
  for (const { start, view } of members) {
    if (view.download === undefined || stalled.includes(start.self)) continue;
    const { peer, meta } = view.download;
    const snapshot = carries(cluster, start.self, peer) ? memberOf(cluster, peer).view.disk.snapshots.get(meta.id) : undefined;
    return [start.self, { type: 'download', applied: snapshot && [...snapshot.state.values()] }];
  }
  for (const { start, view } of members) if (proposes && view.needsCommand) return [start.self, { type: 'propose' }];
  for (const { start, view } of members) if (view.deadline <= nowOf(cluster)) return [start.self, { type: 'wake' }];
  return undefined;
}

/** Lets one interval pass. Fails if the cluster has had long enough to reach `goal`. */
export function passTime<M>(cluster: Cluster<M>, goal: string): void {
  cluster.steps++;
  const sinceFault = ++cluster.interval - cluster.faultAt;
  expectThat(sinceFault <= recoveryIntervals, () => `within 60 election timeouts, ${goal} (${describeMembers(cluster)})`);
  const isOver = cluster.interval - cluster.eventfulAt > quietIntervals || sinceFault > longestFaultIntervals;
  if (isOver && hasFaults(cluster)) endFaults(cluster);
  reconnect(cluster);
}

function hasFaults<M>({ broken, isolated, cut, stalled, slow, delayed }: Cluster<M>): boolean {
  return (broken | isolated | cut) !== 0 || stalled.length + slow.length + delayed.length > 0;
}

function endFaults<M>(cluster: Cluster<M>): void {
  cluster.log?.('the faults end');
  cluster.isolated = 0;
  cluster.cut = 0;
  cluster.stalled = [];
  cluster.slow = [];
  cluster.packets = [...cluster.delayed, ...cluster.packets];
  cluster.delayed = [];
}

/** Returns the settled leader, if no fault is left and all members follow it, have applied everything and have answered their reads. */
export function agreedLeader<M>(cluster: Cluster<M>): MemberId | undefined {
  if (hasFaults(cluster)) return undefined;
  const { members, history } = cluster;
  const leader = members.find(({ view }) => view.role.settled)?.start.self;
  const agree = members.every(
    ({ view }) => view.role.leader === leader && view.applied.length === history.applied.length && view.openReads === 0,
  );
  return agree ? leader : undefined;
}

function describeMembers<M>({ members }: Cluster<M>): string {
  return members
    .map(({ start, view }) => `${start.self}: ${view.role.role}, ${view.applied.length} applied, ${view.openReads} open reads`)
    .join('; ');
}
