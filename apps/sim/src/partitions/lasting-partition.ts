import { at } from '@quorate/interface';
import type { MemberId } from '@quorate/interface';
import { drawKinds } from '@quorate/simulator/internal';
import type { SimulationContext } from '@quorate/simulator';
import { encodeNoopTxn } from '../workloads/kv/kv-codec.ts';
import { pick } from '../workloads/pick.ts';

/** The longest pause of a connected majority that docs/concepts/protocols.md allows, in election timeouts. */
const maxPauseTimeouts = 10;
const writesPerTimeout = 3;

/**
 * Cuts links until the fault phase ends, except those within one majority, and checks that this majority keeps writing. The other
 * links work in both directions, in one or in none, and in some runs that keeps changing.
 */
export function scheduleLastingPartition(scene: SimulationContext): void {
  const { world, plan } = scene;
  const next = world.chance.stream(drawKinds.plan, 301);
  // Some partitions begin before the first election.
  const cutMs = next() < 0.1 ? 0 : (3 + next()) * plan.electionTimeoutMs;
  if (cutMs >= plan.chaosMs) return;
  world.time.at(cutMs, () => {
    const majority = drawMajority(scene, next);
    const redrawMs = pick([0, 0, 0, 0.5, 2, 6], next()) * plan.electionTimeoutMs;
    let cuts: ReadonlySet<string>;
    const cut = (): void => {
      if (world.time.nowMs >= plan.chaosMs) return;
      const drawn = (cuts = drawCuts(plan.voters, majority, next));
      world.network.block('lasting partition', (from, to) => drawn.has(`${from}>${to}`));
      if (redrawMs > 0) world.time.at(world.time.nowMs + redrawMs * next(), cut);
    };
    cut();
    checkWrites(scene, majority, () => [...cuts].join(' '));
  });
}

/** Draws a smallest majority. Most of them lack the leader, which would otherwise just continue. */
function drawMajority({ cluster, plan }: SimulationContext, next: () => number): readonly MemberId[] {
  const outsider = next() < 0.8 ? cluster.leader : undefined;
  const ids = cluster.voters.filter((member) => member !== outsider).map(({ id }) => id);
  while (ids.length > Math.floor(plan.voters / 2) + 1) ids.splice(Math.floor(next() * ids.length), 1);
  return ids;
}

/** Returns the blocked directions, each as "from>to". */
function drawCuts(voters: number, majority: readonly MemberId[], next: () => number): ReadonlySet<string> {
  const cutShare = pick([0.5, 0.7, 0.85], next());
  const oneWayShare = pick([0, 0.5, 1], next());
  const cuts = new Set<string>();
  for (let a = 1; a <= voters; a++)
    for (let b = 1; b < a; b++) {
      if ((majority.includes(a) && majority.includes(b)) || next() >= cutShare) continue;
      const both = [`${a}>${b}`, `${b}>${a}`];
      for (const direction of next() < oneWayShare ? [pick(both, next())] : both) cuts.add(direction);
    }
  return cuts;
}

/** Writes at each member of the majority in turn. The workload's clients would add their own timeouts to a pause. */
function checkWrites({ world, cluster, plan }: SimulationContext, majority: readonly MemberId[], cuts: () => string): void {
  const { time, ledger } = world;
  let succeededAtMs = time.nowMs;
  const write = (ordinal: number): void => {
    if (time.nowMs >= plan.chaosMs) return;
    if (time.nowMs - succeededAtMs > maxPauseTimeouts * plan.electionTimeoutMs) {
      const pause = `no write succeeded for ${maxPauseTimeouts} election timeouts`;
      ledger.violate('progress', `${pause}, although members ${majority.join(', ')} are fully connected. Blocked: ${cuts()}`);
      return;
    }
    const { process, replica } = cluster.member(at(majority, ordinal % majority.length));
    process?.input(() =>
      replica?.submit(encodeNoopTxn(`probe ${ordinal}`), process.host.monotonicMs() + plan.electionTimeoutMs, (error) => {
        if (error === undefined) succeededAtMs = time.nowMs;
      }),
    );
    time.at(time.nowMs + plan.electionTimeoutMs / writesPerTimeout, () => write(ordinal + 1));
  };
  write(0);
}
