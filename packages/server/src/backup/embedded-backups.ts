import type { Writable } from 'node:stream';
import { argumentError, checkOptionNames } from '@quorate/interface';
import type { Host, StateMachine } from '@quorate/interface';
import { checkCallOptions } from '@quorate/runtime/internal';
import type { Replica } from '@quorate/replica';
import { loadStorage } from '../bootstrap/load-parts.ts';
import { clusterOf, coreOf, partOrThrow, partsMemberOf } from '../embed/member-parts.ts';
import { markStorage, storageOf } from '../embed/member-storage.ts';
import { resolveServerOptions, serverOptionNames } from '../embed/member-options.ts';
import type { MemberOptions, StateMemberOptions, WithParts } from '../embed/member-options.ts';
import { nodeHost } from '@quorate/host/node';
import { fileError } from '../offline/command-error.ts';
import { withNewFile } from '../offline/new-file.ts';
import { directoryRefusal, seedMember } from '../offline/seed-directory.ts';
import { plainMachine, resolveDefinition, usage, runningMachines } from '@quorate/member/internal';
import type { PlainMachine } from '@quorate/member/internal';
import type { StateDefinition } from '@quorate/member';
import { checkBackup, withBackup, withSnapshot } from './backup-file.ts';
import type { BackupReader } from './backup-file.ts';
import { spacesMachine } from './backup-format.ts';
import type { BackupInfo } from './backup-format.ts';
import { seedOf } from './seed-of.ts';
import { openBackup, sendBackup } from './backup-stream.ts';
import type { BackupOptions, BackupStream } from './backup-stream.ts';
import type { LoadedBackup } from './backup-definition.ts';
import type { BackupSpace } from './space-summary.ts';

/** A backup file that has passed its checks. */
export interface VerifiedBackup extends BackupInfo {
  /** The checksum that ends the file, in hexadecimal. */
  readonly sha256: string;
  /** Present for a backup of spaces. */
  readonly spaces?: readonly BackupSpace[];
}

/** The result of {@link restoreBackup}. */
export interface RestoredMember {
  /** The id of the new cluster. Members that were restored with different ids refuse each other. */
  readonly clusterId: string;
  readonly backup: VerifiedBackup;
}

/** Implements `Member.backup`: writes a backup to a new file or to a stream. */
export function saveBackup(
  replica: Replica,
  host: Host,
  target: string | Writable,
  options: BackupOptions | undefined,
  defaultMs: number,
): Promise<BackupInfo> {
  return saveTo(target, () => {
    checkCallOptions(options, 0);
    return openBackup(replica, { ...options, timeoutMs: options?.timeoutMs ?? defaultMs }, host.monotonicMs());
  });
}

/** Writes a backup to a new file or to a stream. It is opened only once the target has been checked. */
export async function saveTo(target: string | Writable, open: () => Promise<BackupStream>): Promise<BackupInfo> {
  if (typeof target === 'object' && typeof (target as Partial<Writable> | null)?.write === 'function') {
    const backup = await open();
    await sendBackup(backup, target);
    return backup.info;
  }
  return onFile(target, (path) =>
    withNewFile(path, async (save) => {
      const backup = await open();
      await save(backup).finally(() => backup.close());
      return backup.info;
    }),
  );
}

/**
 * Verifies the checksum of a backup file. Given `state` or a new `stateMachine`, it also checks that this program can restore the
 * backup. Of a backup of spaces it checks every slice, and lists the spaces. Rejects with an error whose `code` is `E_BACKUP_FILE`, `E_BACKUP_DAMAGED`, `E_BACKUP_FOREIGN` or `E_VERSION`.
 */
export async function verifyBackup<State extends object, Command, Reply>(
  path: string,
  program?: { readonly state: StateDefinition<State, Command, Reply> } | { readonly stateMachine: StateMachine },
): Promise<VerifiedBackup> {
  if (program === undefined) return onFile(path, verifyAlone);
  const given = definitionIn(program, 'verifyBackup');
  return load(path, given.state === undefined ? given.stateMachine : plainMachine(given.state), verified);
}

/** A program may pass the complete options of its member, so their names are known too. */
function definitionIn(program: object, of: string): ReturnType<typeof resolveDefinition> {
  return resolveDefinition(checkOptionNames(of, program, serverOptionNames), of);
}

async function verifyAlone(path: string): Promise<VerifiedBackup> {
  const backup = verified(await checkBackup(path));
  if (backup.stateMachine !== spacesMachine.name) return backup;
  // Loaded on demand, so that a program with plain members starts no slower for it.
  const { withSpaceBackup } = await import('./read-space-backup.ts');
  const { summarize } = await import('./space-summary.ts');
  return withSpaceBackup(path, backup.service, summarize);
}

/**
 * Checks a backup file as {@link verifyBackup} does, and also returns its state. The state is not upgraded: it has the shape of
 * the backup's `version`.
 */
export async function inspectBackup<State extends object, Command, Reply>(
  path: string,
  program: { readonly state: StateDefinition<State, Command, Reply> },
): Promise<VerifiedBackup & { readonly state: State }>;
/** Checks a backup file as {@link verifyBackup} does, and loads it into a new state machine in memory, which you can query afterwards. */
export async function inspectBackup(path: string, program: { readonly stateMachine: StateMachine }): Promise<VerifiedBackup>;
export async function inspectBackup(path: string, program: object): Promise<VerifiedBackup & { readonly state?: object }> {
  const given = definitionIn(program, 'inspectBackup');
  if (given.stateMachine?.durable !== undefined)
    throw usage(
      'a state on disk cannot be queried without a member. Call verifyBackup, or restore the backup into a temporary directory',
    );
  if (given.state === undefined) return load(path, given.stateMachine, verified);
  return load(path, plainMachine(given.state), (backup) => ({ ...verified(backup), state: backup.machine.state() }));
}

/**
 * Creates one member of a new cluster from a backup, in an empty `directory` or `storage`. Pass the options with which
 * `openMember` will open it; names, addresses and protocol may differ from those of the old cluster. Restore every member from
 * the same file. Rejects with the errors of {@link verifyBackup}, and with `E_DATA_DIR` if the target is not empty.
 *
 * @example
 * ```ts
 * await restoreBackup('monday.backup', options);
 * const member = await openMember(options);
 * ```
 */
export function restoreBackup<State extends object, Command, Reply, M = never>(
  path: string,
  given: WithParts<StateMemberOptions<State, Command, Reply, M>> | WithParts<MemberOptions<M>>,
): Promise<RestoredMember> {
  return createMember(given, (machine, seed) => load(path, machine, seed));
}

/**
 * Creates the first member of a new cluster from existing data, such as a database. The file is only read, and must be in the format that
 * `stateMachine.restore` takes. Pass the options with which `openMember` will open the member; others can then join. Rejects with
 * `E_BACKUP_FOREIGN` if `restore` throws, `E_BACKUP_FILE` if the file cannot be read, and `E_DATA_DIR` if the target is not empty.
 *
 * @example
 * ```ts
 * await importState('orders.db', options);
 * const member = await openMember(options);
 * ```
 */
export async function importState<M = never>(
  path: string,
  given: WithParts<MemberOptions<M>>,
): Promise<Pick<RestoredMember, 'clusterId'>> {
  if (resolveDefinition(given, 'importState').state !== undefined)
    throw usage('importState needs the option "stateMachine". A plain state starts from its "initial" value');
  const { clusterId } = await createMember(given, (machine, seed) => onFile(path, () => withSnapshot(path, idle(machine), seed)));
  return { clusterId };
}

async function createMember(
  given: object,
  read: (machine: StateMachine, seed: (backup: LoadedBackup) => Promise<RestoredMember>) => Promise<RestoredMember>,
): Promise<RestoredMember> {
  const options = resolveServerOptions(given);
  const { name, token, existing = false, forceNewCluster = false } = options;
  const stateMachine = options.state === undefined ? options.stateMachine : plainMachine(options.state);
  if (existing !== false || forceNewCluster)
    throw usage('a restore creates a new cluster: leave out the options "existing" and "forceNewCluster"');
  if (options.storage === 'memory')
    throw usage('the storage memory is empty at every start. Pass the same memoryStorage() here and to openMember');
  const { cluster } = clusterOf(options);
  const member = partsMemberOf(options);
  const core = await coreOf(options, member);
  if (typeof options.storage !== 'object') partOrThrow(directoryRefusal(member.directory, 'directory'));
  return read(stateMachine, async (backup) => {
    // A function may create files, which must not remain if the backup is refused.
    const storage = await storageOf(options, options.host ?? nodeHost(), loadStorage);
    const { clusterId } = partOrThrow(await seedMember({ storage, core, name, token, cluster }, seedOf('', backup)));
    markStorage(options);
    return { clusterId, backup: verified(backup) };
  });
}

/** Verifies a backup file, loads it into a new state machine, and calls `use` while the file is open. */
export function load<Machine extends StateMachine, T>(
  path: string,
  machine: Machine,
  use: (backup: LoadedBackup<Machine>) => T | Promise<T>,
  texts: Pick<BackupReader<Machine>, 'sources' | 'mismatch'> = { sources: "a member's backup()" },
): Promise<T> {
  const { adoptName: onName } = idle(machine) as Partial<PlainMachine<object>>;
  return onFile(path, () => withBackup(path, { service: '', machine, onName, ...texts }, use));
}

function idle(machine: StateMachine): StateMachine {
  if (!runningMachines().has(machine)) return machine;
  throw usage('the given stateMachine belongs to a running member, whose state the backup would replace. Pass a new instance');
}

export function verified({ info, sha256 }: Pick<LoadedBackup, 'info' | 'sha256'>): VerifiedBackup {
  return { ...info, sha256 };
}

export async function onFile<T>(path: unknown, use: (path: string) => Promise<T>): Promise<T> {
  if (typeof path !== 'string' || path === '') throw argumentError('the path of a backup must be a non-empty string.');
  try {
    return await use(path);
  } catch (error) {
    throw fileError(error) ?? error;
  }
}
