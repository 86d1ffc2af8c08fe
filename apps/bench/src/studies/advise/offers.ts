import type { SystemDescription } from '../../config/describe-config.ts';
import type { Needs, Quorums } from '../../report/studies/advice-result.ts';
import { simulatedParts } from '../virtual/simulated-parts.ts';
import type { TrialPlan } from '../virtual/trials.ts';

/** Asks for the declarations of a system's core. */
export interface OfferRequest extends TrialPlan {
  readonly memberCounts: readonly number[];
  readonly reads?: Needs['reads'];
}

/** What can be chosen about a system. */
export interface Offer {
  /** Empty if its leader is fixed. */
  readonly quorums: readonly Quorums[];
  /** Present if the core keeps its timers, whatever the flags say. */
  readonly ownTimeoutMs: number | undefined;
}

/** No core has these timers by accident. */
const probe = { electionTimeoutMs: 10_007, heartbeatMs: 1009 };

/** Reads what a system offers. It runs in a child process, because it creates the core. Rejects with a `Fault`. */
export async function offerOf({ system, memberCounts, reads }: OfferRequest): Promise<Offer> {
  const quorums: Quorums[] = [];
  let ownTimeoutMs;
  for (const members of memberCounts) {
    const { core } = await simulatedParts(system, members, probe);
    if (core.electionTimeoutMs !== probe.electionTimeoutMs) ownTimeoutMs = core.electionTimeoutMs;
    if (core.abilities.failover === false || core.votersProblem?.(members) !== undefined) continue;
    const majority = Math.floor(members / 2) + 1;
    const needed = core.votersNeeded?.(members) ?? majority;
    quorums.push({ members, commit: core.quorumSizes === undefined ? needed : core.quorumSizes.q2 || majority, needed });
    // A config fixes the options of its systems.
    if (system.config === undefined && core.quorumSizes !== undefined)
      for (let commit = 2; commit < majority; commit++) quorums.push({ members, commit, needed: members + 1 - commit });
  }
  const methods = reads?.methods.filter((method) => method !== 'lease' || !hasOwnParts(system));
  return { quorums: quorums.flatMap((sizes) => methods?.map((method) => ({ ...sizes, reads: method })) ?? sizes), ownTimeoutMs };
}

/** True if flags cannot describe a system, and therefore cannot give it a lease either. */
export function hasOwnParts({ parts, builtIn }: SystemDescription): boolean {
  return parts.protocol !== builtIn.protocol || parts.storage !== builtIn.storage;
}

/** The options that give a system these quorums, or undefined if it has them anyway. */
export function optionsOf(system: SystemDescription, { commit, needed }: Quorums): Readonly<Record<string, number>> | undefined {
  return system.config === undefined && commit !== needed ? { q1Size: needed, q2Size: commit } : undefined;
}
