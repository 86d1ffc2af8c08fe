import { invariant } from '@quorate/interface';
import type { BugInjectors, Plan } from '@quorate/simulator';
import type { Config } from './config.ts';
import { Coverage } from './coverage.ts';
import { lifecycleNames, lifecyclePlan } from './lifecycle/lifecycle-plan.ts';
import { runLifecycle } from './lifecycle/run-lifecycle.ts';
import { nodeCrc32 } from './node-crc32.ts';
import { protocolNamed } from './protocols.ts';
import type { ProtocolUnderTest } from './protocols.ts';
import { quiescingPlan } from './quiesce/quiescing-plan.ts';
import { planOf, runSeed } from './run-seed.ts';
import type { SeedReport, SeedRun } from './run-seed.ts';
import { serviceNamed } from './services.ts';
import { traced } from './trace/traced-run.ts';
import type { TracedRun } from './trace/traced-run.ts';

/** What a run tests, as plain data: a protocol with one of the services, or with the state of a config. */
export interface SubjectNames {
  readonly protocol: string;
  readonly workload: string;
  /** The path of the config. */
  readonly config?: string;
  /** True if the plans of seeds are adapted to members that quiesce. */
  readonly quiesce?: boolean;
}

/** What a run tests. */
export interface Subject {
  readonly names: SubjectNames;
  planOf(seed: number, seconds: number): Plan;
  /** Runs a plan. With a config, `describe` returns the commands, the faults and the final state. */
  run(plan: Plan, hooks?: Pick<SeedRun, 'watch' | 'told'>): SeedReport & { readonly describe?: () => string };
}

/** A lifecycle workload. Its runs are asynchronous, always have a trace, and cannot be watched. */
interface LifecycleSubject extends Omit<Subject, 'run'> {
  runTraced(plan: Plan): Promise<TracedRun>;
}

export type AnySubject = Subject | LifecycleSubject;

type SubjectReport = ReturnType<Subject['run']>;

/** Returns the subject of names that have been validated. */
export function anySubjectOf(names: SubjectNames, config: Config | undefined): AnySubject {
  const [protocol, { workload }] = [protocolNamed(names.protocol), names];
  if (config !== undefined || protocol === undefined || !lifecycleNames.includes(workload)) return subjectOf(names, config);
  const onNodes = workload === 'lifecycle-nodes';
  return {
    names: { protocol: protocol.name, workload },
    planOf: (seed, seconds) => lifecyclePlan(seed, seconds, onNodes),
    runTraced: (plan) => runLifecycle({ protocol, onNodes }, plan),
  };
}

/** Runs a plan. */
export async function runPlan(subject: AnySubject, plan: Plan): Promise<SubjectReport> {
  return 'run' in subject ? subject.run(plan) : (await subject.runTraced(plan)).report;
}

/** Runs a plan, and records its events. */
export async function tracePlan(subject: AnySubject, plan: Plan): Promise<TracedRun & { readonly report: SubjectReport }> {
  return 'run' in subject ? traced((hooks) => subject.run(plan, hooks)) : subject.runTraced(plan);
}

/** Returns the subject of a service or a config. */
export function subjectOf({ protocol, workload, quiesce }: SubjectNames, config: Config | undefined): Subject {
  if (config !== undefined) return configSubject(config, protocol);
  const known = protocolNamed(protocol);
  invariant(known !== undefined, 'the protocol name must have been validated when it was read');
  const subject = serviceSubject(known, workload);
  return quiesce === true ? { ...subject, planOf: (seed, seconds) => quiescingPlan(subject.planOf(seed, seconds)) } : subject;
}

/** Returns the subject for one of the services. `plants` must return fresh bug injectors for each run. */
export function serviceSubject(protocol: ProtocolUnderTest, workload: string, plants?: () => BugInjectors): Subject {
  const service = serviceNamed(workload);
  invariant(service !== undefined, 'the workload name must have been validated when it was read');
  return {
    names: { protocol: protocol.name, workload },
    planOf: (seed, seconds) => planOf(protocol, seed, seconds, service),
    run: (plan, hooks) => runSeed({ protocol, service, plan, crc32: nodeCrc32, ...hooks, ...(plants && { plants: plants() }) }),
  };
}

function configSubject({ fuzzer, path }: Config, name: string): Subject {
  const protocol = fuzzer.protocolNamed(name);
  invariant(protocol !== undefined, 'the protocol name must have been validated with the config');
  return {
    names: { protocol: name, workload: fuzzer.name, config: path },
    planOf: (seed, seconds) => fuzzer.planOf(protocol, seed, seconds),
    run(plan, hooks) {
      const coverage = new Coverage();
      const run = fuzzer.run(protocol, plan, {
        crc32: nodeCrc32,
        watch: (scene) => [coverage.observer(scene), ...(hooks?.watch?.(scene) ?? [])],
      });
      return {
        ...run,
        // Further violations of the same event are consequences of the first.
        violations: run.violations.slice(0, 1),
        seed: plan.seed,
        marks: coverage.counts,
        operations: run.applied,
        // The reads of a run are its one history.
        partitions: Math.min(run.reads ?? 0, 1),
        unknownPartitions: 0,
      };
    },
  };
}
