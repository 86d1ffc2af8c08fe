import { marks, noMarks } from '../coverage.ts';
import { Totals } from '../campaign/totals.ts';
import { reportOf } from './report.ts';
import type { Report, ReportedShard, ShrunkFailure } from './report.ts';

/** The report of one shard, and the file that it came from. */
export interface ShardReport {
  readonly path: string;
  readonly report: Report & { readonly shard: ReportedShard };
}

/** Returns why the reports are not the shards of one run, each exactly once. */
export function shardProblems(shards: readonly [ShardReport, ...ShardReport[]]): readonly string[] {
  const [first] = shards;
  const expected = settingsOf(first);
  const mismatches = shards.flatMap((shard) =>
    Object.entries(settingsOf(shard))
      .filter(([name, value]) => value !== expected[name])
      .map(
        ([name, value]) =>
          `${shard.path} and ${first.path} are from different runs: ${name} is ${value} in one and ${expected[name]} in the other. Run all shards with the same code and flags.`,
      ),
  );
  if (mismatches.length > 0) return mismatches;
  const { count } = first.report.shard;
  const paths = Array.from({ length: count }, (): string[] => []);
  for (const { path, report } of shards) paths[report.shard.index]?.push(path);
  const missing = paths.flatMap(({ length }, index) => (length === 0 ? [`${index}/${count}`] : []));
  const listed = `${missing.slice(0, 20).join(', ')}${missing.length > 20 ? ', …' : ''}`;
  return [
    ...paths.flatMap((files, index) =>
      files.length > 1 ? [`shard ${index}/${count} is repeated, in ${files.join(' and ')}. Pass it once.`] : [],
    ),
    ...(missing.length > 0 ? [`shards are missing: ${listed}. Run each with --shard, and pass its report too.`] : []),
  ];
}

/** Everything that decides which seeds run, and what they do. */
function settingsOf({ report }: ShardReport): Readonly<Record<string, string | number | boolean>> {
  const { shard } = report;
  return {
    'the number of shards': shard.count,
    'the version': shard.version,
    'the commit': `${report.commit}${report.dirty ? ' with changes' : ''}`,
    'the checksum of --config': shard.configChecksum ?? 'absent',
    '--protocol': report.protocol,
    '--workload': report.workload,
    '--quiesce': report.quiesce ?? false,
    '--first-seed': report.seeds.first,
    '--seeds': shard.seeds,
    '--seconds': report.secondsPerSeed,
    '--replay-twice': shard.replayTwice,
    '--keep-going': shard.keepGoing,
  };
}

/** Returns the report of the whole run. Its CPU time is that of all shards, and its real time that of the slowest. */
export function mergedReport(shards: readonly [ShardReport, ...ShardReport[]]): Report {
  const reports = shards.map(({ report }) => report).toSorted((a, b) => a.shard.index - b.shard.index);
  const [first = shards[0].report] = reports;
  const totals = new Totals();
  for (const report of reports) addReport(totals, report);
  const sum = (of: (report: Report) => number): number => reports.reduce((total, report) => total + of(report), 0);
  return reportOf(totals, {
    protocol: first.protocol,
    workload: first.workload,
    ...(first.config !== undefined && {
      config: first.config,
      leftOut: first.restrictions,
      marks: marks.filter((mark) => mark in first.marks),
    }),
    ...(first.quiesce === true && { quiesce: true }),
    checkout: first,
    firstSeed: first.seeds.first,
    seeds: first.shard.seeds,
    seconds: first.secondsPerSeed,
    jobs: sum(({ speed }) => speed.jobs),
    cpuSeconds: sum(({ speed }) => speed.cpuSeconds),
    wallSeconds: reports.reduce((longest, { speed }) => Math.max(longest, speed.wallSeconds), 0),
    interrupted: reports.some(({ verdict }) => verdict === 'interrupted'),
    // A shard that missed the injected bug makes the whole run void.
    plant: (reports.find(({ plant }) => plant?.found === undefined) ?? first).plant,
    traceDirectory: first.traceDirectory,
    plans: firstPlans(reports),
  });
}

function addReport(totals: Totals, { seeds, endings, speed, histories, ...report }: Report): void {
  totals.seeds += seeds.done;
  totals.seedsTwice += seeds.twice;
  totals.failedSeeds += seeds.failed;
  totals.live += endings.live;
  totals.halted += endings.halted;
  totals.events += speed.events;
  totals.simulatedMs += speed.simulatedSeconds * 1000;
  totals.addCounts({
    committed: report.committed,
    operations: report.operations,
    partitions: histories.judged,
    unknownPartitions: histories.unknown,
    faults: report.faults,
    drawn: report.drawn,
    marks: { ...noMarks(), ...report.marks },
    failures: report.failures.map(({ plan: _plan, shrunk: _shrunk, ...failure }) => failure),
  });
}

/** Each shard shrinks its own first failure of each invariant. The whole run would have shrunk only the first of these. */
function firstPlans(reports: readonly Report[]): ReadonlyMap<number, ShrunkFailure> {
  const plans = new Map<number, ShrunkFailure>();
  const seen = new Set<string>();
  for (const { seed, invariant, plan, shrunk } of reports
    .flatMap(({ failures }) => failures)
    .toSorted((a, b) => a.seed - b.seed)) {
    if (!seen.has(invariant) && plan !== undefined) plans.set(seed, { plan, ...(shrunk !== undefined && { shrunk }) });
    seen.add(invariant);
  }
  return plans;
}
