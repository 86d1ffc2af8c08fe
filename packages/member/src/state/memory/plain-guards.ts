import { decodeText } from '@quorate/interface';
import type { Stamp, StateMachine } from '@quorate/interface';
import { isPromise } from '@quorate/interface/internal';
import type { PatchedState } from '../mutations/patched-state.ts';
import type { Output, StateDefinition } from '../state-definition.ts';
import { plainSize } from './plain-size.ts';
import { tryWithLessStack } from './stack-trial.ts';
import { StateDraft } from './state-draft.ts';

/** A command needs so many values to fill the stack by recursion over them, or so many bytes by a text that is spread. */
const large = { values: 1000, bytes: 65_536 } as const;
const [comma, bracket, brace] = [0x2c, 0x5b, 0x7b];
/** A state counts double, because its snapshot is one text on the heap. */
const weight = 2;
const discard: Output = { emit: () => undefined };

interface PlainGuards extends Required<Pick<StateMachine, 'memoryUse' | 'grows'>> {
  /** Throws if a command would overflow the stack of `apply`, and so stop every member. */
  readonly checkStack: (command: Uint8Array, stamp: Pick<Stamp, 'clusterMs' | 'wallMs' | 'version'>) => void;
}

/** Returns the methods that keep a plain state within the heap and the stack. */
export function plainGuards<State extends object, Command>(
  definition: Pick<StateDefinition<State, Command, unknown, never>, 'apply' | 'trial'>,
  current: () => State,
  patches: Pick<PatchedState, 'bytes' | 'grows'>,
): PlainGuards {
  const tryOnDraft = (command: Uint8Array, stamp: Stamp): StateDraft<State> => {
    const draft = new StateDraft(current());
    const reply = definition.apply(draft.state, JSON.parse(decodeText(command) ?? '') as Command, stamp, discard);
    // An async function is reported when the command is applied. Unhandled, its rejection here would end the process first.
    if (isPromise(reply)) reply.then(undefined, () => undefined);
    return draft;
  };
  let bytes = 0;
  return {
    memoryUse() {
      try {
        bytes = weight * (patches.bytes ?? plainSize(current()));
      } catch {
        // Replies and snapshots report a state that contains itself. Its last size stands until it is repaired.
      }
      return { heapBytes: bytes, totalBytes: bytes };
    },
    grows(command, stamp) {
      try {
        return patches.grows() ?? tryOnDraft(command, stamp).growth() > 0;
      } catch {
        // The error may be the draft's own, so the effect is unknown.
        return undefined;
      }
    },
    checkStack(command, stamp) {
      if (definition.trial ?? isLarge(command))
        tryWithLessStack(command.length, () => tryOnDraft(command, { ordinal: 0, index: 0, ...stamp }));
    },
  };
}

function isLarge(json: Uint8Array): boolean {
  if (json.length < 2 * large.values || json.length >= large.bytes) return json.length >= large.bytes;
  let values = 0;
  for (const byte of json) if (byte === comma || byte === bracket || byte === brace) values += 1;
  return values >= large.values;
}
