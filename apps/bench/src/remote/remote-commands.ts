import { randomBytes } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { writableFolderAdvice } from '@quorate/server/internal';
import { CommandError } from '@quorate/server/service';
import type { FlagValue } from '@quorate/server/service';
import type { CommandIo } from '../cli/command-io.ts';
import { filesExit, interruptedExit, unavailableExit } from '../cli/exit-codes.ts';
import { unwritableFiles } from '../cli/run-command.ts';
import { seededRandom } from '../measure/statistics/random.ts';
import type { Random } from '../measure/statistics/random.ts';
import { mixes } from '../measure/workload/mixes.ts';
import { httpLockCalls, nativeLockCalls } from './clients/lock-client.ts';
import { GrpcStoreClient, nativeStoreClient } from './clients/store-client.ts';
import { driveLoad } from './drive-load.ts';
import { lockLoad } from './loads/lock-load.ts';
import { ownLoad } from './loads/own-load.ts';
import { StoreLoad } from './loads/store-load.ts';
import { accessOf, shardOf } from './remote-flags.ts';
import { isNative, reasonOf } from './remote-load.ts';
import type { ClusterAccess, RemoteLoad } from './remote-load.ts';
import { remoteReport } from './remote-report.ts';
import { mergeResults, resultOf, resultsIn } from './remote-result.ts';
import type { LoadSettings, RemoteResult } from './remote-result.ts';
import { provenanceOf } from '../cli/provenance.ts';
import { measureCoarseTimers } from '../measure/calibrate/coarse-timers.ts';
import { timersText } from '../report/sections/timers.ts';

type Values = ReadonlyMap<string, FlagValue>;

/** Each interval has a histogram, so a long run takes longer intervals. */
const maxIntervals = 120;
/** How much longer than the load its sessions last. */
const sessionMarginSeconds = 180;

/** Runs `quorate-bench run`, and returns its exit code. */
export async function remoteCommand(argv: readonly string[], values: Values, io: CommandIo): Promise<number> {
  const unwritable = values.get('json') === '-' ? [] : unwritableFiles(values);
  for (const problem of unwritable) io.stderr(`${problem}\n`);
  if (unwritable.length > 0) return filesExit;
  const interruption = new AbortController();
  const removeHandlers = io.onInterrupt(() => interruption.abort());
  try {
    const exit = await reportingErrors(io, () => generate(argv, values, io, interruption.signal));
    return interruption.signal.aborted ? interruptedExit : exit;
  } finally {
    removeHandlers();
  }
}

/** Runs `quorate-bench merge`, and returns its exit code. */
export function mergeCommand(files: readonly string[], values: Values, io: CommandIo): Promise<number> {
  return reportingErrors(io, () => {
    if (files.length === 0) throw new CommandError('E_ARGUMENT', 'no results were given. Name their files.', 64);
    const read = (file: string): string => withFile(() => readFileSync(file, 'utf8'));
    return report(mergeResults(files.flatMap((file) => resultsIn(read(file), file))), values, io);
  });
}

async function generate(argv: readonly string[], values: Values, io: CommandIo, signal: AbortSignal): Promise<number> {
  const number = (name: string): number => Number(values.get(name));
  const { shard, shards } = shardOf(values);
  const access = await accessOf(values);
  const id = randomBytes(6).toString('hex');
  const prefix = `${String(values.get('prefix'))}${id}/`;
  const random = seededRandom(number('seed') + shard);
  const load = await loadOf(values, access, { prefix, generators: shards, random, signal });
  const provenance = provenanceOf(argv, values);
  const workload = String(values.get('workload'));
  const settings: LoadSettings = {
    workload,
    text: load.text,
    client: isNative(access) ? 'native' : workload === 'lock' ? 'HTTP' : 'gRPC',
    inFlight: access.inFlight,
    rate: number('rate'),
    seconds: number('seconds'),
    intervalSeconds: Math.ceil(number('seconds') / maxIntervals),
    shards,
  };
  const cleanUp = (): Promise<readonly string[]> =>
    load.cleanUp().then(
      () => [],
      (error: unknown) => [reasonOf(error)],
    );
  try {
    await load.prepare();
  } catch (error) {
    const advice = `Check --endpoints, --workload, the certificates, and that the user may read and write under --prefix.`;
    io.stderr(
      error instanceof CommandError
        ? `${error.message}\n`
        : `E_ENDPOINTS: the load cannot start (${reasonOf(error)}). ${advice}\n`,
    );
    for (const problem of await cleanUp()) io.stderr(`${problem}\n`);
    await load.close();
    return error instanceof CommandError ? error.exit : unavailableExit;
  }
  io.stderr(`Loading the cluster for ${number('warm-up') + settings.seconds} s, as ${prefix}\n`);
  const measured = await driveLoad(load, settings, { warmUpSeconds: number('warm-up'), random, signal });
  const problems = await cleanUp();
  await load.close();
  const notes = [...(signal.aborted ? ['The load was interrupted.'] : []), ...load.notes(), ...problems];
  const coarseTimers = settings.rate > 0 ? await measureCoarseTimers([]) : undefined;
  if (coarseTimers !== undefined) notes.push(timersText(coarseTimers));
  const generator = { id, shard, host: hostname(), endpoints: access.endpoints, provenance, notes, ...measured };
  const exit = report(resultOf(settings, [generator]), values, io);
  return problems.length > 0 ? 1 : exit;
}

interface LoadContext {
  readonly prefix: string;
  readonly generators: number;
  readonly random: Random;
  readonly signal: AbortSignal;
}

async function loadOf(values: Values, access: ClusterAccess, context: LoadContext): Promise<RemoteLoad> {
  const number = (name: string): number => Number(values.get(name));
  const workload = String(values.get('workload'));
  if (values.get('config') !== '') return ownLoad(access, String(values.get('config')), workload, context.random);
  if (workload === 'lock') {
    const ttlMs = (number('warm-up') + number('seconds') + sessionMarginSeconds) * 1000;
    const calls = isNative(access) ? nativeLockCalls(access) : httpLockCalls(access);
    return lockLoad(calls, { prefix: context.prefix, inFlight: access.inFlight, ttlMs });
  }
  if (!mixes.has(workload))
    throw new CommandError(
      'E_FLAG_VALUE',
      `--workload is ${JSON.stringify(workload)}. Use ${[...mixes.keys()].join(', ')} or lock, or add --config.`,
      64,
    );
  return new StoreLoad(isNative(access) ? nativeStoreClient(access) : new GrpcStoreClient(access), {
    ...context,
    workload,
    sizes: { keys: number('keys'), keyBytes: number('key-bytes'), valueBytes: number('value-bytes') },
    maxWriteBytes: number('max-write-mib') === 0 ? undefined : number('max-write-mib') * 2 ** 20,
  });
}

/** Prints the report and writes the JSON. Returns the exit code. */
function report(result: RemoteResult, values: Values, io: CommandIo): number {
  const path = String(values.get('json'));
  const json = `${JSON.stringify(result)}\n`;
  // A container's log mixes stdout and stderr, so a report on stderr could end up in the middle of the JSON.
  io.stdout(path === '-' ? json : remoteReport(result));
  if (path !== '-' && path !== '') withFile(() => writeFileSync(path, json));
  return result.totals.succeeded > 0 ? 0 : 1;
}

function withFile<T>(use: () => T): T {
  try {
    return use();
  } catch (error) {
    throw new CommandError(
      'E_FILE',
      `${reasonOf(error)}. Check the path and its permissions.${writableFolderAdvice(error)}`,
      filesExit,
    );
  }
}

async function reportingErrors(io: CommandIo, command: () => number | Promise<number>): Promise<number> {
  try {
    return await command();
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    io.stderr(`${error.message}\n`);
    return error.exit;
  }
}
