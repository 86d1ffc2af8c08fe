import type { Failure, StateMachine, Transport } from '@quorate/interface';
import { clusterIdOf, genesisOf, memberId } from '@quorate/member/assembly';
import type { IdentityRequest, MemberIdentity } from '@quorate/member/assembly';
import { SelfRepair } from '@quorate/member/internal';
import type { RepairCheck } from '@quorate/replica/internal';
import type { ProtocolParts } from '../bootstrap/load-parts.ts';
import type { MemberFlags } from '../flags/member-flags.ts';
import { must } from './start-failures.ts';

interface RepairParts extends Pick<ProtocolParts, 'core'> {
  readonly service: string;
  readonly createStateMachine: (identity: MemberIdentity) => StateMachine;
  readonly dial: () => Promise<Transport | Failure>;
  readonly check: RepairCheck | undefined;
  readonly isCanceled: () => boolean;
}

/**
 * Carries out a repair that is due, and returns the self-repair for the start that follows; undefined without `--self-repair`. Unlike an
 * embedded member, a service does not examine its data first, because it can start again after the failure.
 */
export async function prepareRepair(
  { selfRepair, forceNewCluster = false }: MemberFlags,
  request: IdentityRequest,
  { createStateMachine, ...parts }: RepairParts,
): Promise<SelfRepair | undefined> {
  if (selfRepair === undefined) return undefined;
  const { name, peerUrls, token, cluster } = request;
  const repair = new SelfRepair(request, {
    ...parts,
    options: selfRepair,
    // Only a repair needs the name, the version and the engine, which do not depend on the identity.
    get stateMachine() {
      const ids = { self: memberId(token, request), clusterId: clusterIdOf(token, cluster), genesis: genesisOf(token, cluster) };
      return createStateMachine({ name, peerUrls, addresses: new Map(), ...ids });
    },
  });
  must(await repair.prepare({ examines: false, isForced: forceNewCluster }));
  return repair;
}
