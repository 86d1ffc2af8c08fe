import type { Action, Plan } from '@quorate/simulator';
import { withoutWindows } from '@quorate/simulator/internal';

/** A smaller plan, and a description of the difference. */
export interface Reduction {
  readonly what: string;
  readonly plan: Plan;
}

const shortestMs = 20;
const shortestChaosMs = 500;

/** Plans that are one step smaller than this one, the most promising first. Steps that change nothing are left out. */
export function reducedPlans(plan: Plan): readonly Reduction[] {
  const all = [...shorterRun(plan), ...smallerCluster(plan), ...shorterFaults(plan), ...simplerSettings(plan)];
  const now = JSON.stringify(plan);
  return all.filter((reduction) => JSON.stringify(reduction.plan) !== now);
}

/** The same calls on a single member without faults. */
export function singleMember(plan: Plan): Plan {
  return { ...withMembers(plan, 1, 0), spares: 0, actions: [] };
}

function shorterRun(plan: Plan): readonly Reduction[] {
  const { actions, calls = [], chaosMs } = plan;
  const lastMs = [...actions, ...calls].reduce((latest, { atMs }) => Math.max(latest, atMs), 0);
  return [lastMs + 1, lastMs + 1000, chaosMs / 2, (chaosMs * 3) / 4]
    .map((ms) => Math.max(shortestChaosMs, Math.ceil(ms)))
    .filter((ms) => ms < chaosMs && ms > lastMs)
    .map((ms) => ({ what: `fault phase of ${ms} ms`, plan: { ...plan, chaosMs: ms } }));
}

function smallerCluster(plan: Plan): readonly Reduction[] {
  const { voters, workload } = plan;
  const reductions: Reduction[] = [{ what: 'no learners', plan: withMembers(plan, voters, 0) }];
  // Fewer than three members cannot repair each other.
  for (const count of plan.lifecycle === undefined ? [1, 2, 3, 5] : [3])
    if (count < voters) reductions.push({ what: `${count} voters`, plan: withMembers(plan, count, 0) });
  for (const clients of [1, Math.ceil(workload.clients / 2)]) {
    if (clients < workload.clients)
      reductions.push({ what: `${clients} clients`, plan: { ...plan, workload: { ...workload, clients } } });
  }
  // The other two settings have no effect on planned calls.
  if (plan.calls !== undefined) return reductions;
  const operationsPerSecond = Math.max(1, Math.floor(workload.operationsPerSecond / 2));
  reductions.push({
    what: `${operationsPerSecond} operations per second`,
    plan: { ...plan, workload: { ...workload, operationsPerSecond } },
  });
  const keys = Math.max(1, Math.floor(workload.keys / 2));
  reductions.push({ what: `${keys} keys`, plan: { ...plan, workload: { ...workload, keys } } });
  return reductions;
}

// Removes faults and damage of members that no longer exist. Less than half of the members may have damaged disks.
function withMembers(plan: Plan, voters: number, learners: number): Plan {
  const actions = plan.actions.filter(({ member }) => member <= voters + learners);
  const atlas = plan.atlas.filter((id) => id <= voters).slice(0, Math.floor((voters - 1) / 2));
  return { ...plan, voters, learners, atlas, actions, wipesMajority: plan.wipesMajority && voters > 2 };
}

function shorterFaults(plan: Plan): readonly Reduction[] {
  return plan.actions.flatMap((action, i) => {
    if (action.forMs <= shortestMs) return [];
    const forMs = Math.max(shortestMs, Math.floor(action.forMs / 2));
    return [
      { what: `${action.kind} for ${forMs} ms`, plan: { ...plan, actions: replaced(plan.actions, i, { ...action, forMs }) } },
    ];
  });
}

function replaced(actions: readonly Action[], i: number, action: Action): readonly Action[] {
  return actions.map((other, at) => (at === i ? action : other));
}

function simplerSettings(plan: Plan): readonly Reduction[] {
  const { network, disk } = plan;
  const plain: readonly (readonly [string, Partial<Plan>])[] = [
    ['messages passed as objects', { realCodec: false }],
    ['fifo links', { delivery: 'fifo' }],
    ['no jitter', { network: { ...network, jitterMs: 0 } }],
    ['an event loop without delays', { loop: { inputsPerTurn: 64, turnMs: 0, lookMs: 0 } }],
    ['disks with the rules of POSIX', withoutWindows(plan)],
    ['writes without latency', { disk: { ...disk, writeMs: 0 } }],
    ['syncs without latency', { disk: { ...disk, writeMs: 0, syncMs: 0 } }],
    ['ordinary limits', { limits: {} }],
    ['ordinary segments', { segmentBytes: 65_536 }],
    ['ordinary snapshots', { snapshotCount: 1000 }],
    ['no wiped majority', { wipesMajority: false }],
    ['no permanently damaged disks', { atlas: [] }],
    [
      'unused fault kinds disabled',
      { enabled: plan.enabled.filter((kind) => plan.actions.some((action) => action.kind === kind)) },
    ],
  ];
  return plain.map(([what, change]) => ({ what, plan: { ...plan, ...change } }));
}
