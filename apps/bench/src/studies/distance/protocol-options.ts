import { isFailure } from '@quorate/interface';
import { loadProtocol, readProtocolOptions } from '@quorate/server/internal';
import type { Problem } from '@quorate/server/service';
import { usageExit } from '../../cli/exit-codes.ts';
import type { CompareChoices, SweepPoint } from '../compare/compare-plan.ts';
import type { Times } from '../simulated/variants.ts';
import { Refusal } from '../virtual/study.ts';

/** Adds `--protocol-options` to the choices, after checking it against every system and cluster size. Rejects with a `Refusal`. */
export async function withProtocolOptions(
  choices: CompareChoices,
  entries: readonly string[],
  points: readonly SweepPoint[],
  { electionTimeoutMs, heartbeatMs }: Times,
): Promise<CompareChoices> {
  const problems: Problem[] = [];
  const { protocolOptions } = readProtocolOptions(entries, undefined, problems);
  if (problems.length > 0) throw new Refusal(problems.map(({ code, text }) => `${code}: ${text}`).join('\n'), usageExit);
  if (protocolOptions === undefined) return choices;
  for (const { name, parts, builtIn, config } of choices.systems) {
    if (parts.protocol !== builtIn.protocol)
      throw new Refusal(
        `E_FLAG_CONFLICT: --protocol-options applies only to built-in protocols, and ${name} has its own core or codec. Pass the options in the config.`,
        usageExit,
      );
    const choose = config === undefined ? 'choose the protocol with --protocols' : 'pass them in the config';
    const loaded = await loadProtocol(builtIn.protocol, { electionTimeoutMs, heartbeatMs, protocolOptions }, choose);
    if (isFailure(loaded)) throw new Refusal(`${loaded.code}: for ${builtIn.protocol}, ${loaded.text}`, usageExit);
    const problem = points.map(({ members }) => loaded.core.votersProblem?.(members)).find(Boolean);
    if (problem !== undefined)
      throw new Refusal(`E_QUORUM_SIZES: ${problem}. Correct --protocol-options, or the number of members.`, usageExit);
  }
  const impure = 'This table cannot apply --protocol-options. Pass the options in the config.';
  return { ...choices, protocolOptions, systems: choices.systems.map((system) => ({ impure, ...system })) };
}
