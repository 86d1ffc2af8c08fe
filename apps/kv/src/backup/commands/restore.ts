import { orThrow, readRestoreFlags, seedDirectory } from '@quorate/server';
import type { MemberFlags } from '@quorate/server';
import { kvService } from '../../kv-service.ts';
import { kvStateMachine } from '../../store/kv-state-machine.ts';
import { withBackup } from '../backup-file.ts';
import { renewed } from '../content.ts';
import { readContent } from '../read-content.ts';
import { contentVersion, writeContent } from '../write-content.ts';
import { restoreFlags } from './command-flags.ts';

export async function restore(path: string, argv: readonly string[], say: (line: string) => void): Promise<void> {
  const flags = checkRestore(argv);
  const bump = Number(flags.extra.get('bump-revision'));
  await withBackup(path, async (backup) => {
    const content = renewed(readContent(backup.state()), bump);
    const seed = {
      machine: { service: kvService().name, name: kvStateMachine().name },
      version: contentVersion,
      state: writeContent(content, content.revision),
      fingerprint: `${backup.sha256}+${bump}`,
    };
    const { name, clusterId, protocol } = orThrow(await seedDirectory(flags, seed, say));
    say(`Restored revision ${content.revision - bump} into ${flags.dataDir}: ${name} of cluster ${clusterId} (${protocol}).`);
    say(`The store goes on at revision ${content.revision}. Start the members once all are restored with this cluster id.`);
  });
}

/** The flags of a restore. Throws where they are wrong, or where the directory is taken. */
export function checkRestore(argv: readonly string[]): MemberFlags {
  return readRestoreFlags(kvService(), argv, restoreFlags);
}
