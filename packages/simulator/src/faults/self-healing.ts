import type { Config, MemberId } from '@quorate/interface';
import { healAfterMs } from '../cluster/assembly.ts';
import type { SimMember } from '../cluster/sim-member.ts';
import type { Action, FaultKind } from '../plan/action.ts';
import type { Plan } from '../plan/plan.ts';
import type { FaultContext } from './fault-context.ts';

/** Faults that neither make the leader suspect a member nor delay a membership change. */
const harmlessKinds: ReadonlySet<FaultKind> = new Set(['client-cut', 'client-pause', 'wall-jump', 'wall-strobe']);

/** Returns the time within which a stable leader must suspect a dead voter, wait for it, and commit its replacement. */
export function healingBoundMs({ electionTimeoutMs }: Plan): number {
  return electionTimeoutMs + healAfterMs + 1000;
}

/** True if self-healing is on in this plan, with the learners as standbys. */
export function healsItself({ actions }: Plan): boolean {
  return actions.some(({ kind }) => kind === 'dead-voter');
}

/**
 * Kills voters of a self-healing cluster and checks the leader's reaction. The number of voters must never change. If no other
 * fault interferes, only the dead voter may be replaced, and neither too early nor too late.
 */
export class SelfHealingCheck {
  private readonly nemesis: FaultContext;
  private readonly diedAtMs = new Map<MemberId, number>();
  /** True as long as a single dead voter is the only relevant fault that has taken effect. */
  private isUndisturbed = true;

  constructor(nemesis: FaultContext) {
    this.nemesis = nemesis;
    const { plan, world, cluster } = nemesis;
    if (!healsItself(plan)) return;
    cluster.standbys.push(...cluster.genesis.learners.map((id) => `n${id}`));
    const hasOperator = plan.actions.some(({ kind }) => kind === 'reconfigure');
    world.ledger.add({
      struck: ({ kind }) => {
        if (!harmlessKinds.has(kind) && (kind !== 'dead-voter' || this.diedAtMs.size > 1)) this.isUndisturbed = false;
      },
      event: (_leader, event) => {
        if (event.type !== 'config' || event.stage !== 'proposed') return;
        const config = event.config.next ?? event.config;
        if (!hasOperator) this.checkVoters(config);
        if (this.isUndisturbed) this.checkReplaced(config);
      },
    });
  }

  strike(action: Action, target: SimMember): boolean {
    const { cluster, plan, supervisor, world } = this.nemesis;
    if (!cluster.voters.includes(target) || !supervisor.end(target, action.amount < 0.5, action.forMs)) return false;
    this.diedAtMs.set(target.id, world.time.nowMs);
    const { leader } = cluster;
    const role = leader?.record.role;
    const boundMs = healingBoundMs(plan);
    // With the small message limits of some plans, a standby may never catch up with the clients' writes.
    const isDue = role?.settled === true && action.forMs >= boundMs && plan.limits.core === undefined;
    if (!isDue || cluster.standbys.length === 0 || leader?.parts?.detector === undefined) return true;
    this.nemesis.later(boundMs, () => {
      if (this.isUndisturbed && leader.record.role === role && cluster.voters.includes(target))
        world.ledger.violate(
          'true-healing',
          `member ${target.id} has been dead for ${boundMs} ms, but no standby has replaced it`,
        );
    });
    return true;
  }

  private checkVoters({ id, voters }: Config): void {
    const { cluster, world } = this.nemesis;
    if (voters.length !== cluster.genesis.voters.length)
      world.ledger.violate(
        'true-healing',
        `self-healing changed the number of voters: configuration ${id} has voters ${voters.join()}`,
      );
  }

  private checkReplaced({ voters }: Config): void {
    const { cluster, plan, world } = this.nemesis;
    for (const id of cluster.configs.newest.voters.filter((voter) => !voters.includes(voter))) {
      // With a slow event loop a member can fall so far behind its inputs that it looks dead without any fault.
      const queued = cluster.voters.find((member) => member.id === id)?.process?.mostQueued ?? 0;
      if ((queued / plan.loop.inputsPerTurn) * plan.loop.turnMs >= healAfterMs) continue;
      const deadMs = world.time.nowMs - (this.diedAtMs.get(id) ?? world.time.nowMs);
      if (deadMs < healAfterMs)
        world.ledger.violate(
          'true-healing',
          `member ${id} was replaced too early, after only ${Math.round(deadMs)} ms of downtime`,
        );
    }
  }
}
