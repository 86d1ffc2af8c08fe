import { createRandomSource } from '@quorate/simulator';
import { drawKinds } from '@quorate/simulator/internal';
import type { Action, Plan } from '@quorate/simulator';
import { baselinePlan } from '../injected-bugs/baseline-plan.ts';
import { hasScenario } from '../scrub/with-scrub.ts';
import { pick } from '../workloads/pick.ts';

/** Puts states on disk in one plan in four. */
export function withEngines(plan: Plan): Plan {
  const { seed, voters, learners, spares = 0, electionTimeoutMs } = plan;
  const next = createRandomSource(seed).stream(drawKinds.engine, 1);
  if (next() >= 0.25) return plan;
  if (plan.nodes === undefined && voters === 3 && next() < 0.2)
    return slowTransferPlan(plan, { member: pick([1, 2, 3, 3], next()), afterMs: 150 + next() * 400 });
  const kinds = pick([[1], [1, 1, 0], [1, 1, 0, 2, 3]], next());
  const isCalm = hasScenario(plan);
  const engines = {
    fromIncarnation: Array.from({ length: voters + learners + spares }, () => pick(kinds, next())),
    delayMs: isCalm ? 1 : pick([1, 20, electionTimeoutMs], next()),
    capacity: isCalm ? 1000 : pick([1, 3, 10, 50, 1000], next()),
    failureRate: isCalm ? 0 : pick([0, 0.01, 0.04], next()),
    wrongDataRate: isCalm ? 0 : pick([0, 0.15, 0.4], next()),
  };
  return { ...(isCalm || next() < 0.3 ? plan : withCrashes(plan, next)), engines };
}

/** Engines are tested by starts and by members that fall behind, of which most plans have few. */
function withCrashes(plan: Plan, next: () => number): Plan {
  const added: Action[] = [];
  for (let atMs = 800 + next() * 600; atMs < plan.chaosMs; atMs += 100 + next() * 1200) {
    const member = 1 + Math.floor(next() * (plan.voters + plan.learners));
    added.push({
      atMs,
      kind: pick(['kill', 'power-loss', 'stop'], next()),
      member,
      peer: 1,
      forMs: pick([20, 100, 700], next()),
      amount: 0,
    });
  }
  const enabled = [...new Set([...plan.enabled, ...added.map(({ kind }) => kind)])];
  return { ...plan, enabled, actions: [...plan.actions, ...added].toSorted((a, b) => a.atMs - b.atMs) };
}

/**
 * Returns a plan in which member 3 downloads a checkpoint, for much longer than the others take between two. `crash` restarts a member
 * meanwhile.
 */
export function slowTransferPlan(plan: Plan, crash?: { readonly member: number; readonly afterMs: number }): Plan {
  const kill: Action = { atMs: 600, kind: 'kill', member: 3, peer: 1, forMs: 1200, amount: 0 };
  const core = {
    uncommittedBytes: 65_536,
    windowBytes: 65_536,
    windowMessages: 4,
    memoryBytes: 0,
    messageBytes: 16_384,
    tailBytes: 0,
  };
  return baselinePlan(plan, {
    snapshotCount: 10,
    segmentBytes: 4096,
    limits: { core, snapshotGrowthBytes: 0, snapshotChunkBytes: 16, snapshotPatienceMs: 200 },
    network: { ...plan.network, delayMs: 4, jitterMs: 1 },
    enabled: ['kill'],
    actions: crash ? [kill, { ...kill, atMs: kill.atMs + kill.forMs + crash.afterMs, member: crash.member, forMs: 20 }] : [kill],
    engines: { fromIncarnation: [1, 1, 1], delayMs: 10, capacity: 10, failureRate: 0, wrongDataRate: 0, catchUpMs: 4000 },
  });
}
