import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ConsensusError, invariant } from '@quorate/interface';
import { runScenario } from '@quorate/playground';
import type { Plan } from '@quorate/simulator';
import { performStep } from '../check/perform-step.ts';
import { loadConfig } from '../config.ts';
import type { Config } from '../config.ts';
import { injectedBugNamed } from '../injected-bugs/catalogue.ts';
import { detectInjectedBug } from '../injected-bugs/detect.ts';
import { asideFirst, detectAsideFirst } from '../lifecycle/lifecycle-bugs.ts';
import { nodeCrc32 } from '../node-crc32.ts';
import { resolveLimits } from '@quorate/server/internal';
import { benchSystems, partsAt, systemProtocol } from '../view/bench-systems.ts';
import { protocolNamed } from '../protocols.ts';
import type { SeedReport } from '../run-seed.ts';
import { runName } from '../services.ts';
import { anySubjectOf, runPlan, tracePlan } from '../subject.ts';
import type { AnySubject } from '../subject.ts';
import { traceText } from '../trace/trace-format.ts';
import { drawnFaults } from './drawn-faults.ts';
import type { Answer, Failure, ScenarioAnswer, ScenarioTask, SeedAnswer, SeedTask, Task } from './task.ts';

/** The configs that this thread has loaded, by path. */
const configs = new Map<string, Config>();

/** Performs one task. The task contains everything that is needed, so that the result does not depend on the thread. */
export async function perform(task: Task): Promise<Answer> {
  if (task.kind === 'injected-bug') {
    const [protocol, bug] = [protocolNamed(task.protocol), injectedBugNamed(task.plant)];
    if (protocol !== undefined && task.plant === asideFirst.name)
      return { kind: 'injected-bug', report: await detectAsideFirst(protocol) };
    invariant(protocol !== undefined && bug !== undefined, 'the protocol and the injected bug must be known ones');
    return { kind: 'injected-bug', report: detectInjectedBug(protocol, bug) };
  }
  if (task.kind === 'check') return performStep(task);
  if (task.kind === 'scenario') return performScenario(task);
  const subject = anySubjectOf(task, task.config === undefined ? undefined : await configAt(task.config));
  if (task.kind === 'seed') return performSeed(subject, task);
  const { violations, describe } = await runPlan(subject, task.plan);
  return { kind: 'plan', violations, ...(describe && violations.length > 0 && { description: describe() }) };
}

async function performScenario({ config, isParts, protocol: name, scenario, untilMs }: ScenarioTask): Promise<ScenarioAnswer> {
  try {
    const system = isParts === true ? await partsAt(config) : (await benchSystems(config))?.[name];
    const protocol =
      system === undefined ? (await configAt(config)).fuzzer.protocolNamed(name) : await systemProtocol(name, system, scenario);
    invariant(protocol !== undefined, 'the protocol name must have been validated with the config');
    const limits = system?.limits && resolveLimits(system.limits, scenario.timeout);
    return { kind: 'scenario', recording: runScenario(scenario, protocol, { untilMs, limits, crc32: nodeCrc32 }) };
  } catch (error) {
    // Other errors are bugs, which the pool reports with their stack.
    if (!(error instanceof ConsensusError)) throw error;
    return { kind: 'scenario', problem: error.message };
  }
}

async function configAt(path: string): Promise<Config> {
  const config = configs.get(path) ?? (await loadConfig(path));
  if ('problem' in config) throw new Error(config.problem);
  configs.set(path, config);
  return config;
}

/** Runs one seed, and writes a trace if it fails. */
export async function performSeed(subject: AnySubject, task: SeedTask): Promise<SeedAnswer> {
  const plan = subject.planOf(task.seed, task.seconds);
  const report = await runPlan(subject, plan);
  const failures = report.violations.map(({ invariant: name, text, atMs }): Failure => ({
    seed: task.seed,
    invariant: name,
    text,
    atMs,
  }));
  // A config's own code may be what is not deterministic, and then the violation says more.
  const twice = task.twice && (task.config === undefined || failures.length === 0);
  const advice = task.config === undefined ? '' : '. The functions of the config must depend only on their arguments.';
  if (twice)
    failures.push(...checkTwice(report, await runPlan(subject, plan)).map((each) => ({ ...each, text: each.text + advice })));
  const { seed, ending, events, virtualMs, committed, operations, partitions, unknownPartitions, faults, marks } = report;
  const numbers = { seed, ending, events, virtualMs, committed, operations, partitions, unknownPartitions, faults, marks };
  const trace = failures.length === 0 ? '' : await writeTrace(subject, plan, task);
  return {
    kind: 'seed',
    ...numbers,
    drawn: drawnFaults(plan),
    runs: twice ? 2 : 1,
    failures: failures.map((failure) => ({ ...failure, trace })),
  };
}

async function writeTrace(
  subject: AnySubject,
  plan: Plan,
  { protocol, workload, seed, traceDirectory }: SeedTask,
): Promise<string> {
  const trace = join(traceDirectory, `${runName(protocol, workload)}-seed-${seed}.trace`);
  mkdirSync(traceDirectory, { recursive: true });
  writeFileSync(trace, traceText((await tracePlan(subject, plan)).lines));
  return trace;
}

/**
 * Checks that two runs of one seed are identical. A difference means that randomness, time or ordering leaks in from outside the
 * simulation.
 */
export function checkTwice(first: SeedReport, second: SeedReport): readonly Failure[] {
  if (first.traceHash === second.traceHash && first.events === second.events) return [];
  const summaries = [first, second].map(
    ({ traceHash, events, virtualMs }) => `${traceHash} after ${events} events and ${virtualMs} ms`,
  );
  const text = `the same seed gave two different runs: trace hash ${summaries.join(', and ')}`;
  return [{ seed: first.seed, invariant: 'determinism', text, atMs: 0 }];
}
