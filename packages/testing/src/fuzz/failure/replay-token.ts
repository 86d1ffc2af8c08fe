import { argumentError, crc32, encodeText } from '@quorate/interface';
import type { Plan } from '@quorate/simulator';
import { shrinkPlan } from '../shrink/shrink-plan.ts';

/**
 * How a shrunk plan came about. The shrinker is deterministic, so its answers lead from the seed's plan to the same result again,
 * and are far shorter than that plan.
 */
export interface ShrinkPath {
  readonly protocol: string;
  readonly seed: number;
  readonly seconds: number;
  readonly failedAtMs: number;
  /** For each plan that the shrinker tried, true if it still failed. */
  readonly answers: readonly boolean[];
}

/** Returns the value of the option `replay` for a shrunk plan. */
export function replayToken({ protocol, seed, seconds, failedAtMs, answers }: ShrinkPath, plan: Plan): string {
  // The leading 1 preserves leading zeros.
  const bits = BigInt(`0b1${answers.map(Number).join('')}`).toString(16);
  return [protocol, seed, seconds, Math.ceil(failedAtMs), bits, checksumOf(plan)].join(':');
}

/**
 * Rebuilds the plan of a token. `planOf` returns the plan of a seed, or undefined for an unknown protocol. Rejects with `E_USAGE`
 * if the token is malformed or leads to another plan than it did.
 */
export async function replayedPlan(
  token: string,
  planOf: (protocol: string, seed: number, seconds: number) => Plan | undefined,
): Promise<{ readonly protocol: string; readonly plan: Plan }> {
  const match = /^(.+):(\d{1,16}):(\d{1,5}):(\d+):([\da-f]+):([\da-f]+)$/u.exec(token);
  if (match === null) throw argumentError(`replay is ${JSON.stringify(token)}. Copy it whole from the message of a failure.`);
  const [, protocol = '', seed, seconds, failedAtMs, bits, checksum] = match;
  const first = planOf(protocol, Number(seed), Number(seconds));
  if (first === undefined) throw argumentError(`replay needs the protocol ${protocol}. Add it to the option protocols.`);
  const answers = BigInt(`0x${bits}`).toString(2).slice(1);
  let asked = 0;
  const stillFails = (): boolean => answers[asked++] === '1';
  const { plan } = await shrinkPlan(first, { mostRuns: answers.length, failedAtMs: Number(failedAtMs), stillFails });
  if (checksumOf(plan) === checksum) return { protocol, plan };
  const cause = 'it was changed, or comes from other options or another version of Quorate';
  throw argumentError(`replay does not lead to the run that failed: ${cause}. Remove it to search for the failure again.`);
}

function checksumOf(plan: Plan): string {
  return (crc32(encodeText(JSON.stringify(plan)), 0) >>> 16).toString(16);
}
