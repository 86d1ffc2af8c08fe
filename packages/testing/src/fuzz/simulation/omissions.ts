import type { CoreKind } from '@quorate/interface';
import type { FaultKind, Plan } from '@quorate/simulator';

/** Something that a core's declarations exclude from its runs. */
export interface Omission {
  /** Says what is left out, and why. */
  readonly text: string;
  readonly faults: readonly FaultKind[];
}

const memberChanges: readonly FaultKind[] = ['reconfigure', 'dead-voter'];

/** Returns what the runs of a core with this number of voters leave out. */
export function omissionsOf(core: CoreKind<never>, voters: number): readonly Omission[] {
  const problem = core.votersProblem?.(voters);
  if (problem !== undefined) return [{ text: `clusters of ${voters}: ${problem}`, faults: [] }];
  const { reconfigure, failover = true } = core.abilities;
  const omissions: Omission[] = [];
  const omit = (faults: readonly FaultKind[], more: string, why: string): void =>
    void omissions.push({ text: `the faults ${faults.join(', ')}${more}: ${why}`, faults });
  if (!reconfigure) omit(memberChanges, '', 'it does not support membership changes');
  // A membership change may remove the leader, and the checks of both kinds of faults assume majorities.
  const needFailover: readonly FaultKind[] = [...(reconfigure ? memberChanges : []), 'cut-off-leader'];
  if (!failover) omit(needFailover, ', and recovery without the leader', 'it does not replace a failed leader');
  else if (!usesMajorities(core, voters))
    omit(needFailover, ', and recovery with only a majority', 'it needs more voters than a majority');
  return omissions;
}

/** Removes from a plan what its core cannot be expected to survive. */
export function withoutOmissions(plan: Plan, core: CoreKind<never>): Plan {
  const faults = omissionsOf(core, plan.voters).flatMap((omission) => omission.faults);
  if (faults.length === 0) return plan;
  const { actions, ...rest } = core.abilities.reconfigure ? plan : withOnlyVoters(plan);
  return {
    ...rest,
    // A small write quorum may go on committing after a majority has lost its disks.
    wipesMajority: plan.wipesMajority && usesMajorities(core, plan.voters),
    enabled: plan.enabled.filter((kind) => !faults.includes(kind)),
    actions: actions.filter(({ kind }) => !faults.includes(kind)),
  };
}

/** Learners and spare machines serve membership changes, so a core without those need not accept them. */
function withOnlyVoters(given: Plan): Plan {
  const { spares: _, ...plan } = given;
  const voter = (id: number): number => ((id - 1) % plan.voters) + 1;
  const actions = plan.actions.filter(({ member }) => member <= plan.voters);
  return { ...plan, learners: 0, actions: actions.map((action) => ({ ...action, peer: voter(action.peer) })) };
}

function usesMajorities({ votersNeeded }: CoreKind<never>, voters: number): boolean {
  return (votersNeeded?.(voters) ?? 0) <= Math.floor(voters / 2) + 1;
}
