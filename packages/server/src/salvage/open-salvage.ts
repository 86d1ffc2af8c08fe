import { nodeHost } from '@quorate/host/node';
import { isFailure } from '@quorate/interface';
import type { RecordEngine, RecordKinds } from '@quorate/shards';
import { imageOfSalvaged, machinesOf, NodeEngine, SpaceSalvage } from '@quorate/shards/internal';
import type { Salvaged } from '@quorate/shards/internal';
import type { BackupStream } from '../backup/backup-stream.ts';
import { spaceBackup } from '../backup/space-backup.ts';
import { orThrow } from '../offline/command-error.ts';

/** Salvaged spaces in memory. */
export interface OpenSalvage extends Salvaged {
  /** Returns a backup of the spaces as they are now, for a service. */
  backup(service: string): BackupStream;
}

/** Salvages the spaces in the data directories of stopped nodes. What a recovery would change there stays in memory. */
export async function openSalvage(
  directories: readonly string[],
  records: RecordKinds,
  engine?: RecordEngine,
): Promise<OpenSalvage> {
  const { fileSharedStorage, overlayDisk } = await import('@quorate/storage-file');
  const host = nodeHost();
  const repairs: string[] = [];
  const survivors = directories.map((directory) => {
    const options = { directory, disk: overlayDisk(), host, reserve: false, report: (text: string) => void repairs.push(text) };
    const storage = fileSharedStorage(options);
    const own = engine && new NodeEngine(engine, storage, { host, isReadOnly: true });
    return {
      path: directory,
      storage: own?.storage ?? storage,
      // The database opens with the journal.
      get store() {
        return own?.store;
      },
    };
  });
  const [error, found] = await new Promise<readonly [unknown, Salvaged | undefined]>((resolve) => {
    new SpaceSalvage(machinesOf(records)).run(survivors, (failed, result) => resolve([failed, result]));
  });
  if (found === undefined) throw isFailure(error) ? orThrow<never>(error) : error;
  const { spaces, report } = found;
  return {
    spaces,
    report: { ...report, warnings: [...repairs, ...report.warnings] },
    backup(service) {
      const images = spaces.map((space) => imageOfSalvaged(space, host));
      return spaceBackup({ images, close: () => undefined }, { service, clusterId: report.clusterId });
    },
  };
}
