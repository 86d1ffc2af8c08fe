import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { FlagValue } from '@quorate/server/service';
import { runCampaign } from '../campaign/campaign.ts';
import type { Campaign } from '../campaign/campaign.ts';
import { parseShard, seedsOfShard, wholeRun } from '../campaign/shard.ts';
import type { Executor, Failure } from '../campaign/task.ts';
import { Totals } from '../campaign/totals.ts';
import type { Config } from '../config.ts';
import { configMarksOf } from '../coverage.ts';
import { injectedBugFor } from '../injected-bugs/catalogue.ts';
import type { BugDetectionReport } from '../injected-bugs/detect.ts';
import { asideFirst } from '../lifecycle/lifecycle-bugs.ts';
import { lifecycleNames } from '../lifecycle/lifecycle-plan.ts';
import { checkoutOf } from '../report/checkout.ts';
import { reportText } from '../report/report-text.ts';
import { exitCodeOf, reportOf } from '../report/report.ts';
import type { Report, RunFacts, ShrunkFailure } from '../report/report.ts';
import { runName } from '../services.ts';
import { anySubjectOf } from '../subject.ts';
import type { CommandInput, CommandIo } from './command-io.ts';
import { ProgressMeter } from './progress-meter.ts';
import { shrinkFailure } from './shrink-command.ts';
import type { ShrinkContext } from './shrink-command.ts';

/** Without `--replay-twice`, every 20th seed is run twice. */
const sampleEvery = 20;

/**
 * `quorate-sim run`: checks that an injected bug is detected, then runs the seeds and prints the report. Returns the exit code.
 */
export async function runCommand(input: CommandInput, executorFor: (jobs: number) => Executor, io: CommandIo): Promise<number> {
  return printReport(await reportRun(input, executorFor, io), input.values, io);
}

/** Writes a report as `--report` and `--json` ask. Returns its exit code. */
export function printReport(report: Report, values: ReadonlyMap<string, FlagValue>, io: CommandIo): number {
  const json = `${JSON.stringify(report, undefined, 2)}\n`;
  const file = String(values.get('report'));
  if (file !== '') writeFileSync(file, json);
  io.stdout(values.get('json') === true ? json : reportText(report));
  return exitCodeOf(report);
}

/** Runs the seeds that the flags select, and returns the report. */
export async function reportRun(input: CommandInput, executorFor: (jobs: number) => Executor, io: CommandIo): Promise<Report> {
  const { values, config } = input;
  const campaign = campaignOf(input);
  const seeds = seedsOfShard(campaign.seeds, campaign.shard);
  const jobs = Math.min(Number(values.get('jobs')), Math.max(seeds, 1));
  const executor = executorFor(jobs);
  const totals = new Totals();
  const beganMs = io.wallMs();
  let interrupted = false;
  const removeHandler = io.onInterrupt(() => {
    interrupted = true;
    void executor.close();
  });
  try {
    // The injected bugs are those of the services, and say nothing about the checks of a config.
    const plant = config === undefined ? await checkInjectedBug(campaign, executor, io) : undefined;
    const meter = new ProgressMeter(seeds, io, totals);
    if (config !== undefined || plant?.found !== undefined) await runCampaign(campaign, executor, totals, () => meter.tick());
    meter.end();
    const context = { executor, io, mostRuns: Number(values.get('shrink-runs')) };
    const plans = await shrinkAll(values.get('shrink') === true ? totals.failures : [], { campaign, config }, context);
    const { shard, ...settings } = campaign;
    const whole = {
      seeds: campaign.seeds,
      version: io.version,
      replayTwice: campaign.twiceEvery === 1,
      keepGoing: campaign.keepGoing,
    };
    return reportOf(totals, {
      ...settings,
      ...(shard !== wholeRun && { shard: { ...shard, ...whole, ...(config && { configChecksum: config.checksum }) } }),
      ...(config && configFactsOf(config, values.has('protocol') ? campaign.protocol : undefined)),
      checkout: checkoutOf(fileURLToPath(new URL('.', import.meta.url))),
      jobs,
      cpuSeconds: meter.cpuSeconds,
      wallSeconds: (io.wallMs() - beganMs) / 1000,
      interrupted,
      plant,
      plans,
    });
  } finally {
    removeHandler();
    await executor.close();
  }
}

function campaignOf({ values, config }: CommandInput): Campaign {
  const folder = String(values.get('trace-dir'));
  const only = values.get('protocol');
  return {
    protocol: String(only ?? config?.fuzzer.protocols.map(({ name }) => name).join(', ')),
    protocolOf: (seed) => String(only ?? config?.fuzzer.protocolOf(seed).name),
    workload: config?.fuzzer.name ?? String(values.get('workload')),
    ...(config && { config: config.path }),
    ...(values.get('quiesce') === true && { quiesce: true }),
    shard: parseShard(String(values.get('shard'))) ?? wholeRun,
    firstSeed: Number(values.get('first-seed')),
    seeds: Number(values.get('seeds')),
    seconds: Number(values.get('seconds')),
    twiceEvery: values.get('replay-twice') === true ? 1 : sampleEvery,
    keepGoing: values.get('keep-going') === true,
    traceDirectory: folder === '' ? mkdtempSync(join(tmpdir(), 'quorate-sim-')) : resolve(folder),
  };
}

async function checkInjectedBug(
  { protocol, workload, firstSeed }: Campaign,
  executor: Executor,
  { stderr }: CommandIo,
): Promise<BugDetectionReport | undefined> {
  const bug = lifecycleNames.includes(workload) ? asideFirst : injectedBugFor(protocol, workload, firstSeed);
  stderr(`injected bug: ${bug.text} … `);
  const answer = await executor.run({ kind: 'injected-bug', protocol, plant: bug.name });
  const report = answer?.kind === 'injected-bug' ? answer.report : undefined;
  stderr(
    report === undefined ? 'interrupted\n' : report.found === undefined ? 'NOT FOUND\n' : `found by ${report.found.invariant}\n`,
  );
  return report;
}

/** Shrinks the first failure of each invariant. A failure of the run itself has no plan that could be shrunk. */
async function shrinkAll(
  failures: readonly Failure[],
  { campaign, config }: { readonly campaign: Campaign; readonly config: Config | undefined },
  context: Omit<ShrinkContext, 'out'>,
): Promise<ReadonlyMap<number, ShrunkFailure>> {
  const { workload, seconds, traceDirectory } = campaign;
  const first = new Map<string, Failure>();
  for (const failure of failures) if (!first.has(failure.invariant)) first.set(failure.invariant, failure);
  const plans = new Map<number, ShrunkFailure>();
  for (const { seed, invariant } of first.values()) {
    if (invariant === 'determinism' || invariant === 'process' || plans.has(seed)) continue;
    const protocol = campaign.protocolOf(seed);
    const subject = anySubjectOf({ ...campaign, protocol }, config);
    const out = join(traceDirectory, `${runName(protocol, workload)}-seed-${seed}.plan.json`);
    const small = await shrinkFailure(subject.names, subject.planOf(seed, seconds), { ...context, out });
    if (small !== undefined) plans.set(seed, { plan: out, ...(small.text !== undefined && { shrunk: small.text }) });
  }
  return plans;
}

/** Returns what follows from the declarations of the protocol with this name, or else of all protocols of the config. */
function configFactsOf({ fuzzer }: Config, name: string | undefined): Pick<RunFacts, 'leftOut' | 'marks'> {
  const protocols = fuzzer.protocols.filter((protocol) => protocol.name === (name ?? protocol.name));
  const cores = protocols.map((protocol) => protocol.core(fuzzer.planOf(protocol, 1, 1)));
  return { leftOut: fuzzer.leftOut(name), marks: configMarksOf(cores) };
}
