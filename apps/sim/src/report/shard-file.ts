import { readFileSync } from 'node:fs';
import { isRecord } from '@quorate/runtime/internal';
import { readJsonFile } from '@quorate/server/internal';
import { parseShard } from '../campaign/shard.ts';
import { noFaults } from '../campaign/totals.ts';
import { differenceOf } from '../shrink/plan-shape.ts';
import type { ShardReport } from './merge-reports.ts';

/** The fields that merging needs, each with a value of its type. */
const shape = {
  verdict: '',
  protocol: '',
  workload: '',
  commit: '',
  seeds: { first: 0, done: 0, twice: 0, failed: 0 },
  shard: { index: 0, count: 0, seeds: 0, version: '', replayTwice: false, keepGoing: false },
  endings: { live: 0, halted: 0 },
  secondsPerSeed: 0,
  speed: { jobs: 0, simulatedSeconds: 0, cpuSeconds: 0, wallSeconds: 0, events: 0 },
  operations: 0,
  committed: 0,
  histories: { judged: 0, unknown: 0 },
  faults: noFaults(),
  marks: {},
  failures: [],
  restrictions: [],
};

/** Reads the reports in a file: a JSON report, or a log with the output of any number of `run --json`. */
export function readShardFile(path: string): readonly ShardReport[] | { readonly problem: string; readonly exit: 65 | 74 } {
  const read = readJsonFile(path);
  if ('problem' in read && read.exit === 74) return { problem: `E_FILE: ${path} ${read.problem}. Correct the path.`, exit: 74 };
  const values = 'problem' in read ? reportsInLog(readFileSync(path, 'utf8')) : [read.value];
  const problem = values.length === 0 ? 'it contains no complete report' : values.map(problemOf).find(Boolean);
  if (problem === undefined) return values.map((report) => ({ path, report: report as ShardReport['report'] }));
  const advice = 'Pass what "quorate-sim run --shard I/N" wrote with --json or --report.';
  return { problem: `E_FORMAT: ${path} is not the report of a shard: ${problem}. ${advice}`, exit: 65 };
}

/** A container's log mixes stdout with the progress lines of stderr, none of which looks like a line of indented JSON. */
function reportsInLog(log: string): readonly unknown[] {
  const json = log.split(/\r?\n/u).filter((line) => /^(?:[{}]$| +["{}\]])/u.test(line));
  return (json.join('\n').match(/^\{$[^]*?^\}$/gmu) ?? []).flatMap((text) => {
    try {
      return [JSON.parse(text) as unknown];
    } catch {
      // Its shard is then reported as missing.
      return [];
    }
  });
}

function problemOf(value: unknown): string | undefined {
  if (isRecord(value) && 'verdict' in value && !('shard' in value)) return 'it was written without --shard';
  const difference = differenceOf(shape, value, 'report');
  if (difference !== undefined) return difference;
  const { shard, failures } = value as ShardReport['report'];
  if (parseShard(`${shard.index}/${shard.count}`) === undefined) return `there is no shard ${shard.index}/${shard.count}`;
  const failure = { seed: 0, invariant: '', text: '', atMs: 0 };
  return failures.map((each, i) => differenceOf(failure, each, `report.failures[${i}]`)).find(Boolean);
}
