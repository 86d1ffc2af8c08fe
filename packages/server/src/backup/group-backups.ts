import type { Writable } from 'node:stream';
import type { CreateGroupOptions, GroupBackupOptions } from '@quorate/groups';
import { openGroupBackup, prepareGroupRestore } from '@quorate/groups/internal';
import type { NodeContext } from '@quorate/groups/assembly';
import { backupEncoder, snapshotChunks } from './backup-format.ts';
import type { BackupInfo } from './backup-format.ts';
import type { BackupStream } from './backup-stream.ts';
import { load, saveTo, verified } from './embedded-backups.ts';
import type { VerifiedBackup } from './embedded-backups.ts';

/** Implements `GroupNode.backupGroup`. */
export function backupGroup(
  context: NodeContext,
  name: string,
  target: string | Writable,
  options?: GroupBackupOptions,
): Promise<BackupInfo> {
  return saveTo(target, async (): Promise<BackupStream> => {
    const backup = await openGroupBackup(context, name, options);
    const info = { service: '', ...backup.info };
    return {
      info,
      close: () => backup.close(),
      async *[Symbol.asyncIterator]() {
        const encoder = backupEncoder(info);
        yield encoder.head;
        for await (const chunk of backup) yield encoder.add(chunk);
        yield* encoder.end();
      },
    };
  });
}

/** Implements `GroupNode.restoreGroup`. */
export async function restoreGroup(
  context: NodeContext,
  name: string,
  path: string,
  options: CreateGroupOptions,
): Promise<VerifiedBackup> {
  const restore = prepareGroupRestore(context, name, options);
  const reader = {
    sources: 'backupGroup()',
    mismatch: (own: string) => `machines.${options.machine} is ${own}. Correct the option "machine".`,
  };
  const ownName = restore.machine.name;
  return load(
    path,
    restore.machine,
    async (backup) => {
      // The new group has this program's name, so an older backup needs the known fields, which only its own name tells.
      const state = backup.machine.name === ownName ? backup.state() : snapshotChunks(backup.machine.snapshot());
      await restore.run({ info: backup.info, state, commandIds: backup.commandIds?.() });
      return verified(backup);
    },
    reader,
  );
}
