import { coreTime, resolveOptions } from '@quorate/interface';
import type { CoreKind, MessageCodec, OptionTable } from '@quorate/interface';
import { IdleTime } from './idle-time.ts';
import { QuiescingCore } from './quiescing-core.ts';
import { describeSignal, QuiesceSignal, withSignals } from './signals.ts';
import type { QuiesceMessage } from './signals.ts';

/** The options of {@link quiescing}. */
export interface QuiesceOptions {
  /** How long a leader must have had no work before its group quiesces. Default 2000. It must exceed a round trip. The time shrinks to a sixteenth while many groups wake. */
  readonly afterMs: number;
}

const table: OptionTable<QuiesceOptions> = { of: 'quiescing', defaults: { afterMs: 2000 }, rules: { afterMs: coreTime } };

/**
 * Wraps a protocol so that an idle group quiesces: its members have no timers and send nothing until one of them gets an input.
 * All members of a group must use the wrapper. Throws a `RangeError` (`E_USAGE`) if an option is invalid.
 *
 * A quiescent group cannot notice silence. Its transport must close the link to a silent peer, as a node's network does.
 */
export function quiescing<M>(
  core: CoreKind<M>,
  codec: MessageCodec<M>,
  options: Partial<QuiesceOptions> = {},
): { readonly core: CoreKind<QuiesceMessage<M>>; readonly codec: MessageCodec<QuiesceMessage<M>> } {
  const idleTime = new IdleTime(resolveOptions(table, options).afterMs);
  return {
    core: {
      ...core,
      create: (setup) => new QuiescingCore(core, setup, idleTime),
      describe: (message) => (message instanceof QuiesceSignal ? describeSignal(message) : core.describe(message)),
    },
    codec: withSignals(codec),
  };
}
