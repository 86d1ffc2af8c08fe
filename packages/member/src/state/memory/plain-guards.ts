import { decodeText } from '@quorate/interface';
import type { Stamp, StateMachine } from '@quorate/interface';
import { isPromise } from '@quorate/runtime/internal';
import type { PatchedState } from '../mutations/patched-state.ts';
import type { Output, StateDefinition } from '../state-definition.ts';
import { maxListItems, maxObjectKeys, tooManyItems, tooManyKeys } from '../state-limits.ts';
import { plainSize, stateWeight } from './plain-size.ts';
import { tryWithLessStack } from './stack-trial.ts';
import { StateDraft } from './state-draft.ts';

/** A command needs so many values to fill the stack by recursion over them, or so many bytes by a text that is spread. */
const large = { values: 1000, bytes: 65_536 } as const;
const [comma, bracket, brace] = [0x2c, 0x5b, 0x7b];
const discard: Output = { emit: () => undefined };

interface PlainGuards extends Required<Pick<StateMachine, 'memoryUse' | 'grows'>> {
  /** Throws if a command would overflow the stack of `apply`, and so stop every member, or take an object or a list beyond its limit. */
  readonly checkEffect: (command: Uint8Array, stamp: Pick<Stamp, 'clusterMs' | 'wallMs' | 'version'>) => void;
}

/** Returns the methods that keep a plain state within the heap and the stack. */
export function plainGuards<State extends object, Command>(
  definition: Pick<StateDefinition<State, Command, unknown, never>, 'apply' | 'trial'>,
  current: () => State,
  patches: Pick<PatchedState, 'bytes' | 'grows'>,
): PlainGuards {
  const tryOnDraft = (command: Uint8Array, stamp: Stamp, draft = new StateDraft(current())): StateDraft<State> => {
    const reply = definition.apply(draft.state, JSON.parse(decodeText(command) ?? '') as Command, stamp, discard);
    // An async function is reported when the command is applied. Unhandled, its rejection here would end the process first.
    if (isPromise(reply)) reply.then(undefined, () => undefined);
    return draft;
  };
  let bytes = 0;
  /** The sizes of the objects and lists that have reached half of their limit: as last measured, plus what the commands since should add. */
  let counts: WeakMap<object, number> | undefined;
  const onCount = (owner: object, count: number): unknown =>
    2 * count >= limitOf(owner) && (counts ??= new WeakMap()).set(owner, count);
  return {
    memoryUse() {
      try {
        counts = undefined;
        bytes = stateWeight * (patches.bytes ?? plainSize(current(), onCount));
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
    checkEffect(command, stamp) {
      if (!(definition.trial ?? (counts !== undefined || isLarge(command)))) return;
      const draft = new StateDraft(current());
      tryWithLessStack(command.length, () => tryOnDraft(command, { ordinal: 0, index: 0, ...stamp }, draft));
      if (counts !== undefined) addGains(counts, draft);
    },
  };
}

function limitOf(owner: object): number {
  return Array.isArray(owner) ? maxListItems : maxObjectKeys;
}

/** Adds the effect of a command to the counts. Throws, and adds nothing, if it would take one of them beyond its limit. */
function addGains(counts: WeakMap<object, number>, draft: StateDraft<object>): void {
  const next = new Map<object, number>();
  for (const [owner, gain] of draft.gains()) {
    const count = counts.get(owner);
    if (count === undefined) continue;
    if (gain > 0 && count + gain > limitOf(owner))
      throw new RangeError(Array.isArray(owner) ? tooManyItems('a list', count + gain) : tooManyKeys('an object', count + gain));
    next.set(owner, count + gain);
  }
  for (const [owner, count] of next) counts.set(owner, count);
}

function isLarge(json: Uint8Array): boolean {
  if (json.length < 2 * large.values || json.length >= large.bytes) return json.length >= large.bytes;
  let values = 0;
  for (const byte of json) if (byte === comma || byte === bracket || byte === brace) values += 1;
  return values >= large.values;
}
