import type { MemberId } from '@quorate/interface';
import type { StateCheck } from '@quorate/runtime';
import type { ReplicaContext } from '../replica-context.ts';
import { memberName } from '../membership/member-name.ts';
import type { ReplicaStatus } from '../replica-status.ts';

export const differenceAdvice =
  'Any of them may be right. Look for a changed or nondeterministic apply or upgrade. Undo the change, or call imposeState on the member whose state is to be kept, and deploy the fix after that.';

/** Remembers and reports the last comparison that found different states. */
export class Difference<M> {
  private readonly member: ReplicaContext<M>;
  private index = 0;
  /** The compared members, grouped by their hashes. */
  private found: readonly (readonly MemberId[])[] = [];

  constructor(member: ReplicaContext<M>) {
    this.member = member;
  }

  /** The sides without the members that have been removed since. Empty unless two are left. */
  private get sides(): readonly (readonly MemberId[])[] {
    const { members } = this.member.roster.config;
    const remaining = this.found.map((side) => side.filter((one) => members.some(({ id }) => id === one)));
    const sides = remaining.filter((side) => side.length > 0);
    return sides.length > 1 ? sides : [];
  }

  record({ index, members, hashes }: StateCheck): void {
    const sides = [...new Set(hashes)].map((hash) => members.filter((_, i) => hashes[i] === hash));
    // Agreement proves nothing about a side that took no part.
    if (sides.length < 2 && !this.sides.every((side) => side.some((id) => members.includes(id)))) return;
    const before = this.text();
    [this.index, this.found] = [index, sides.length < 2 ? [] : sides];
    const text = this.text();
    if (text === before) return;
    if (text === '') this.member.log('info', `the compared states are equal again at entry ${index}`);
    else this.member.log('error', `E_STATE_MACHINE: the states differ at entry ${index}: ${text}. ${differenceAdvice}`);
  }

  forget(): void {
    this.found = [];
  }

  status(): Partial<Pick<ReplicaStatus, 'differing' | 'divergence' | 'stateProblem'>> {
    const { wrongState } = this.member;
    return { ...this.differences(), ...(wrongState !== undefined && { stateProblem: wrongState }) };
  }

  private differences(): Partial<Pick<ReplicaStatus, 'differing' | 'divergence'>> {
    const { sides, index, member } = this;
    const { self, name, compareStatesEvery } = member.options;
    // A state that differs only from its own past must raise the same alerts.
    if (sides.length === 0 && index > 0 && member.standing.problem !== undefined)
      return { divergence: { index, sides: [[name]] }, ...(compareStatesEvery === 0 && { differing: [self] }) };
    if (sides.length === 0) return {};
    const differing = sides.filter((side) => !side.includes(self)).flat();
    return { divergence: { index, sides: this.names() }, ...(compareStatesEvery === 0 && { differing }) };
  }

  private names(): string[][] {
    const { config } = this.member.roster;
    const named = this.sides.map((side) => side.map((id) => memberName(config, id)).toSorted());
    return named.toSorted((a, b) => (a.join() < b.join() ? -1 : 1));
  }

  private text(): string {
    return this.names()
      .map((side, i) => `${side.join(', ')} ${side.length > 1 ? 'have' : 'has'} ${i === 0 ? 'one state' : 'another'}`)
      .join('; ');
  }
}
