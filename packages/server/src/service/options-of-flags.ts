import { memberDefaults } from '@quorate/member/internal';
import type { StartOptions } from '@quorate/member/internal';
import type { MemberFlags } from '../flags/member-flags.ts';

/** Translates a service's flags into the options of `openMember`, apart from the parts. It decides nothing, so that both start alike. */
export function optionsOfFlags(flags: MemberFlags): Omit<StartOptions<never>, 'core' | 'transport' | 'storage' | 'host'> {
  const { name, snapshotCount, insecure, selfRepair } = flags;
  const { forceNewCluster, standbys, healAfterMs, scrubIntervalMs, preferredLeaders, keepSlowLeader } = flags;
  const optional = { forceNewCluster, standbys, healAfterMs, scrubIntervalMs, preferredLeaders, keepSlowLeader };
  return {
    ...memberDefaults,
    ...Object.fromEntries(Object.entries(optional).filter(([, value]) => value !== undefined)),
    name,
    token: flags.initialClusterToken,
    existing: flags.initialClusterState === 'existing',
    snapshotCount,
    insecure,
    ...(selfRepair && { selfRepair: selfRepair.wiped ? selfRepair : true }),
  };
}
