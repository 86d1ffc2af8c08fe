import { expectThat } from '../../expectation.ts';
import type { MemberState } from './member-state.ts';

/** What the members of a cluster have applied and who has led them, including what crashed members have forgotten. */
export interface History {
  readonly applied: readonly string[];
  readonly leaders: readonly (readonly [epoch: string, leader: string])[];
}

/** Adds a member's new state to a history, and checks the rules that span several members. */
export function extendHistory<M>(history: History, { start, view, parent }: MemberState<M>): History {
  let { applied, leaders } = history;
  if (view.applied !== parent?.view.applied) {
    const position = view.applied.findIndex((text, i) => text !== (applied[i] ?? text));
    expectThat(
      position < 0,
      () =>
        `members apply the same entries (member ${start.self} at ${position + 1}: ${view.applied[position]}, not ${applied[position]})`,
    );
    if (view.applied.length > applied.length) applied = view.applied;
  }
  if (view.role.ready && view.role !== parent?.view.role) {
    const epoch = `${view.role.epoch.round} ${view.role.epoch.owner}`;
    const leader = `member ${start.self}, incarnation ${start.incarnation}`;
    const known = leaders.find(([led]) => led === epoch)?.[1];
    if (known === undefined) leaders = [...leaders, [epoch, leader]];
    else expectThat(known === leader, `an epoch has at most one ready leader (epoch ${epoch}: ${leader} and ${known})`);
  }
  return applied === history.applied && leaders === history.leaders ? history : { applied, leaders };
}
