import type { Observer, SimMember, SimulationContext } from '@quorate/simulator';
import type { MutationMark } from '../../../coverage.ts';
import { releaseAt } from '../bank-plan.ts';
import { lastLine } from '../bank.ts';

const activationMs = 30_000;
const pollMs = 100;

/** Counts the moments at which two releases meet in the log. */
export function deployObserver({ cluster, plan }: SimulationContext, count: (mark: MutationMark) => void): Observer {
  let last: { readonly index: number; readonly version: number; readonly isPatch: boolean } | undefined;
  return {
    applied({ id }, command, { index, version = 1 }) {
      const isPatch = lastLine(command).length < command.length;
      if (isPatch && releaseAt(plan, cluster.member(id).startedMs, id).hasCommands)
        count('patch applied by a member with commands');
      if (index <= (last?.index ?? 0)) return;
      if (last?.isPatch === !isPatch) count(isPatch ? 'patch after a command' : 'command after a patch');
      if (version > (last?.version ?? version)) count('state upgraded');
      last = { index, version, isPatch };
    },
  };
}

/** Checks at the end of a run that the version which all members have becomes active, unless the run has lost a member. */
export function checkActivation({ cluster, nemesis, world }: SimulationContext): void {
  const isWaiting = ({ id, record, replica, parts }: SimMember): boolean => {
    if (replica === undefined || record.damaged || record.wiped || record.isCopy || nemesis.supervisor.retired.has(id))
      return false;
    return replica.status().machine.versionInForce < (parts?.stateMachine.version ?? 1);
  };
  const deadlineMs = world.time.nowMs + activationMs;
  while (!nemesis.copies.isDivided && cluster.present.every(isWaiting) && world.runUntil(world.time.nowMs + pollMs))
    if (world.time.nowMs >= deadlineMs)
      return world.ledger.violate('progress', `all members have had a new version for ${activationMs} ms, but it is not active`);
}
