import type { ApplySink, Stamp } from '@quorate/interface';
import { beginStep } from './begin-step.ts';
import { handlers } from './commands.ts';
import type { HealthState } from './health-state.ts';
import { decodeJson, encodeJson } from './json.ts';
import type { Sliced } from './slices.ts';
import type { HealthEvent, Step } from './step.ts';

type Handler = (step: Step, command: object) => unknown;

const handlerOf = new Map(Object.entries(handlers) as [string, Handler][]);
const eventsPerBatch = 256;

/** Applies a command, replies, and then passes its events to `publish` in batches. */
export function* runCommand(
  state: HealthState,
  bytes: Uint8Array,
  stamp: Stamp,
  out: ApplySink,
  publish: (events: readonly HealthEvent[]) => void,
): Sliced {
  const command = decodeJson(bytes) as { readonly op?: string } | null | undefined;
  const events: HealthEvent[] = [];
  const step = yield* beginStep(state, stamp, (event) => events.push(event));
  const result = command && handlerOf.get(command.op ?? '')?.(step, command);
  const reply = result instanceof Iterator ? yield* result as Sliced<unknown> : result;
  if (out.awaited) out.reply(encodeJson(reply));
  for (let start = 0; start < events.length; start += eventsPerBatch) {
    const batch = events.slice(start, start + eventsPerBatch);
    publish(batch);
    yield batch.length;
  }
}
