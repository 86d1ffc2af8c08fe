import type { CoreKind } from '@quorate/interface';
import { ConformanceFailure } from '../../conformance-failure.ts';
import { act, emptyCluster, reconnect, startMember, type Cluster } from './cluster.ts';
import { injectFault, type Fault } from './faults.ts';
import { memberIds } from './member-state.ts';
import { PowerLossProbe } from './power-loss.ts';
import { agreedLeader, passTime, step } from './schedule.ts';
import { Transitions } from './transitions.ts';

export const noFaults = 'no faults';

/** Advances clusters under all checks, and puts the list of faults in front of any error. The search and the replay share it. */
export class Runner<M> {
  steps = 0;
  readonly probe: PowerLossProbe<M> = new PowerLossProbe();

  start(kind: CoreKind<M>, log?: (line: string) => void): Cluster<M> {
    if (typeof kind.create !== 'function') throw new RangeError('an exploration needs a CoreKind, such as the result of raft()');
    const problem = kind.votersProblem?.(memberIds.length);
    if (problem !== undefined) throw new RangeError(`an exploration needs a core that works with three voters: ${problem}`);
    const cluster = emptyCluster(new Transitions(kind), log);
    this.checked(cluster, () => {
      for (const self of memberIds) startMember(cluster, { self, incarnation: 1, random: (self - 1) * 0.3, disk: undefined });
      reconnect(cluster);
    });
    return cluster;
  }

  /** Returns a copy of a cluster with one more fault. */
  branch(state: Cluster<M>, fault: Fault<M>): Cluster<M> {
    const cluster = { ...state };
    this.checked(cluster, () => injectFault(cluster, fault));
    return cluster;
  }

  /** Takes one step, which may be that time passes. Returns false instead if the faults have ended and the members agree. */
  advance(cluster: Cluster<M>): boolean {
    this.steps++;
    return this.checked(cluster, () => {
      if (step(cluster)) return true;
      if (agreedLeader(cluster) !== undefined) return false;
      passTime(cluster, 'all members follow one leader, apply the same entries and answer their reads');
      return true;
    });
  }

  /** Ends a run by checking that the cluster still commits. */
  finish(cluster: Cluster<M>): void {
    const before = cluster.history.applied.length;
    try {
      for (;;) {
        // A leader may reject or lose the command, as during a transfer, so it gets another in each interval.
        const leader = agreedLeader(cluster);
        if (leader !== undefined && cluster.history.applied.length === before) act(cluster, leader, { type: 'propose' });
        while (step(cluster)) this.steps++;
        if (cluster.history.applied.length > before && agreedLeader(cluster) !== undefined) return;
        passTime(cluster, 'all members apply a new entry');
      }
    } catch (error) {
      throw failureOf(cluster, error);
    }
  }

  private checked<T>(cluster: Cluster<M>, change: () => T): T {
    const { members, history } = cluster;
    try {
      const result = change();
      const hasNewDisk = cluster.members.some(({ view }, position) => view.disk !== members[position]?.view.disk);
      if (hasNewDisk || cluster.history.applied !== history.applied) this.probe.check(cluster);
      return result;
    } catch (error) {
      throw failureOf(cluster, error);
    }
  }
}

function failureOf<M>({ faults }: Cluster<M>, cause: unknown): ConformanceFailure {
  const list = faults.length === 0 ? noFaults : faults.join(', ');
  return new ConformanceFailure(`after "${list}": ${cause instanceof Error ? cause.message : String(cause)}`, { cause });
}
