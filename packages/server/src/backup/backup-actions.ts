import { existsSync, mkdtempSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { at } from '@quorate/interface';
import type { StateMachine } from '@quorate/interface';
import { removeTemporary } from '@quorate/storage-file';
import type { FlagDefinition } from '../cli/flag-table.ts';
import type { FlagValues } from '../cli/flag-values.ts';
import { createMetrics, clusterIdOf, genesisOf, memberId } from '@quorate/member/internal';
import { createLogger } from '../observability/logger.ts';
import type { MemberFlags } from '../flags/member-flags.ts';
import { CommandError, orThrow, throwProblems } from '../offline/command-error.ts';
import { readCommandFlags, readRestoreMember } from '../offline/command-flags.ts';
import { examineDirectory } from '../offline/examine-directory.ts';
import type { ExaminedDirectory } from '../offline/examine-directory.ts';
import { firstStartFlags, firstStartMember } from '../flags/first-start-flags.ts';
import { markOwnStorage } from '../parts/own-parts.ts';
import { deferSignals, onInterruption } from '../offline/interruption.ts';
import { withNewFile } from '../offline/new-file.ts';
import { seedDirectory } from '../offline/seed-directory.ts';
import type { FlagSources } from '../cli/parse-flags.ts';
import type { ServiceDefinition, ServiceParts } from '../service/service-definition.ts';
import type { BackupFacts, LoadedBackup } from './backup-definition.ts';
import { checkBackup, withBackup } from './backup-file.ts';
import type { BackupReader } from './backup-file.ts';
import { saveDirectory } from './save-directory.ts';
import { seedOf } from './seed-of.ts';

/** One invocation of a backup subcommand. `flags` is the table of that subcommand's own flags. */
interface Call extends FlagSources {
  readonly service: ServiceDefinition;
  readonly parts: ServiceParts;
  readonly path: string;
  readonly flags: readonly FlagDefinition[];
  readonly print: (line: string) => void;
}

/** Runs `backup`: downloads a backup from a running member, or builds one from the directory of a stopped member. */
export async function backup({ service, parts, path, argv, flags, print }: Call): Promise<void> {
  const values = readCommandFlags(flags, argv);
  const directory = String(values.get('data-dir'));
  const { download, format } = service.backup ?? {};
  if (directory !== '' && download?.flags.some(({ name }) => argv.some((word) => word.split('=')[0] === `--${name}`)) === true)
    throw new CommandError(
      'E_FLAG_CONFLICT',
      '--data-dir backs up a stopped member and cannot be combined with the flags for a running one. Use one or the other.',
      64,
    );
  const chunks = async (): Promise<AsyncIterable<Uint8Array>> => {
    if (values.get('parts') !== '') print('ignored: --parts, because a running member reads its own data');
    if (download !== undefined) return download.open(values);
    throw new CommandError('E_FLAG_MISSING', '--data-dir is missing. Set it to the data directory of a stopped member.', 64);
  };
  const { info } = await withNewFile(path, async (save, partial) => {
    if (directory === '') await save(await chunks());
    else {
      const member = { service, parts: await partsFor(service, parts, values), directory };
      await withReaders(service, flagsAt(service, directory), ({ machine }, { machine: spare }) =>
        saveDirectory({ ...member, machine, spare }, save),
      );
    }
    return checkBackup(partial, format, 'the received backup');
  });
  print(`Saved a backup of cluster ${info.clusterId} in ${path} (${statSync(path).size} bytes).`);
}

/** Runs `restore`: creates the data directory of one member of a new cluster from a backup file. */
export async function restore({ service, parts: own, path, argv, env, flags: more, print }: Call): Promise<void> {
  const { flags, parts, notes } = await readRestoreMember(service, { argv, env }, more, own);
  for (const note of notes) if (note.startsWith('ignored: ')) print(note);
  for (const part of ['protocol', 'storage'] as const)
    if (parts[part] !== undefined && flags.given?.has(part) === true && (part === 'storage' || parts.coreFollows !== 'flags'))
      print(`ignored: --${part}, because this program has its own ${part}`);
  await withLoaded(service, flags, path, async (loaded) => {
    const plan = service.backup?.restore?.(loaded, flags);
    const seed = { ...seedOf(service.name, loaded), ...plan?.seed };
    // A storage has no call that undoes a restore, and the slow part, checking the backup, is over.
    const release = deferSignals('the restore');
    const { name, clusterId, protocol } = orThrow(await seedDirectory(flags, seed, print, parts).finally(release));
    markOwnStorage(parts, flags.dataDir);
    const where = `${flags.dataDir}: ${name} of cluster ${clusterId} (${protocol})`;
    const usual = [`Restored ${path} into ${where}.`, 'Start the members once all are restored with this cluster id.'];
    for (const line of plan?.messages?.(where) ?? usual) print(line);
    if (flags.peerTls === undefined && (flags.httpsPeerUrls ?? []).length > 0)
      print('The peer URLs use https: start the member with --peer-cert-file, --peer-key-file and --peer-trusted-ca-file.');
  });
}

/** Runs `inspect`: prints the facts about a backup file or a data directory. */
export async function inspect({ service, parts, path, argv, flags, print }: Call): Promise<void> {
  const values = readCommandFlags(flags, argv);
  const asJson = values.get('json') === true;
  const facts = await factsOf(service, await partsFor(service, parts, values), path);
  const lines = Object.entries(facts).map(
    ([name, value]) => `${labelOf(name).padEnd(19)} ${[value].flat().join(', ') || 'none'}`,
  );
  print(asJson ? JSON.stringify(facts) : lines.join('\n'));
}

/** Runs `verify`: loads a backup file or a data directory, and prints a summary if it is intact. */
export async function verify({ service, parts, path, argv, flags, print }: Call): Promise<void> {
  const facts = await factsOf(service, await partsFor(service, parts, readCommandFlags(flags, argv)), path);
  const summary = (service.backup?.summaryFacts ?? ['clusterId']).map((name) => `${labelOf(name)}: ${String(facts[name])}`);
  print(`${path} is a sound ${String(facts['kind'])} (${summary.join(', ')}).`);
  for (const repair of [facts['repairsAtStart'] ?? []].flat()) print(`The next start will report: ${repair}`);
}

/** Adds the module of `--parts` to the program's own parts. */
async function partsFor({ defaults }: ServiceDefinition, own: ServiceParts, values: FlagValues['values']): Promise<ServiceParts> {
  const file = String(values.get('parts'));
  if (file === '') return own;
  const { parts, problems } = await firstStartMember({ defaults }, { argv: [`--parts=${file}`], env: {} }, own);
  throwProblems(problems);
  return parts;
}

function labelOf(name: string): string {
  return name.replaceAll(/[A-Z]/gu, ' $&').toLowerCase();
}

async function factsOf(service: ServiceDefinition, parts: ServiceParts, path: string): Promise<BackupFacts> {
  const describe = (machine: StateMachine): BackupFacts | undefined => service.backup?.describe?.(machine);
  // An own storage may use --data-dir only as a name, and keep its data elsewhere.
  if ((parts.storage !== undefined && !existsSync(path)) || statSync(path).isDirectory()) {
    const { machine } = readerOf(service, flagsAt(service, path));
    const look = (found: ExaminedDirectory): BackupFacts => ({ ...memberFacts(found), ...describe(machine) });
    return orThrow(await examineDirectory(path, { service: service.name, stateMachine: machine, parts }, look));
  }
  return withLoaded(service, flagsAt(service), path, ({ kind = 'backup', info, sha256, machine }) => ({
    kind,
    clusterId: info.clusterId,
    madeAt: info.wallMs === 0 ? 'unknown' : new Date(info.wallMs).toISOString(),
    digest: sha256,
    // The count tells which of several backups of a cluster is the most advanced. The store's backups have a revision instead.
    ...(info.ordinal > 0 && { commands: info.ordinal }),
    ...(describe(machine) ?? { stateMachine: info.stateMachine, versionInForce: info.versionInForce, commands: info.ordinal }),
  }));
}

function memberFacts({ clusterId, member, name, protocol, status, repairs }: ExaminedDirectory): BackupFacts {
  const { config, snapshot, applied, core, machine } = status;
  return {
    kind: 'data directory',
    clusterId,
    memberId: member.toString(16),
    name,
    protocol,
    // A directory from an older version may not record its members, because that version read them from the flags at every start.
    ...(config.voters.length > 0 && { members: config.members.map((one) => `${one.name}=${one.peerUrls.join('|')}`).sort() }),
    versionInForce: machine.versionInForce,
    snapshotIndex: snapshot.index,
    committedIndex: applied,
    lastIndex: core?.last ?? applied,
    repairsAtStart: repairs,
  };
}

/** Returns the default flags, except for the data directory, from which a state machine may derive the path of its engine. */
function flagsAt(service: ServiceDefinition, dataDir?: string): MemberFlags {
  const { flags } = firstStartFlags(service, { argv: [], env: {} });
  return { ...flags, dataDir: dataDir ?? flags.dataDir };
}

function withLoaded<T>(
  service: ServiceDefinition,
  flags: MemberFlags,
  path: string,
  use: (backup: LoadedBackup) => T | Promise<T>,
): Promise<T> {
  return withReaders(service, flags, (_own, spare) => withBackup(path, spare, use));
}

/** `spare` may be given any state. It is `own`, unless that has an engine: then it has a temporary data directory. */
async function withReaders<T>(
  service: ServiceDefinition,
  flags: MemberFlags,
  use: (own: BackupReader<StateMachine>, spare: BackupReader<StateMachine>) => Promise<T>,
): Promise<T> {
  const own = readerOf(service, flags);
  if (own.machine.durable === undefined) return use(own, own);
  const dataDir = mkdtempSync(join(tmpdir(), 'quorate-scratch-'));
  const cancel = onInterruption(() => void removeTemporary(dataDir));
  try {
    return await use(own, readerOf(service, { ...flags, dataDir }));
  } finally {
    cancel();
    await removeTemporary(dataDir);
  }
}

function readerOf(service: ServiceDefinition, flags: MemberFlags): BackupReader<StateMachine> {
  const own = service.backup;
  return {
    service: service.name,
    machine: own?.createStateMachine?.(flags) ?? offlineMachine(service, flags),
    sources: own?.sources ?? `"${service.name} backup"`,
    ...(own?.format && { format: own.format }),
    readOtherFormat: async (...file) => own?.readOtherFormat?.(...file),
  };
}

/** Creates the service's state machine as the first start with these flags would. */
function offlineMachine(service: ServiceDefinition, flags: MemberFlags): StateMachine {
  const { name, initialClusterToken: token, initialCluster: cluster } = flags;
  return service.createStateMachine({
    self: { id: memberId(token, cluster.find((member) => member.name === name) ?? at(cluster, 0)), name },
    clusterId: clusterIdOf(token, cluster),
    genesis: genesisOf(token, cluster),
    flags,
    logger: createLogger({ format: 'text', write: (text) => void process.stderr.write(text), wallMs: () => Date.now() }),
    metrics: createMetrics(),
  });
}
