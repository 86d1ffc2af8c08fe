import { isFailure } from '@quorate/interface';
import { loadProtocol, readProtocolOptions } from '@quorate/server/internal';
import type { Problem } from '@quorate/server/service';
import { refuse } from '../../sites/site-flags.ts';
import type { CompareChoices, SweepPoint } from '../compare/compare-plan.ts';
import type { Times } from '../simulated/variants.ts';

/** A member's timers, with the value of `--read-lease`. */
export type LeaseTimes = Times & { readonly leaseMs?: number };

/** Returns the options of a built-in core for these timers. The drift is the default of `--max-clock-drift`. */
export function coreTimers({ electionTimeoutMs, heartbeatMs, leaseMs = 0 }: LeaseTimes): Times {
  return { electionTimeoutMs, heartbeatMs, ...(leaseMs > 0 && { lease: { durationMs: leaseMs, maxDrift: 0.05 } }) };
}

/** Adds `--protocol-options` and the lease to the choices, after checking them against every system and cluster size. Rejects with a `Refusal`. */
export async function withProtocolOptions(
  choices: CompareChoices,
  entries: readonly string[],
  points: readonly SweepPoint[],
  { electionTimeoutMs, heartbeatMs, leaseMs = 0 }: LeaseTimes,
): Promise<CompareChoices> {
  const problems: Problem[] = [];
  const { protocolOptions } = readProtocolOptions(entries, undefined, problems);
  if (problems.length > 0) refuse(problems.map(({ code, text }) => `${code}: ${text}`).join('\n'));
  if (protocolOptions === undefined && leaseMs === 0) return choices;
  if (leaseMs > 0 && (leaseMs < 2 * heartbeatMs || leaseMs > electionTimeoutMs))
    refuse(
      `E_FLAG_RANGE: --read-lease is ${leaseMs}. Give from two heartbeats to the election timeout: ${2 * heartbeatMs} to ${electionTimeoutMs}.`,
    );
  const flag = protocolOptions === undefined ? '--read-lease' : '--protocol-options';
  const advice = 'Pass the options in the config.';
  for (const { name, parts, builtIn, config, limits = '' } of choices.systems) {
    if (parts.protocol !== builtIn.protocol + limits)
      refuse(`E_FLAG_CONFLICT: ${flag} applies only to built-in protocols, and ${name} has its own core or codec. ${advice}`);
    if (protocolOptions === undefined) continue;
    const choose = config === undefined ? 'choose the protocol with --protocols' : 'pass them in the config';
    const loaded = await loadProtocol(builtIn.protocol, { electionTimeoutMs, heartbeatMs, protocolOptions }, choose);
    if (isFailure(loaded)) refuse(`${loaded.code}: for ${builtIn.protocol}, ${loaded.text}`);
    const problem = points.map(({ members }) => loaded.core.votersProblem?.(members)).find(Boolean);
    if (problem !== undefined) refuse(`E_QUORUM_SIZES: ${problem}. Correct --protocol-options, or the number of members.`);
  }
  const impure = `This table cannot apply ${flag}. ${advice}`;
  return { ...choices, protocolOptions, leaseMs, systems: choices.systems.map((system) => ({ impure, ...system })) };
}
