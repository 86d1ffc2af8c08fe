import { createHash } from 'node:crypto';
import type { Seed } from '../offline/seed-directory.ts';
import type { LoadedBackup } from './backup-definition.ts';

/**
 * Turns a backup into the initial state of a new cluster. Command ids, ordinals and cluster time continue from the backup, because the
 * state may refer to them.
 */
export function seedOf(service: string, { machine, info, sha256, state, commandIds, recovered }: LoadedBackup): Seed {
  const { version, versionInForce, ordinal, clusterMs, wallMs } = info;
  const recovery = recovered === true ? undefined : machine.recoveryCommand?.({ cause: 'restore', wallMs });
  const change = recovery && `+${recovery.version}+${createHash('sha256').update(recovery.command).digest('hex')}`;
  return {
    machine: { service, name: machine.name },
    version,
    versionInForce,
    programVersion: machine.version,
    state: state(),
    ordinal,
    clusterMs,
    commandIds: commandIds?.(),
    tokenOffset: info.tokenOffset,
    recovery: recovery && { ...recovery, wallMs },
    fingerprint: `${sha256}${change ?? ''}`,
  };
}
