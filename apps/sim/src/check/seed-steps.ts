import { invariant } from '@quorate/interface';
import { invariantDescriptions } from '@quorate/simulator';
import type { Plan, Violation } from '@quorate/simulator';
import { blamedOnCore } from '@quorate/testing/internal';
import { serviceSubject } from '../subject.ts';
import type { TraceLine } from '../trace/trace-format.ts';
import { tracer } from '../trace/tracer.ts';
import type { CheckAnswer, Finding, Run } from './check-task.ts';
import { withCreate } from './core-guard.ts';
import { tracedCore } from './core-trace.ts';
import type { CoreUnderTest } from './core-under-test.ts';
import { stagesOf } from './stages.ts';
import { brokenRule, casesOf } from './suite-steps.ts';
import type { Wrap } from './suite-steps.ts';

type PlanRun = Extract<Run, { kind: 'plan' }>;

/** The lines of a core's trace that the simulator's own trace lacks. */
const coreLines: ReadonlySet<string> = new Set(['send', 'receive', 'read']);

const lacksCheckQuorum = new WeakMap<CoreUnderTest['protocol'], boolean>();

/** A leader without check-quorum cannot notice that it is cut off, which is all that this fault adds to the other partitions. */
function withoutNeedlessCutOffs(core: CoreUnderTest, plan: Plan): Plan {
  const lacks =
    lacksCheckQuorum.get(core.protocol) ??
    casesOf(core, (kind) => kind).some(({ title }) => title.includes('without checkQuorum'));
  lacksCheckQuorum.set(core.protocol, lacks);
  return lacks ? { ...plan, actions: plan.actions.filter(({ kind }) => kind !== 'cut-off-leader') } : plan;
}

/** Draws the plan of a stage's seed. */
export function runOfSeed(core: CoreUnderTest, position: number, seed: number): PlanRun {
  const stage = stagesOf(1)[position];
  invariant(stage?.kind === 'seeds', 'a seed must belong to a stage of seeds');
  const { workload, seconds, adapt } = stage;
  const drawn = serviceSubject(core.protocol, workload).planOf(seed, seconds);
  return { kind: 'plan', workload, plan: core.fitted(withoutNeedlessCutOffs(core, adapt?.(drawn) ?? drawn)) };
}

/** Runs a plan in the simulator. `write` gets the lines of its trace. */
export async function runSimulated(
  core: CoreUnderTest,
  wrap: Wrap,
  run: PlanRun,
  write?: (line: TraceLine) => void,
): Promise<Partial<CheckAnswer>> {
  const { workload, plan } = run;
  // The shrinker also tries sizes that the core refuses.
  const refusal = core.kindFor(plan.voters).votersProblem?.(plan.voters);
  if (refusal !== undefined) return { notChecked: [`clusters of ${plan.voters}: ${refusal}`] };
  const protocol = await core.protocolFor(plan);
  // The clocks of members differ from that of the simulation.
  let nowMs = (): number => 0;
  const writeMessage = (line: TraceLine): void => (coreLines.has(line.what) ? write?.({ ...line, atMs: nowMs() }) : undefined);
  const watched = (each: Plan): ReturnType<typeof protocol.core> => {
    const kind = wrap(protocol.core(each));
    return (write ? withCreate(kind, (setup) => tracedCore(kind, setup, writeMessage)) : kind) as ReturnType<
      typeof protocol.core
    >;
  };
  try {
    const report = serviceSubject({ ...protocol, core: watched }, workload).run(plan, {
      watch(scene) {
        nowMs = () => scene.world.time.nowMs;
        return write ? [tracer(scene, (line) => write(withoutStack(line)))] : [];
      },
    });
    const [violation] = report.violations;
    if (violation !== undefined) return { finding: { ...findingOf(violation), run } };
    const { operations, partitions, unknownPartitions } = report;
    const faults = Object.values(report.faults).reduce((sum, count) => sum + count, 0);
    return {
      counts: {
        seeds: 1,
        faults,
        operations,
        histories: partitions,
        'inconclusive histories': unknownPartitions,
        'forked and only partly checked': Number(report.ending === 'divided'),
      },
    };
  } catch (error) {
    return { finding: { ...brokenRule(error, 'in the simulator'), invariant: 'process', run } };
  }
}

/** The stack in a member's last words ends with the advice to report a bug of the replica. The finding has the core's part of it. */
function withoutStack(line: TraceLine): TraceLine {
  return { ...line, text: line.text.replace(/\n +at [^]*/u, '') };
}

/** Everything but the core and the codec is known to work, so the finding says what they have done. */
function findingOf(violation: Violation): Finding {
  const { invariant: name, text, atMs } = blamedOnCore(violation);
  const found = { invariant: name, atMs, property: invariantDescriptions[name], text };
  if (name !== 'clean-end') return found;
  const property = /E_DIVERGED|E_HISTORY_SPLIT|E_DATA_OLD/u.test(text)
    ? 'A core never loses or replaces an entry that was committed.'
    : 'The effects of a core keep the rules of the contract, so that its member can go on.';
  return { ...found, property };
}
