import type { FaultContext } from './fault-context.ts';

/**
 * Delays the first start of the members that `late-member` faults name, so that the others bootstrap the cluster without them.
 * Checks that every command still runs in the state machine version that all members have installed.
 */
export function delayLateMembers(nemesis: FaultContext): void {
  const { cluster, plan, supervisor, world } = nemesis;
  for (const action of plan.actions.filter(({ kind, member }) => kind === 'late-member' && member > 0)) {
    const late = cluster.members[action.member - 1];
    if (late === undefined) continue;
    supervisor.absent.add(late.id);
    nemesis.later(action.forMs, () => supervisor.arrive(late));
    let isCounted = false;
    // A later deploy raises the installed version some time before the active version follows.
    let installed = Number.POSITIVE_INFINITY;
    const noteVersions = (): void => {
      for (const { parts } of cluster.members) installed = Math.min(installed, parts?.stateMachine.version ?? installed);
    };
    world.ledger.add({
      ended: noteVersions,
      applied: ({ id }, _command, { index, version = 1 }) => {
        noteVersions();
        if (version < installed)
          world.ledger.violate(
            'founding-version',
            `member ${id} applied entry ${index} in version ${version}, although every member has at least version ${installed}`,
          );
        if (isCounted || late.record.lives > 0) return;
        isCounted = true;
        world.ledger.borne(action);
      },
    });
  }
}
