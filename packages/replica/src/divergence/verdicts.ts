import type { Config, Index, MemberId } from '@quorate/interface';
import type { CheckedState, Verdict } from './checked-state.ts';
import type { DivergenceParts } from './divergence-parts.ts';
import { type Hashes, judge } from './judge.ts';

const causes: Readonly<Record<Verdict, string>> = {
  differs:
    "the members' states differ, and no quorum shares this one's. Ask another member. To end that, undo the edit of the code, or call imposeState on the member or node whose state is to be kept, before any of them restarts.",
  unreproduced:
    'replaying its log has not reproduced the state that it had before. Start it with the code that wrote the log, and close it in order before you change that code. Or call imposeState on the member or node whose state is to be kept.',
  superseded: "another member's state was imposed, which its state on disk cannot take. Replace it with a new member.",
};

/**
 * Keeps the verdict on this member's state, and the hash that a replay must reproduce. Both are stored in the journal, so they survive a
 * restart. A member with a verdict takes no snapshot, which lets the earlier code compute the right state again.
 */
export class Verdicts<M> {
  private readonly parts: DivergenceParts<M>;
  private checked: CheckedState = {};
  /** The last comparison. Another set of voters may judge it differently. */
  private last: Hashes | undefined;
  private config: Config | undefined;

  constructor(parts: DivergenceParts<M>) {
    this.parts = parts;
  }

  get verdict(): Verdict | undefined {
    return this.checked.verdict;
  }

  /** True if a replay would run code, and there is a place for the hash that shows whether that code has changed. */
  get keepsHash(): boolean {
    return this.parts.deploySnapshots?.replaysCode === true && this.canStore;
  }

  /** Earlier releases cannot open a journal with this record, so it waits until no member may be rolled back. */
  private get canStore(): boolean {
    return this.parts.features.entryObstacle('checkedStates') === undefined;
  }

  /** Adopts what the journal has recovered. `isReproduced` is undefined unless the replay was compared with the stored hash. */
  begin(stored: CheckedState, isReproduced: boolean | undefined): void {
    const { member, snapshots } = this.parts;
    // A member with a verdict takes no snapshot, so a later one holds a state that was imposed or received since.
    const isReplaced = member.options.stateMachine.durable === undefined && (snapshots.current?.index ?? 0) > (stored.index ?? 0);
    let verdict = isReplaced ? undefined : stored.verdict;
    if (isReproduced === false && verdict !== 'superseded') verdict = 'unreproduced';
    else if (isReproduced === true && verdict === 'unreproduced') verdict = undefined;
    this.update({ expected: stored.expected, verdict });
  }

  /** Takes a comparison. `index` is given if the hashes are of the kind that a replay computes. */
  take(compared: Hashes, index?: Index): void {
    const { roster, options, standing, failedMembers } = this.parts.member;
    const { self } = options;
    const { voters, members } = (this.config = roster.config);
    const ids = members.map(({ id }) => id).toSorted((a, b) => a - b);
    const { plausible, right, wrong } = judge(compared, voters, ids);
    this.last = compared;

    let { verdict, expected } = this.checked;
    if (right.includes(self)) verdict = undefined;
    else if (wrong.includes(self)) verdict ??= 'differs';
    // The earlier code may lead this member to the state of another. No code may lead it to a state that nobody had.
    const isTelling = plausible.length > 0 && compared.hashes.has(self) && (verdict === undefined || compared.hashes.size > 1);
    if (index !== undefined && isTelling && this.keepsHash) expected = { index, hashes: plausible };

    const isWrong = (id: MemberId): boolean =>
      id === self ? verdict !== undefined : wrong.includes(id) || (standing.wrong.includes(id) && !right.includes(id));
    const healthy = voters.filter((id) => compared.hashes.has(id) && !isWrong(id) && !failedMembers.has(id));
    this.update({ expected, verdict }, ids.filter(isWrong), healthy);
  }

  /** Judges the last comparison again if the members have changed, so that removing one side takes effect at once. */
  followConfig(): void {
    if (this.last !== undefined && this.config !== this.parts.member.roster.config) this.take(this.last);
  }

  /** Called when a peer's snapshot has replaced the state. The next comparison shows whether the new one is right. */
  restored(): void {
    this.last = undefined;
    if (this.verdict !== undefined) this.update({ verdict: 'differs' });
  }

  /** Called when this member takes an imposed state. The stored verdict stays, because a restart replays the former state until a snapshot. */
  taken(): void {
    this.last = undefined;
    // The replacement of the state reports the gap.
    this.parts.apply.listeners.hasWithheld = false;
    this.publish((this.checked = {}), [], []);
  }

  /** Called when the state of `source` is imposed, and this member keeps its own. */
  kept(source: MemberId): void {
    const { self } = this.parts.member.options;
    const own = this.last?.hashes.get(self);
    const isRight = source === self || (own !== undefined && own === this.last?.hashes.get(source));
    this.last = undefined;
    this.update({ verdict: isRight ? undefined : 'superseded' }, [], []);
  }

  private update(next: CheckedState, wrong?: readonly MemberId[], healthy?: readonly MemberId[]): void {
    const { writer, apply } = this.parts;
    this.checked = next;
    const stored = writer.checked ?? {};
    if ((next.verdict !== stored.verdict || next.expected !== stored.expected) && this.canStore)
      writer.storeChecked({ ...next, index: apply.applied });
    this.publish(next, wrong, healthy);
  }

  private reportGap(): void {
    const { listeners, applied } = this.parts.apply;
    if (!listeners.hasWithheld) return;
    listeners.skipped(applied, false);
    listeners.throwUnhandled();
  }

  private publish(
    { verdict }: CheckedState,
    wrong = this.parts.member.standing.wrong,
    healthy = this.parts.member.standing.healthy,
  ): void {
    const { member } = this.parts;
    const { standing } = member;
    const problem = verdict && `this member serves only local reads, because ${causes[verdict]}`;
    const isNew = problem !== standing.problem;
    const hasNews =
      isNew || wrong.join() !== standing.wrong.join() || (wrong.length > 0 && healthy.join() !== standing.healthy.join());
    [standing.problem, standing.wrong, standing.healthy] = [problem, wrong, healthy];
    if (isNew) {
      if (problem === undefined) member.log('info', 'this member serves all calls again');
      else member.log('error', `E_STATE_MACHINE: ${problem}`);
      member.observer?.upgraded();
      if (problem === undefined) this.reportGap();
      member.request();
    }
    if (hasNews) standing.onChange?.();
  }
}
