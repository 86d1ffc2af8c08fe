import { failure, isFailure } from '@quorate/interface';
import type { Config, CoreKind, Failure, StateMachine } from '@quorate/interface';
import { adviceFor, withAdvice } from '@quorate/runtime/internal';
import type { Advice } from '@quorate/runtime/internal';
import type { ReplicaOptions } from '@quorate/replica';
import { forceAfterCheck } from '@quorate/replica/internal';
import type { ForceCheck } from '@quorate/replica/internal';
import { newDiskId, randomHex } from './member-ids.ts';
import type { MemberIdentity, IdentityRequest } from './member-identity.ts';
import { readStored, setMark, unsupported, withOpenStorage } from './stored-member.ts';
import { findDamage } from '../repair/find-damage.ts';

const warning =
  'forcing a new cluster with only this member. Writes that only the others held are lost, and writes that were never acknowledged may ' +
  'appear. Stop the old members first: a majority of them would go on serving clients.';

/** The parts of the member that will start after the new cluster is forced. */
export interface ForcedProgram {
  readonly core: Pick<CoreKind<never>, 'protocol' | 'formatVersion'> & Partial<Pick<CoreKind<never>, 'abilities'>>;
  /** The other protocols that the member can load. Default: none. */
  readonly protocols?: ReplicaOptions<never>['protocols'];
  readonly service: string;
  readonly stateMachine: StateMachine;
  /** All URLs at which the member will listen. */
  readonly listen: readonly string[];
}

/**
 * Turns the member in a storage into the only member of a new cluster, keeping every entry in its log. This cannot be undone, so
 * call it after every other check that can refuse the start.
 */
export async function forceNewCluster(
  identity: MemberIdentity,
  { storage, report, host, checks, audience }: IdentityRequest,
  program: ForcedProgram,
): Promise<MemberIdentity | Failure> {
  const advice = adviceFor(audience);
  const stored = unsupported('forceNewCluster', storage, 'rememberCluster') ?? (await readStored(storage));
  if (isFailure(stored)) return stored;
  if (stored.owner === undefined)
    return failure('E_CLUSTER_STATE', `${advice.forceNeedsData}, but this one holds no entries. ${advice.correctDirectory}.`, 78);
  // A supervisor may restart the member with the same flags after the new cluster has grown. That must not force yet another
  // cluster.
  if (stored.marks.includes('forced')) {
    report(`${advice.forceIsIgnored}, because the last start had it too. To force another new cluster, start once without it.`);
    return identity;
  }
  const { core, service, stateMachine, listen } = program;
  for (const url of listen) {
    const problem = await checks?.tryToListen?.(url);
    if (problem !== undefined) return problem;
  }
  const wallMs = host.wallMs();
  const command = stateMachine.recoveryCommand?.({ cause: 'force', wallMs });
  const clusterId = randomHex(host, 8);
  const expected = {
    clusterId: identity.clusterId,
    member: identity.self,
    name: identity.name,
    protocol: core.protocol,
    formatVersion: core.formatVersion,
    newDiskId: newDiskId(host),
    machine: { service, name: stateMachine.name },
  };
  const damage = await findDamage(storage, expected, stateMachine);
  // The usual advice needs a running cluster.
  const instead = 'Force the new cluster from another member’s data directory, or restore a backup.';
  if (damage !== undefined) return damage.exit === 65 && damage.fact !== undefined ? withAdvice(damage, instead) : damage;
  const options = { ...identity, clusterId, wallMs, audience, recovery: command && { ...command, wallMs } };
  const check = protocolCheck(program, { protocol: stored.owner.protocol, config: identity.genesis }, advice);
  const result = await withOpenStorage(storage, expected, async () => {
    const problem = await new Promise<Failure | undefined>((resolve) => forceAfterCheck(storage, options, check, resolve));
    return problem ?? setMark(storage, 'forced', true);
  });
  if (isFailure(result)) return result;
  report(`${warning} ${advice.forceOnlyOnce}`);
  return { ...identity, clusterId };
}

/** A core that cannot change its members would ignore the forced configuration, and wait for the lost voters forever. */
function protocolCheck(
  { core, protocols }: ForcedProgram,
  first: { protocol: string; config: Config },
  advice: Advice,
): ForceCheck {
  return (era, done) => {
    const { protocol, config } = era ?? first;
    const text = `${protocol} cannot change its members, so no new cluster can be forced. The data was not changed. Back up this directory, and restore the backup.`;
    const check = ({ abilities }: ForcedProgram['core']): void =>
      done(abilities?.reconfigure === false && config.voters.length > 1 ? failure('E_CLUSTER_STATE', text, 78) : undefined);
    if (protocol === core.protocol) return check(core);
    if (protocols?.names.includes(protocol) !== true)
      return done(failure('E_PROTOCOL', `this data needs the protocol ${protocol}: ${advice.listProtocol}.`, 78));
    return protocols.load(protocol, (found) => (isFailure(found) ? done(found) : check(found.core)));
  };
}
