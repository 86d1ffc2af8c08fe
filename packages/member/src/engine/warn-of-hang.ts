import type { Host } from '@quorate/interface';
import { defaultElectionTimeoutMs } from '@quorate/runtime/internal';

/** Whom to tell that a call hangs, in an engine that no replica is watching. */
export interface HangWarning {
  readonly host: Pick<Host, 'at' | 'monotonicMs'>;
  readonly report: (text: string) => void;
  readonly electionTimeoutMs?: number | undefined;
}

/** Warns after as long as a replica would, unless the returned timer is canceled. */
export function warnOfHang(
  method: string,
  { host, report, electionTimeoutMs = defaultElectionTimeoutMs }: HangWarning,
): { cancel(): void } {
  const limitMs = 5 * Math.max(400, electionTimeoutMs);
  const text = `the engine has not finished its ${method} for ${limitMs} ms. Check the engine's disk.`;
  return host.at(host.monotonicMs() + limitMs, () => report(text));
}
