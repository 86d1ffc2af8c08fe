import { Alarm, joinCallbacks } from '@quorate/groups/assembly';
import type { GroupId, HostedReplica } from '@quorate/groups/assembly';
import type { TransactionId } from '../format/fields.ts';
import type { PartitionMachine } from '../partition/partition-machine.ts';
import type { HeldTransaction } from '../partition/partition-state.ts';
import type { Answer } from '../routing/partition-client.ts';
import type { RoutingContext } from '../routing/routing-context.ts';
import { commitEverywhere, finishDeadline } from './commit-everywhere.ts';

const maxAtOnce = 256;

/**
 * Lets a partition's leader end the transactions whose router is gone or slow. The clock decides only when it asks. Any number of nodes may
 * recover one transaction while its router still runs, because all derive the outcome from the same votes, and no vote changes.
 */
export class TransactionRecovery {
  private readonly context: RoutingContext;
  private readonly hosted: HostedReplica;
  private readonly machine: PartitionMachine;
  private readonly alarm: Alarm;
  /** When this leader first saw each transaction. */
  private seen = new Map<string, number>();
  private readonly running = new Set<string>();

  constructor(context: RoutingContext, hosted: HostedReplica, machine: PartitionMachine) {
    this.context = context;
    this.hosted = hosted;
    this.machine = machine;
    this.alarm = new Alarm(context.node.host, () => this.check());
  }

  /** Looks at the transactions after a delay, if there are any. */
  wake(delayMs: number = this.context.node.electionTimeoutMs / 8): void {
    if (this.hosted.isLeader && this.machine.state.transactions.size > 0) this.alarm.setIn(delayMs);
  }

  stop(): void {
    this.alarm.stop();
  }

  private check(): void {
    const { host, electionTimeoutMs } = this.context.node;
    const now = host.monotonicMs();
    const { seen, running } = this;
    this.seen = new Map();
    if (!this.hosted.isLeader) return;
    for (const [name, held] of this.machine.state.transactions) {
      const sinceMs = seen.get(name) ?? now;
      this.seen.set(name, sinceMs);
      // A commit blocks nobody, so its router gets more time to have it forgotten.
      const isDue = now - sinceMs >= (held.writes === undefined ? 4 : 1) * electionTimeoutMs || this.isRouterLost(held.id);
      if (!isDue || running.has(name) || running.size >= maxAtOnce) continue;
      running.add(name);
      const done = (): void => void running.delete(name);
      if (held.writes === undefined) this.commit(held, done);
      else this.resolve(held, done);
    }
    this.wake();
  }

  private isRouterLost({ router, incarnation }: TransactionId): boolean {
    const { node } = this.context;
    if (router === node.self) return incarnation !== node.incarnation;
    return !node.network.isUp(router) || (node.directory.nodes.get(router)?.incarnation ?? 0) > incarnation;
  }

  private resolve(held: HeldTransaction, done: () => void): void {
    const { client, counters } = this.context;
    const others = held.participants.filter((group) => group !== this.hosted.description.group);
    const deadlineMs = finishDeadline(this.context);
    const states: Answer['is'][] = [];
    let isDecided = false;
    for (const group of others)
      client.insist(group, { do: 'ask', id: held.id }, deadlineMs, ({ is }) => {
        states.push(is);
        const outcome = isDecided ? undefined : outcomeOf(states, others.length);
        if (outcome === undefined) return;
        isDecided = true;
        if (outcome === 'unknown') return done();
        counters.recoveries += 1;
        return outcome === 'commit' ? this.commit(held, done) : this.tell(held.participants, 'abort', held.id, done);
      });
  }

  private commit({ id, participants }: HeldTransaction, done: () => void): void {
    commitEverywhere(this.context, id, participants, (isApplied) =>
      isApplied ? this.tell(participants, 'forget', id, done) : done(),
    );
  }

  /** A participant that misses this recovers the transaction itself. */
  private tell(groups: readonly GroupId[], what: 'abort' | 'forget', id: TransactionId, done: () => void): void {
    const deadlineMs = finishDeadline(this.context);
    joinCallbacks(
      groups.map((group) => (next) => this.context.client.submit(group, { do: what, id }, deadlineMs, next)),
      done,
    );
  }
}

/** Derives the outcome from the answers so far of the other participants. Returns undefined while it needs more of them. */
function outcomeOf(states: readonly Answer['is'][], asked: number): 'commit' | 'abort' | 'unknown' | undefined {
  if (states.includes('committed')) return 'commit';
  // If the commit was forgotten there, all have applied it, and the abort does nothing.
  if (states.includes('never') || states.includes('forgotten')) return 'abort';
  if (states.length < asked) return undefined;
  if (states.includes('error')) return 'unknown';
  // A dropped group counts as `never`, but only last: one that was dropped by force may have prepared.
  return states.every((is) => is === 'prepared') ? 'commit' : 'abort';
}
