import type { CoreKind, StateMachine } from '@quorate/interface';
import { builtInCore } from '../../config/create-parts.ts';
import { median } from '../../measure/statistics/median.ts';
import type { Outage } from '../../report/result/many-groups.ts';

/** The time without calls after which groups are certainly quiescent: their idle time of 2 s, and a margin. */
export const quiescentAfterMs = 3000;

/** Loads a protocol with its default timers. */
export function coreOf(protocol: string): Promise<CoreKind<never>> {
  return builtInCore(protocol, { electionTimeoutMs: 1000, heartbeatMs: 100 });
}

/** Summarises the times after a loss at which each group acknowledged a write again. */
export function outageOf(led: number, timesMs: readonly number[]): Outage {
  return { led, medianMs: median(timesMs), lastMs: timesMs.reduce((a, b) => Math.max(a, b), 0) };
}

const nothing = new Uint8Array(0);

/** Creates a state machine that only counts its commands, so that a measurement shows the cost of the library. */
export function counter(): StateMachine {
  let count = 0;
  const encoded = (): Uint8Array => new Uint8Array(Float64Array.of(count).buffer);
  return {
    name: 'counter',
    version: 1,
    apply(_command, _stamp, out) {
      count += 1;
      out.reply(nothing);
    },
    query: encoded,
    snapshot() {
      const chunks = [encoded()];
      return { next: () => chunks.pop(), close() {} };
    },
    restore() {
      const bytes: number[] = [];
      return {
        write: (chunk) => void bytes.push(...chunk),
        finish: () => void (count = new Float64Array(Uint8Array.from(bytes).buffer)[0] ?? 0),
      };
    },
  };
}
