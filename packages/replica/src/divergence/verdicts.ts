import type { Config, Index, MemberId } from '@quorate/interface';
import type { CheckedState, Verdict } from './checked-state.ts';
import type { DivergenceParts } from './divergence-parts.ts';
import { type Hashes, judge } from './judge.ts';

const causes: Readonly<Record<Verdict, string>> = {
  differs:
    "the members' states differ, and no quorum agrees on its own. Ask another member. To end that, deploy the same deterministic code to all members, and call imposeState on the one whose state is to be kept.",
  unreproduced:
    'replaying its log has not reproduced the state that it had before. Start it with the code that wrote the log, and close it in order before you change that code. Or call imposeState on the member whose state is to be kept.',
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
    const { agreed, right, wrong } = judge(compared, voters, ids);
    this.last = compared;

    let { verdict, expected } = this.checked;
    if (right.includes(self)) verdict = undefined;
    else if (wrong.includes(self)) verdict ??= 'differs';
    // An outvoted member stores the quorum's hash, because that is the one which the earlier code reproduces.
    const isUndisputed = verdict === undefined && new Set(compared.hashes.values()).size === 1;
    const hash = agreed ?? (isUndisputed ? compared.hashes.get(self) : undefined);
    if (index !== undefined && hash !== undefined && compared.hashes.has(self) && this.keepsHash) expected = { index, hash };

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
