import { nodeHost } from '@quorate/host/node';
import { isFailure } from '@quorate/interface';
import type { CoreKind } from '@quorate/interface';
import type { RecordEngine, RecordKinds } from '@quorate/shards';
import { imageOfSalvaged, machinesOf, NodeEngine, SpaceSalvage } from '@quorate/shards/internal';
import type { Salvaged, Spill } from '@quorate/shards/internal';
import { defaultTimers } from '@quorate/runtime/internal';
import type { BackupStream } from '../backup/backup-stream.ts';
import { spaceBackup } from '../backup/space-backup.ts';
import { builtInCore, protocolNames } from '../bootstrap/load-parts.ts';
import { CommandError, orThrow } from '../offline/command-error.ts';
import { spillFile } from './spill-file.ts';

/** What a salvage reads, and with which parts. */
export interface SalvageSource {
  readonly directories: readonly string[];
  readonly records: RecordKinds;
  readonly engine?: RecordEngine | undefined;
  readonly core?: Pick<CoreKind<never>, 'protocol' | 'abilities'> | undefined;
}

/** Salvaged spaces, whose records are in a temporary file. */
export interface OpenSalvage extends Salvaged {
  /** Adds to that file. */
  readonly spill: Spill;
  /** Deletes it. */
  readonly close: () => void;
  /** Returns a backup of the spaces as they are now, for a service. */
  backup(service: string): BackupStream;
}

/**
 * Salvages the spaces in the data directories of stopped nodes, through a temporary file in `folder`. What a recovery would change in the
 * directories stays in memory.
 */
export async function openSalvage(source: SalvageSource, folder: string): Promise<OpenSalvage> {
  const file = spillFile(folder);
  try {
    return { ...(await salvage(source, file.spill)), ...file };
  } catch (error) {
    file.close();
    throw error;
  }
}

async function salvage(
  { directories, records, engine, core }: SalvageSource,
  spill: Spill,
): Promise<Omit<OpenSalvage, 'spill' | 'close'>> {
  const timing = defaultTimers();
  const cores = core === undefined ? await Promise.all(protocolNames.map((name) => builtInCore(name, timing))) : [core];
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
    new SpaceSalvage(machinesOf(records), spill, cores).run(survivors, (failed, result) => resolve([failed, result]));
  });
  if (found === undefined) throw isFailure(error) ? orThrow<never>(error) : error;
  const { protocol, spaces, report } = found;
  if (core !== undefined && core.protocol !== protocol)
    throw new CommandError(
      'E_PROTOCOL',
      `the survivors ran ${protocol}, but "core" is ${core.protocol}. Pass the nodes' core.`,
      78,
    );
  return {
    protocol,
    spaces,
    report: { ...report, warnings: [...repairs, ...report.warnings] },
    backup(service) {
      const images = spaces.map((space) => imageOfSalvaged(space, host));
      return spaceBackup({ images, close: () => undefined }, { service, clusterId: report.clusterId });
    },
  };
}
