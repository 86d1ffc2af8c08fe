import { at } from '@quorate/interface';
import type { LinkId } from '@quorate/interface';
import type { ReplicaContext } from '../replica-context.ts';
import { waiterFlags, waiterStates } from './waiters.ts';
import type { Waiters } from './waiters.ts';

/**
 * Tracks commands without a session that are in doubt, because their leader or the link to it was lost. With rare exceptions,
 * such a command is either applied soon or never. So instead of waiting for its deadline, it fails with the outcome `unknown`
 * once the log has moved past it.
 */
export class InDoubtCommands<M> {
  private readonly member: ReplicaContext<M>;
  private readonly waiters: Waiters;
  private open = false;
  /**
   * The sequence number of a command that was first submitted to a leader after the loss, or 0 if there is none. Once it is
   * applied, each in-doubt command has either been applied or never will be.
   */
  private witness = 0;
  private count = 0;
  /** True once the in-doubt commands are no longer expected to be applied. */
  private isClear = false;
  /** The link to a former leader whose refusals may still be in transit, and the time until which to wait for them. */
  private awaited: { readonly link: LinkId; readonly untilMs: number } | undefined;

  constructor(member: ReplicaContext<M>, waiters: Waiters) {
    this.member = member;
    this.waiters = waiters;
  }

  /** Queues the commands in flight that have a session or an id again. */
  retryRepeatable(): void {
    const { waiters } = this;
    for (let sequence = waiters.lowest; sequence < waiters.next; sequence++) {
      const slot = sequence & waiters.mask;
      if (waiters.states[slot] !== waiterStates.dispatched || (at(waiters.flags, slot) & waiterFlags.session) === 0) continue;
      waiters.requeue(sequence);
      waiters.flags[slot] = at(waiters.flags, slot) | waiterFlags.unknown;
    }
  }

  /**
   * Marks every command that has been passed to a leader as in doubt. `confirm` must call back once all entries that an earlier
   * leader may have committed are applied.
   */
  begin(confirm: (done: () => void) => void): void {
    const { waiters } = this;
    for (let sequence = waiters.lowest; sequence < waiters.next; sequence++) {
      const slot = sequence & waiters.mask;
      if (waiters.states[slot] !== waiterStates.dispatched) continue;
      waiters.flags[slot] = at(waiters.flags, slot) | waiterFlags.inDoubt;
      this.open = true;
    }
    this.witness = 0;
    this.isClear = false;
    const count = ++this.count;
    if (!this.open) return;
    confirm(() => {
      if (count !== this.count) return;
      this.isClear = true;
      this.update(this.member.now());
    });
  }

  /**
   * Gives a former leader time to refuse the commands that were forwarded to it. After a leadership transfer, the new leader can
   * be faster than those refusals. They are worth waiting for, because a refused command is retried, while one in doubt fails.
   */
  awaitRefusals(link: LinkId, untilMs: number): void {
    this.awaited = { link, untilMs };
  }

  linkDown(link: LinkId): void {
    if (link === this.awaited?.link) this.awaited = undefined;
  }

  /** The time at which the in-doubt commands fail, unless something else happens first. */
  get deadlineMs(): number {
    return this.open && this.isClear ? (this.awaited?.untilMs ?? 0) : Number.POSITIVE_INFINITY;
  }

  /** Called when commands are passed to a leader. `newest` is the sequence number of the last one. */
  dispatched(newest: number): void {
    if (!this.open || this.witness !== 0) return;
    const { waiters } = this;
    // Only a first attempt can be the witness. A retried command may be applied through its earlier attempt, which proves
    // nothing.
    if ((at(waiters.flags, newest & waiters.mask) & waiterFlags.unknown) === 0) this.witness = newest;
  }

  /** Called when a command fails without being applied. It then cannot serve as the witness. */
  ended(sequence: number): void {
    if (sequence === this.witness) this.witness = 0;
  }

  /** Fails the in-doubt commands once their time has come. Called once per turn. */
  update(now: number): void {
    if (this.witness !== 0 && !this.waiters.has(this.witness)) this.isClear = true;
    if (now >= this.deadlineMs) this.end();
  }

  private end(): void {
    const { waiters } = this;
    this.open = false;
    this.witness = 0;
    const text =
      'the leader, or the link to it, was lost before the command was known to be applied. It may have taken effect, or still may.';
    const error = this.member.error('E_NOT_LEADER', text, 'unknown');
    for (let sequence = waiters.lowest; sequence < waiters.next; sequence++) {
      const slot = sequence & waiters.mask;
      const inDoubt = waiters.states[slot] === waiterStates.dispatched && (at(waiters.flags, slot) & waiterFlags.inDoubt) !== 0;
      if (inDoubt) waiters.answer(sequence, error, undefined);
    }
  }
}
