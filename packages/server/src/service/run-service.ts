import { resolveOptions } from '@quorate/interface';
import { absolutePath } from '@quorate/storage-file';
import { usage as usageError } from '@quorate/member/internal';
import { backupCommands } from '../backup/backup-commands.ts';
import { flagHelp, memberNotes } from '../cli/flag-help.ts';
import type { FlagDefinition } from '../cli/flag-table.ts';
import { openLog } from '../observability/log-outputs.ts';
import { createLogger } from '../observability/logger.ts';
import type { LoggerOptions } from '../observability/logger.ts';
import { resolveStart } from '../flags/resolve-start.ts';
import { memberFlagTable } from '../flags/member-flag-table.ts';
import { ignoredFlags } from '../flags/ignored-flags.ts';
import { partFlags } from '../flags/part-flags.ts';
import { resolveWithParts } from '../parts/resolve-parts.ts';
import { checkedParts } from './checked-parts.ts';
import { runMember } from './member-process.ts';
import { protocolNames, transportNames } from '../bootstrap/load-parts.ts';
import { gatherFlags, withOrigins } from '../cli/gather-flags.ts';
import type { GivenFlags } from '../cli/parse-flags.ts';
import { runSubcommand, usagesOf } from '../offline/run-command.ts';
import type { OfflineCommand } from '../offline/run-command.ts';
import { versionLine } from '../cli/subcommands.ts';
import type { Problem } from '../cli/problem.ts';
import type { Machines } from '@quorate/groups';
import type { RecordKinds } from '@quorate/shards';
import { nodeFlagTable, refuseMemberFlags } from '../flags/node-flag-table.ts';
import type { NodeServiceDefinition, ServiceDefinition, ServiceParts } from './service-definition.ts';
import { refusedProtocolCommand } from '../cli/protocol-command.ts';

/** The arguments, environment and output streams of a service. Each defaults to that of the process. */
export interface ServiceProcess {
  /** The arguments without the interpreter and the script. */
  readonly argv?: readonly string[];
  readonly env?: Readonly<Record<string, string | undefined>>;
  readonly stdout?: (text: string) => void;
  readonly stderr?: (text: string) => void;
  /** Parts that the member and its subcommands use instead of those that the flags select. Default: none. */
  readonly parts?: ServiceParts;
}

/**
 * Runs one member of a service until a signal or a failure stops it. If the first argument is `backup`, `verify`, `inspect` or
 * `restore`, it runs that subcommand instead. Resolves with the exit code: 0 graceful shutdown, 64 usage, 65 bad data, 70
 * internal error or diverged state, 74 I/O, 78 configuration. Rejects with `E_USAGE` if the definition is invalid.
 *
 * @example
 * ```ts
 * process.exit(await runService(definition));
 * ```
 */
export async function runService(definition: ServiceDefinition, io: ServiceProcess = {}): Promise<number> {
  checkDefinition(definition, 'runService', 'createStateMachine');
  return run(definition, backupCommands(definition, io.env ?? process.env, io.parts), io);
}

/**
 * Works like {@link runService} for a service that runs on a node. It has a member's flags, except for `--preferred-leaders`, `--standbys` and
 * `--listen-native-urls`, and no subcommands for backups.
 */
export async function runNodeService<Records extends RecordKinds, Kinds extends Machines = Machines>(
  definition: NodeServiceDefinition<Records, Kinds>,
  io: Omit<ServiceProcess, 'parts'> = {},
): Promise<number> {
  checkDefinition(definition, 'runNodeService', 'nodeOptions');
  if ((io as ServiceProcess).parts?.storage !== undefined)
    throw usageError('runNodeService cannot use "parts.storage". Remove it, or pass a shared storage to openNode');
  return run(definition, definition.commands ?? {}, io);
}

async function run(
  definition: ServiceDefinition | NodeServiceDefinition,
  commands: Readonly<Record<string, OfflineCommand>>,
  io: ServiceProcess,
): Promise<number> {
  const { argv = process.argv.slice(2), env = process.env } = io;
  checkPartNames(io);
  const isNode = 'nodeOptions' in definition;
  const subcommand = runSubcommand(
    definition,
    { ...(isNode && { 'change-protocol': refusedProtocolCommand }), ...commands },
    argv,
    io,
  );
  if (subcommand !== undefined) return subcommand;
  const stdout = io.stdout ?? ((text): void => void process.stdout.write(text));
  const stderr = io.stderr ?? ((text): void => void process.stderr.write(text));
  const extra = definition.extraFlags ?? [];
  const table = memberFlagTable(definition.defaults, { protocols: protocolNames, transports: transportNames }, partFlags(extra));
  const given = gatherFlags([...table, ...extra], { argv, env }, isNode ? undefined : definition.importer);
  const answer = answerOf(given, withUsages(definition, usagesOf(commands)), [
    ...(isNode ? nodeFlagTable(table) : table),
    ...extra,
  ]);
  if (answer !== undefined) {
    stdout(answer);
    return 0;
  }
  const schema = { ...definition.defaults, table, extra, isNode, parts: io.parts ?? {} };
  const { parts, ...resolved } = await resolveWithParts(given, schema, resolveStart);
  const problems = [...(isNode ? refuseMemberFlags(given) : []), ...resolved.problems];
  definition.checkFlags?.(resolved.flags, problems);
  const refuseAll = (all: readonly Problem[]): number =>
    refuse(
      all.map((problem) => withOrigins(problem, given.values)),
      resolved.flags.logFormat,
      stderr,
    );
  if (problems.length > 0) return refuseAll(problems);
  const log = openLog(resolved.flags, { stdout, stderr });
  if (!('logger' in log)) return refuseAll([log]);
  const ignored = ignoredFlags(given, { flags: resolved.flags, parts, defaults: definition.defaults, isNode });
  for (const note of [...(given.notes ?? []), ...ignored]) log.logger.info(note);
  for (const warning of resolved.warnings) log.logger.warn(warning);
  const { dataDir } = resolved.flags;
  // A repair opens the directory again, perhaps after `process.chdir`.
  const flags = { ...resolved.flags, dataDir: absolutePath(dataDir) };
  try {
    return await runMember(definition, flags, { ...log, dataDir }, checkedParts(parts, flags, log.logger));
  } finally {
    log.close();
  }
}

/**
 * Works like {@link runService}, with additional subcommands, which replace built-in ones of the same name. Resolves with the exit code
 * once all output is flushed.
 */
export function runProgram(
  service: ServiceDefinition,
  commands: Readonly<Record<string, OfflineCommand>>,
  argv: readonly string[],
): Promise<number> {
  return runSubcommand(service, commands, argv) ?? runService({ ...service, otherUsages: usagesOf(commands) }, { argv });
}

/** Refuses a part under a name that `openMember` has, because the member would run on the built-in part instead. */
function checkPartNames(io: ServiceProcess): void {
  const { parts = {} } = io;
  const misplaced = [
    ...['core', 'codec', 'protocol', 'transport', 'storage'].filter((name) => Reflect.get(io, name) !== undefined),
    ...['core', 'codec'].filter((name) => name in parts && parts.protocol === undefined).map((name) => `parts.${name}`),
  ];
  if (misplaced.length > 0)
    throw usageError(
      `unknown option ${misplaced.join(', ')}. Use parts.transport, parts.storage, or parts.protocol, which returns { core, codec }`,
    );
}

// Only the required fields are checked, because a definition may carry additional ones.
function checkDefinition(definition: object | undefined, of: string, factory: 'createStateMachine' | 'nodeOptions'): void {
  const { name, version, description, defaults, [factory]: create, openDoors } = (definition ?? {}) as Record<string, unknown>;
  const text = { type: 'string' } as const;
  const callable = { type: 'function' } as const;
  const isObject = (value: unknown): boolean => typeof value === 'object';
  resolveOptions(
    {
      of,
      defaults: { version: undefined, description: undefined },
      rules: {
        name: text,
        version: text,
        description: text,
        defaults: { words: 'an object', accepts: isObject },
        [factory]: callable,
        openDoors: callable,
      },
    },
    { name, version, description, defaults, [factory]: create, openDoors },
  );
}

type ProgramTexts = Pick<ServiceDefinition, 'name' | 'version' | 'description' | 'otherUsages' | 'importer'>;

/** Adds the usage lines of the built-in subcommands, except those for which the service has its own line. */
function withUsages(definition: ProgramTexts, usages: readonly string[]): ProgramTexts {
  const own = definition.otherUsages ?? [];
  const others = usages.filter((usage) => !own.some((line) => line.split(' ')[0] === usage.split(' ')[0]));
  return { ...definition, otherUsages: [...others, ...own] };
}

function answerOf(given: GivenFlags, definition: ProgramTexts, table: readonly FlagDefinition[]): string | undefined {
  if (given.asked === 'help')
    return flagHelp({ notes: [...(definition.importer?.notes ?? []), ...memberNotes], ...definition }, table);
  return given.asked === 'version' ? versionLine(definition) : undefined;
}

// Prints every problem on its own line, so that the operator can fix them all in one go. Returns the exit code.
function refuse(problems: readonly Problem[], format: LoggerOptions['format'], stderr: (text: string) => void): number {
  for (const problem of problems) {
    // Each line gets its own logger, because a shared one would rate-limit problems with the same code to ten.
    if (format === 'json')
      createLogger({ format, write: stderr, wallMs: () => Date.now() }).error(problemLine(problem), { code: problem.code });
    else stderr(`${problemLine(problem)}\n`);
  }
  return problems.some(({ exit }) => exit === 64) ? 64 : 78;
}

function problemLine({ code, text }: Problem): string {
  return `${code}: ${text}`;
}
