import { availableParallelism } from 'node:os';
import type { SystemDescription } from '../../config/describe-config.ts';
import type { BenchRun } from '../../measure/bench-run.ts';
import { Interrupted } from '../../measure/child-processes.ts';
import { RequestChild } from '../../measure/child/request-child.ts';
import { Fault } from '../../measure/faults.ts';
import type { NotMeasured } from '../../report/result/warning.ts';
import { bundled } from '../../measure/child/bundled.ts';

/** The argument of a trial, as plain JSON. `text` describes it in progress lines and errors. */
export interface TrialPlan {
  readonly system: SystemDescription;
  readonly text: string;
  readonly load?: { readonly workload: string } | undefined;
}

type TrialKind = 'advice' | 'offer' | 'latency' | 'fault' | 'literature' | 'timers';

/** The requests of the process that runs trials. */
export type TrialRequests<Plan, Answer> = Record<TrialKind, { readonly plan: Plan; readonly answer: Answer }>;

/** Runs trials in child processes, so that a config's code can neither block nor end the bench. */
export class Trials {
  /** The faulty systems. A study may add what else it leaves out. */
  readonly leftOut: NotMeasured[] = [];
  readonly run: Pick<BenchRun, 'children' | 'progress'>;
  readonly hangMs: number;

  constructor(run: Pick<BenchRun, 'children' | 'progress'>, hangMs: number) {
    this.run = run;
    this.hangMs = hangMs;
  }

  /**
   * Runs the plans of one kind of trial, and returns each with its answer, in their order. A
   * system that throws or hangs is added to `leftOut`, and none of its answers is returned. Rejects with `Interrupted`, unless
   * `keepsPartial` asks for the answers so far.
   */
  async map<Plan extends TrialPlan, Answer>(
    trial: TrialKind,
    plans: readonly Plan[],
    secondsEach: number,
    { keepsPartial = false }: { readonly keepsPartial?: boolean } = {},
  ): Promise<readonly TrialRequests<Plan, Answer>[TrialKind][]> {
    const answers = new Map<Plan, Answer>();
    const names = new Set(plans.map(({ system }) => system.name));
    const waiting = [...names].map((name) => plans.filter(({ system }) => system.name === name));
    const work = async (): Promise<void> => {
      for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) await this.runSystem(trial, next, answers);
    };
    const unlessKept = (error: unknown): void => {
      if (!keepsPartial || !(error instanceof Interrupted)) throw error;
    };
    this.run.progress.expect(plans.length, secondsEach);
    await Promise.all(
      Array.from({ length: Math.min(availableParallelism() + 1, waiting.length) }, () => work().catch(unlessKept)),
    );
    return plans.flatMap((plan) =>
      this.isFaulty(plan.system) || !answers.has(plan) ? [] : [{ plan, answer: answers.get(plan) as Answer }],
    );
  }

  /** True if a trial of the system has failed, or the workload that all systems share. */
  isFaulty({ name }: SystemDescription): boolean {
    return this.leftOut.some(({ fault }) => fault?.of === 'workload' || fault?.name === name);
  }

  /** Each system has a process of its own, so that its defects cannot be blamed on another. */
  private runSystem<Plan extends TrialPlan, Answer>(trial: TrialKind, plans: Plan[], answers: Map<Plan, Answer>): Promise<void> {
    const { hangMs } = this;
    const { children, progress } = this.run;
    const program = 'studies/virtual/trial-process';
    const module = plans.some((plan) => plan.system.config ?? plan.load ?? 'own' in plan) ? program : bundled(program);
    const options = { module, name: 'the simulation', guard: { of: 'system', hangMs } } as const;
    return children.using(
      () => new RequestChild<TrialRequests<Plan, Answer>>(options),
      async (child) => {
        for (const plan of plans) {
          const { name } = plan.system;
          progress.begin(`virtual time: ${name}, ${plan.text}`);
          try {
            if (!this.isFaulty(plan.system)) answers.set(plan, await child.askWithin(hangMs, trial, plan));
          } catch (error) {
            if (children.interrupted) throw new Interrupted('the command was interrupted');
            const { kind, of, message } = error instanceof Fault ? error : new Fault('threw', (error as Error).message);
            const why = `in virtual time, ${message}`;
            this.leftOut.push({
              what: `${name}, ${plan.text}`,
              why,
              fault: { of, name: (of === 'workload' && plan.load?.workload) || name, kind },
            });
            progress.note(`faulty ${of}: ${name}, ${plan.text}: ${why}`);
          }
          progress.done();
        }
      },
    );
  }
}
