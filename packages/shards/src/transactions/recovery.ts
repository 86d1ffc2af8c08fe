import { Alarm } from '@quorate/runtime/internal';
import { joinCallbacks } from '@quorate/groups/internal';
import type { GroupId, HostedReplica } from '@quorate/groups/assembly';
import type { TransactionId } from '../format/fields.ts';
import type { PartitionMachine } from '../partition/partition-machine.ts';
import type { HeldTransaction } from '../partition/partition-state.ts';
import type { Answer } from '../routing/partition-client.ts';
import type { RoutingContext } from '../routing/routing-context.ts';
import { commitEverywhere, finishDeadline } from './commit-everywhere.ts';

const maxAtOnce = 256;
/** For so many election timeouts a leader leaves a transaction to a router that says it is still collecting votes. */
const maxPatience = 8;

/** What a leader knows about a transaction that it holds. */
interface Sighting {
  readonly sinceMs: number;
  /** When its last recovery has ended, and infinity during one. */
  triedMs: number | undefined;
}

/** Lets leaders ask this node whether one of its attempts is still collecting votes. */
export function serveVoting({ node, voting }: RoutingContext): void {
  node.requests.serve<TransactionId, boolean>('transaction-voting', ({ incarnation, counter }, reply) =>
    reply(incarnation === node.incarnation && voting.has(counter)),
  );
}

/**
 * Lets a partition's leader end the transactions whose router is gone or slow. The clock decides only when it asks. Any number of nodes may
 * recover one transaction while its router still runs, because all derive the outcome from the same votes, and no vote changes.
 */
export class TransactionRecovery {
  private readonly context: RoutingContext;
  private readonly hosted: HostedReplica;
  private readonly machine: PartitionMachine;
  private readonly alarm: Alarm;
  private sightings = new Map<string, Sighting>();
  /** When this leader first saw each renewal of a reservation. */
  private renewals = new Map<number, number>();
  private running = 0;

  constructor(context: RoutingContext, hosted: HostedReplica, machine: PartitionMachine) {
    this.context = context;
    this.hosted = hosted;
    this.machine = machine;
    this.alarm = new Alarm(context.node.host, () => this.check());
  }

  /** Looks at the transactions and reservations after a delay, if there are any. */
  wake(delayMs: number = this.context.node.electionTimeoutMs / 8): void {
    const { transactions, reservations } = this.machine.state;
    if (this.hosted.isLeader && transactions.size + reservations.all.size > 0) this.alarm.setIn(delayMs);
  }

  stop(): void {
    this.alarm.stop();
  }

  private check(): void {
    const { sightings, renewals } = this;
    const now = this.context.node.host.monotonicMs();
    [this.sightings, this.renewals] = [new Map(), new Map()];
    if (!this.hosted.isLeader) return;
    this.recoverDue(sightings, now);
    this.withdrawLapsed(renewals, now);
    this.wake();
  }

  /** Those that were never tried have room of their own, and the others take turns, so that a dead partition does not hold up the rest. */
  private recoverDue(known: ReadonlyMap<string, Sighting>, now: number): void {
    const { electionTimeoutMs } = this.context.node;
    const due: (readonly [HeldTransaction, Sighting])[] = [];
    for (const [name, held] of this.machine.state.transactions) {
      const sighting = known.get(name) ?? { sinceMs: now, triedMs: undefined };
      this.sightings.set(name, sighting);
      // A commit blocks nobody, so its router gets more time to have it forgotten.
      const isLate = now - sighting.sinceMs >= (held.writes === undefined ? 4 : 1) * electionTimeoutMs;
      if ((sighting.triedMs ?? 0) <= now && (isLate || this.isRouterLost(held.id))) due.push([held, sighting]);
    }
    const rank = ([held, { triedMs }]: (typeof due)[number]): number => triedMs ?? (held.writes === undefined ? -1 : -2);
    for (const [held, sighting] of due.toSorted((a, b) => rank(a) - rank(b))) {
      if (this.running >= (sighting.triedMs === undefined && held.writes !== undefined ? 2 : 1) * maxAtOnce) return;
      this.recover(held, sighting, now - sighting.sinceMs < maxPatience * electionTimeoutMs);
    }
  }

  private recover(held: HeldTransaction, sighting: Sighting, isPatient: boolean): void {
    const { host, requests, electionTimeoutMs } = this.context.node;
    const done = (): void => {
      this.running -= 1;
      sighting.triedMs = host.monotonicMs();
    };
    this.running += 1;
    sighting.triedMs = Number.POSITIVE_INFINITY;
    if (held.writes === undefined) this.commit(held, done);
    else if (!isPatient || this.isRouterLost(held.id)) this.resolve(held, done);
    // Asking a participant that the router has not reached yet would abort the transaction.
    else
      requests.ask<boolean>(
        held.id.router,
        'transaction-voting',
        held.id,
        host.monotonicMs() + electionTimeoutMs / 2,
        (_error, isVoting) => (isVoting === true ? done() : this.resolve(held, done)),
      );
  }

  /** A caller that still waits renews its reservation after each election timeout. */
  private withdrawLapsed(known: ReadonlyMap<number, number>, now: number): void {
    const { node, client } = this.context;
    for (const { id, renewed } of this.machine.state.reservations.all.values()) {
      const sinceMs = known.get(renewed);
      const isDue =
        sinceMs === undefined
          ? this.isRouterLost(id)
          : now - sinceMs >= (this.isRouterLost(id) ? 0.25 : 2) * node.electionTimeoutMs;
      this.renewals.set(renewed, isDue ? now : (sinceMs ?? now));
      if (isDue) client.submit(this.hosted.description.group, { do: 'withdraw', id }, finishDeadline(this.context), () => {});
    }
  }

  private isRouterLost({ router, incarnation }: TransactionId): boolean {
    const { node } = this.context;
    if (router === node.self) return incarnation !== node.incarnation;
    return node.network.hasJustLost(router) || (node.directory.nodes.get(router)?.incarnation ?? 0) > incarnation;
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
