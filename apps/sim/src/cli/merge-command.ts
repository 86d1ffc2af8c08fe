import type { FlagValue } from '@quorate/server/service';
import { mergedReport, shardProblems } from '../report/merge-reports.ts';
import type { ShardReport } from '../report/merge-reports.ts';
import { readShardFile } from '../report/shard-file.ts';
import type { CommandIo } from './command-io.ts';
import { printReport } from './run-command.ts';

/** `quorate-sim merge`: combines the reports of all shards of a run. Returns the exit code that the whole run would have had. */
export function mergeCommand(values: ReadonlyMap<string, FlagValue>, paths: readonly string[], io: CommandIo): number {
  const shards: ShardReport[] = [];
  for (const path of paths) {
    const read = readShardFile(path);
    if ('problem' in read) {
      io.stderr(`${read.problem}\n`);
      return read.exit;
    }
    shards.push(...read);
  }
  // The command line has at least one file, and each file at least one report.
  const all = shards as [ShardReport, ...ShardReport[]];
  const problems = shardProblems(all);
  for (const problem of problems) io.stderr(`E_SHARDS: ${problem}\n`);
  return problems.length > 0 ? 65 : printReport(mergedReport(all), values, io);
}
