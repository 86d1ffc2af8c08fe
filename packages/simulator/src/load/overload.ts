import type { SimMember } from '../cluster/sim-member.ts';
import type { FaultContext } from '../faults/fault-context.ts';
import type { Action } from '../plan/action.ts';
import { checkLeadership, leadershipOf } from './leadership.ts';
import type { Leadership } from './leadership.ts';
import { LoadTracker } from './load-tracker.ts';
import { isUndisturbed } from './undisturbed.ts';

/** Creates a unique command of about `bytes` bytes that does not affect the responses to other clients. */
export type LoadCommand = (ordinal: number, bytes: number) => Uint8Array;

/** The throughput of a disk or a link during an overload, which determines the cluster's capacity. */
const bytesPerMs = 5000;
const commandBytes = 16_384;
const capacityPerMs = bytesPerMs / commandBytes;
/** The time after which clients give up. */
const timeoutMs = 3500;
const tickMs = 10;
/**
 * After the overload, the load drops to half of the capacity. Once `settlingMs` has passed, every request must succeed for
 * `servedMs`.
 */
const settlingMs = 3000;
const servedMs = 1000;
/** The time that members get to adapt their load shedding before it is checked. */
const learningMs = 1000;
/** The minimum fraction of applied requests that must be answered while their clients are still waiting. */
const minUsefulShare = 0.7;

/** Returns the time from the start of an overload until its last request has been answered or has timed out. */
export function loadMs(forMs: number): number {
  return forMs + settlingMs + servedMs + timeoutMs;
}

/**
 * The `overload` fault: throttles disks or links, and sends several times the load that the cluster can then sustain. Members
 * must shed the excess. If no other fault is active, the leader must not change, most work must be for clients that are still
 * waiting, and all requests must succeed again soon afterwards.
 */
export class Overload {
  private readonly nemesis: FaultContext;
  private readonly action: Action;
  private readonly command: LoadCommand;
  private readonly tracker: LoadTracker;
  private readonly beganMs: number;
  private readonly leader: Leadership | undefined;
  private due = 0;
  private ordinal = 0;

  constructor(nemesis: FaultContext, action: Action, command: LoadCommand) {
    this.nemesis = nemesis;
    this.action = action;
    this.command = command;
    const { world, cluster } = nemesis;
    this.beganMs = world.time.nowMs;
    this.tracker = new LoadTracker(world.ledger, world.crc32, nemesis.commandOf);
    world.ledger.add(this.tracker.observer);
    this.leader = isUndisturbed(nemesis, action, loadMs(action.forMs)) ? leadershipOf(cluster) : undefined;
  }

  /** Starts the overload. `done` is called when the throttling of disks and links can be lifted. */
  begin(done: () => void): void {
    const { nemesis, action } = this;
    const { members } = nemesis.cluster;
    // The parity of `peer` selects whether disks or links are throttled. A single voter always gets a slow disk: it never waits
    // for a link, and would outrun its learners.
    if (action.peer % 2 === 0 || nemesis.plan.voters === 1)
      for (const { medium } of members) medium.faults.bytesPerMs = bytesPerMs;
    else nemesis.world.network.setup.faults.bandwidth = bytesPerMs;
    const servedToMs = action.forMs + settlingMs + servedMs;
    for (let atMs = 0; atMs < servedToMs; atMs += tickMs)
      nemesis.later(atMs, () => this.ask(capacityPerMs * (atMs < action.forMs ? action.amount : 0.5)));
    nemesis.later(loadMs(action.forMs), () => {
      done();
      if (this.leader !== undefined) this.check(this.leader);
    });
  }

  private ask(perMs: number): void {
    const { members } = this.nemesis.cluster;
    for (this.due += perMs * tickMs; this.due >= 1; this.due -= 1) {
      this.ordinal += 1;
      const member = members[this.ordinal % members.length];
      if (member !== undefined) this.askMember(member, this.ordinal);
    }
  }

  /** Sends one request. Like a service's listener, it first asks whether the member is shedding load. */
  private askMember({ process, replica }: SimMember, ordinal: number): void {
    const { time } = this.nemesis.world;
    const askedMs = time.nowMs;
    process?.input(() => {
      if (replica?.takesMore() !== true) return this.tracker.recordShed(askedMs);
      const command = this.command(ordinal, commandBytes);
      replica.submit(command, process.host.monotonicMs() + timeoutMs, this.tracker.ask(command, askedMs));
    });
  }

  private check(before: Leadership): void {
    const { beganMs, tracker, action, nemesis } = this;
    const { ledger } = nemesis.world;
    ledger.borne(action);
    const endedMs = beganMs + action.forMs;
    checkLeadership(ledger, before, nemesis.cluster);
    const { done, wasted, otherCodes } = tracker.tally(beganMs + learningMs, endedMs);
    if (done < minUsefulShare * (done + wasted))
      ledger.violate(
        'overload',
        `during the overload, ${wasted} requests were applied after their clients had timed out, and only ${done} were answered in time`,
      );
    if (otherCodes.length > 0) ledger.violate('overload', `overload alone caused unexpected errors: ${otherCodes.join(', ')}`);
    const after = tracker.tally(endedMs + settlingMs, endedMs + settlingMs + servedMs);
    if (after.done < after.asked)
      ledger.violate('overload', `${settlingMs} ms after the overload only ${after.done} of ${after.asked} requests were served`);
  }
}
