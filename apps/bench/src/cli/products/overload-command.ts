import type { FlagValue } from '@quorate/server/service';
import { memberProgram } from '../../systems/cluster/quorate-cluster.ts';
import { ChildProcesses, Interrupted } from '../../measure/child-processes.ts';
import { measureOverload, warmUpPair } from '../../studies/overload/measure-overload.ts';
import { overloadReport } from '../../studies/overload/overload-report.ts';
import { startCluster } from '../../systems/processes/member-cluster.ts';
import type { MemberCluster } from '../../systems/processes/member-cluster.ts';
import { terminalReport } from '../../report/terminal.ts';
import { overloadFormat } from '../../report/result/overload.ts';
import type { OverloadRound } from '../../report/result/overload.ts';
import { listOf } from '../command-line.ts';
import { refuseDirectory, unwritableFiles } from '../run-command.ts';
import { filesExit, interruptedExit } from '../exit-codes.ts';
import type { CommandIo } from '../command-io.ts';
import { syncDelaySetting } from '../run-settings.ts';
import { typicalSyncMs } from '../../measure/calibrate/sync-times.ts';
import { provenanceOf } from '../provenance.ts';
import { writeFiles } from '../write-report.ts';
import { overloadRows } from '../../report/csv/csv-rows.ts';
import { csvText } from '../../report/csv/csv-text.ts';

type Values = ReadonlyMap<string, FlagValue>;

const defaultColumns = 140;
/** The load under which the leader is killed, as a multiple of the capacity. */
const killFactor = 3;

/** Runs `quorate-bench overload`. Returns the exit code. */
export async function overloadCommand(
  argv: readonly string[],
  values: Values,
  io: CommandIo,
  measure: (run: ProtocolRun) => Promise<void> = measureProtocol,
): Promise<number> {
  const unwritable = unwritableFiles(values);
  for (const problem of unwritable) io.stderr(`${problem}\n`);
  if (unwritable.length > 0) return filesExit;
  const directory = String(values.get('directory'));
  let syncMs: number;
  try {
    syncMs = typicalSyncMs(directory);
  } catch (error) {
    return refuseDirectory(error, directory, io);
  }
  const children = new ChildProcesses();
  const removeHandlers = io.onInterrupt(() => children.interrupt());
  const startedAt = new Date(io.wallMs()).toISOString();
  const provenance = provenanceOf(argv, values);
  const rounds: OverloadRound[] = [];
  let failure: { readonly error: unknown } | undefined;
  try {
    for (let repeat = 0; repeat < Number(values.get('repeats')); repeat++)
      for (const protocol of listOf(values, 'protocols')) await measure({ protocol, values, children, io, rounds });
  } catch (error) {
    // A load takes minutes, so those that have ended are reported before the failure.
    if (!(error instanceof Interrupted)) failure = { error };
  } finally {
    removeHandlers();
  }
  if (failure !== undefined && rounds.length === 0) throw failure.error;
  const interrupted = children.interrupted || failure !== undefined;
  const result = {
    format: overloadFormat,
    version: io.version,
    commandLine: argv,
    provenance,
    startedAt,
    interrupted,
    syncMs,
    ...syncDelaySetting(values),
    rounds,
  } as const;
  io.stdout(terminalReport(overloadReport(result), io.isTerminal ? io.columns() : defaultColumns));
  const texts = { json: () => `${JSON.stringify(result, undefined, 1)}\n`, csv: () => csvText(overloadRows(result)) };
  const isWritten = writeFiles(texts, values, io.stderr);
  if (failure !== undefined) throw failure.error;
  if (!isWritten) return filesExit;
  return interrupted ? interruptedExit : 0;
}

interface ProtocolRun {
  readonly protocol: string;
  readonly values: Values;
  readonly children: ChildProcesses;
  readonly io: CommandIo;
  readonly rounds: OverloadRound[];
}

/** Starts a fresh pair of clusters for each kind of request, and runs all loads of that kind on it in sequence. */
async function measureProtocol({ protocol, values, children, io, rounds }: ProtocolRun): Promise<void> {
  const seconds = Number(values.get('seconds'));
  for (const request of listOf(values, 'requests')) {
    const start = { program: memberProgram(), size: 3, protocol, parent: String(values.get('directory')) };
    const loads = listOf(values, 'factors').map((factor) => ({ factor: Number(factor), killLeader: false }));
    if (values.get('kill-leader') === true) loads.push({ factor: killFactor, killLeader: true });
    await children.scope(async (own) => {
      const healthy = async (): Promise<MemberCluster> => {
        const cluster = await own(() => startCluster(start));
        await cluster.untilHealthy();
        return cluster;
      };
      // One after the other, because six processes starting at once are slow on a small machine.
      const pair = { cluster: await healthy(), twin: await healthy() };
      io.stderr(`${protocol}, ${request}: warming up\n`);
      await warmUpPair(pair, { request, seconds }, children);
      for (const { factor, killLeader } of loads) {
        io.stderr(`${protocol}, ${request}, ${factor} times the capacity${killLeader ? ', leader killed' : ''}\n`);
        rounds.push(await measureOverload(pair, { protocol, request, seconds, factor, killLeader }, children));
      }
    });
  }
}
