import type { Observer, SimMember, SimulationContext } from '@quorate/simulator';
import type { MutationMark } from '../../../coverage.ts';
import { releaseAt } from '../bank-plan.ts';
import { lastLine } from '../bank.ts';

const activationMs = 30_000;
/** The longest pause after a failed trial. */
const retryMs = 300_000;
/** The bank's upgrade adds one field, which counts for no more than this. */
const upgradeBytes = 256;
const pollMs = 100;

/** Counts the moments at which two releases meet in the log. */
export function deployObserver({ cluster, plan }: SimulationContext, count: (mark: MutationMark) => void): Observer {
  let last: { readonly index: number; readonly version: number; readonly isPatch: boolean } | undefined;
  return {
    event(_, event) {
      if (event.type === 'log' && event.text.includes('upgrade does not fit')) count('upgrade refused for memory');
    },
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

/** Checks at the end of a run that the version which all members have becomes active, unless the run has lost a member, or the state is too full. */
export function checkActivation({ cluster, nemesis, world }: SimulationContext): void {
  const isWaiting = ({ id, record, replica, parts }: SimMember): boolean => {
    if (replica === undefined || record.damaged || record.wiped || record.isCopy || nemesis.supervisor.retired.has(id))
      return false;
    return replica.status().machine.versionInForce < (parts?.stateMachine.version ?? 1);
  };
  const sinceMs = world.time.nowMs;
  let maxMs = activationMs;
  while (!nemesis.copies.isDivided && cluster.present.every(isWaiting) && world.runUntil(world.time.nowMs + pollMs)) {
    const refusers = cluster.present
      .flatMap(({ replica }) => replica?.status() ?? [])
      .filter(({ failedUpgrade }) => failedUpgrade);
    if (refusers.some(({ memory }) => memory !== undefined && memory.usedBytes + upgradeBytes > memory.limitBytes)) return;
    if (refusers.length > 0) maxMs = activationMs + retryMs;
    if (world.time.nowMs - sinceMs >= maxMs)
      return world.ledger.violate('progress', `all members have had a new version for ${maxMs} ms, but it is not active`);
  }
}
