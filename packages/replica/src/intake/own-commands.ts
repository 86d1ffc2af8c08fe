import { at } from '@quorate/interface';
import { ensureOwnBytes } from '../commands/command-slab.ts';
import type { SequenceList } from '../commands/run-builder.ts';
import { waiterFlags, waiterStates } from '../commands/waiters.ts';
import type { Backlog } from './backlog.ts';
import type { IntakeParts } from './intake.ts';
import { preloadOwn, preloads } from './preloading.ts';

type MustWait = (slot: number, isFirst: boolean) => boolean;

/** Proposes the queued commands of the leader's own callers and clients. */
export class OwnCommands<M> {
  private readonly parts: IntakeParts<M>;
  /** True if the next command waits for `DurableState.preload` in the next turn. */
  private isLoading = false;
  /** True if the last slice has ended with commands that overtook others. Those others then get the next one. */
  private hasOvertaken = false;

  constructor(parts: IntakeParts<M>) {
    this.parts = parts;
  }

  /** Called once per turn. */
  work(now: number): void {
    const { member, waiters, proposals } = this.parts;
    if (!member.leading || !proposals.isDue(now)) {
      this.parts.backlog.drained('own');
      return proposals.forwardQueued(now);
    }
    const backlog = this.parts.backlog.isNeeded ? this.parts.backlog : undefined;
    if (backlog?.begin('own') === false) return undefined;
    this.isLoading = false;
    const mustWait = preloads(this.parts) ? this.loadingUntil(member.now() + member.options.limits.sliceMs) : undefined;
    const mayOvertake = backlog?.exists === true && !this.hasOvertaken;
    while (waiters.hasWaiting) {
      const maxBytes = member.memory.beginBatch(true);
      const first = mayOvertake && !this.isLoading ? this.collectOvertaking(maxBytes, now, mustWait) : undefined;
      const batch = first ?? (this.isLoading ? undefined : proposals.collect(maxBytes, 'all', mustWait));
      if (batch === undefined) break;
      this.hasOvertaken = first !== undefined;
      if (mustWait !== undefined) backlog?.loaded();
      this.propose(batch, now, backlog);
      if (backlog?.isUsedUp === true) break;
    }
    const isCutShort = waiters.hasWaiting && backlog?.isUsedUp === true;
    backlog?.end('own', isCutShort);
    if (this.isLoading) member.request();
    // The rest waits until the commands in flight have shown how much memory they need.
    else if (waiters.hasWaiting && !isCutShort) proposals.pause(now);
    return undefined;
  }

  /**
   * A leader task's command may depend on the order. It may, for example, end a lease whose renewal waits ahead of it. So it overtakes
   * only when it comes close to its deadline.
   */
  private collectOvertaking(maxBytes: number, now: number, mustWait: MustWait | undefined): SequenceList | undefined {
    const { member, waiters, proposals } = this.parts;
    const closeMs = now + member.options.limits.requestTimeoutMs / 2;
    const hasTime = (slot: number): boolean =>
      (at(waiters.flags, slot) & waiterFlags.fenced) !== 0 && waiters.deadlineAt(slot) > closeMs;
    return proposals.collect(maxBytes, 'overtaking', (slot, isFirst) => hasTime(slot) || mustWait?.(slot, isFirst) === true);
  }

  /** Returns a function that reads ahead for a command, and says whether more is left to read. The first of a batch has no time limit. */
  private loadingUntil(untilMs: number): MustWait {
    return (slot, isFirst) => (this.isLoading = !preloadOwn(this.parts, slot, isFirst ? Infinity : untilMs));
  }

  private propose(batch: SequenceList, now: number, backlog: Backlog<M> | undefined): void {
    const { waiters, staging, proposals } = this.parts;
    const stamp = staging.stampAt(now);
    const { length } = batch;
    // Rebuild the batch in place, without the commands for which `prepare` fails.
    batch.length = 0;
    for (let i = 0; i < length; i++) {
      const sequence = batch.at(i);
      const slot = sequence & waiters.mask;
      // The callback of an earlier command that has failed may have withdrawn this one.
      if (waiters.states[slot] !== waiterStates.waiting) continue;
      if (backlog?.isUsedUp === true) {
        waiters.requeue(sequence);
        break;
      }
      const isLate = backlog?.lateness.isLate(waiters.wantedUntil[slot] as number, backlog.nowMs) === true;
      if (isLate && proposals.refusals.dropLate(sequence)) continue;
      ensureOwnBytes(waiters, staging.slab, slot);
      const chunk = waiters.chunks[slot] as Uint8Array;
      const start = waiters.starts[slot] as number;
      const error = staging.addStamped(chunk, start, waiters.lengths[slot] as number, stamp, waiters.flags[slot]);
      backlog?.ran();
      if (error !== undefined) {
        proposals.refusals.unprepared(sequence, error);
        continue;
      }
      waiters.markDispatched(slot);
      batch.push(sequence);
    }
    if (batch.length > 0) staging.proposeRun({ own: batch.keep(), forwarded: undefined });
  }
}
