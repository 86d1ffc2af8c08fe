import { scaledWaitMs } from '@quorate/runtime/internal';
import { identityOfSettings } from '../bootstrap/member-identity.ts';
import type { IdentityRequest } from '../bootstrap/member-identity.ts';
import type { StartOptions } from '../bootstrap/member-start.ts';
import type { Program } from '../bootstrap/program.ts';
import { dialerOf } from '../options/join-options.ts';
import { usage } from '../options/member-addresses.ts';
import type { SelfRepairOptions } from './repair-options.ts';
import type { RepairSetup } from './self-repair.ts';

/** If a majority has restarted at once, no quorum will ever answer. So a member in memory waits only as long as a new one. */
const rejoinMs = 30_000;

/** Returns how a member repairs itself, or undefined if it does not. Throws `E_USAGE` if it has no transport with which to ask. */
export function repairPlanOf<M>(
  options: StartOptions<M>,
  program: Program,
  request: IdentityRequest,
): Pick<RepairSetup, 'options' | 'dial' | 'check' | 'isCanceled'> | undefined {
  const { joinTransport, existing } = options;
  const selfRepair = rejoinOptionsOf(options, program, request) ?? options.selfRepair ?? false;
  if (selfRepair === false) return undefined;
  const asksTwice = selfRepair !== true && selfRepair.wiped === true && request.joinTransport !== undefined;
  if (asksTwice && typeof joinTransport === 'object' && typeof existing !== 'object')
    throw usage('with selfRepair.wiped, a member that joins needs two transports: pass a function as the option "joinTransport"');
  const dial = dialerOf(joinTransport, program, 'to ask for a repair', 'joinTransport');
  return { options: selfRepair, dial, check: program.checkRepair, isCanceled: program.isStopping };
}

/**
 * Returns the self-repair with which a member on a volatile storage rejoins after each restart, or undefined if it cannot. An empty storage
 * is normal there, and no sign of a wrong mount or a bad disk, so neither the opt-in nor the daily limit applies.
 */
function rejoinOptionsOf<M>(
  { storage, core, selfRepair, joinTransport }: StartOptions<M>,
  program: Program,
  request: IdentityRequest,
): SelfRepairOptions | undefined {
  const canAsk = typeof (joinTransport ?? program.joinTransport) === 'function';
  if (storage.isVolatile !== true || selfRepair === false || !core.abilities.reconfigure || !canAsk) return undefined;
  // A repair clears the engine, whose data has outlived the storage.
  if (program.machineFor(identityOfSettings(request)).durable !== undefined) return undefined;
  const { wiped = true, minIntervalMs = 0, timeoutMs } = typeof selfRepair === 'object' ? selfRepair : {};
  return { wiped, minIntervalMs, timeoutMs: timeoutMs ?? scaledWaitMs(rejoinMs, request.electionTimeoutMs) };
}
