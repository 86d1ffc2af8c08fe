import { argumentError, encodeText } from '@quorate/interface';
import type { Stamp } from '@quorate/interface';
import { fieldsOf, isError, isPromise } from '@quorate/runtime/internal';
import type { CallMeter } from '../memory/call-meter.ts';
import { plainSize } from '../memory/plain-size.ts';
import { isStackOverflow } from '../memory/stack-trial.ts';
import { checkPlain, textOf } from '../plain-values.ts';
import type { OnMissing } from '../shape/lost-fields.ts';
import type { StateDefinition } from '../state-definition.ts';
import { LimitError, recordWrites } from './draft/record-writes.ts';
import { encodingSize } from './draft/value-sizes.ts';
import type { Effects } from './patches/patch-format.ts';
import type { Store } from './patches/store.ts';
import { withCopies } from './patches/writes.ts';
import type { Refusal } from './refusals.ts';

export type Mutations = Pick<StateDefinition<object, unknown, unknown>, 'name' | 'apply' | 'prepare' | 'runsOnLeader'>;

/** The effects of a mutation, and its writes in the form in which the leader applies them. */
export interface Outcome extends Effects {
  readonly resolved: Effects['writes'];
  /** The heap that those writes hold until they are applied. */
  readonly heldBytes: number;
}

/** Is told of an exception that points to a mistake in a mutation, with the text that the caller gets. */
export type OnBug = (command: unknown, text: string) => void;

/** The language throws these errors. A program that refuses a call throws `Error`, `RangeError`, a class of its own, or an error with a `code`. */
export const languageErrors: ReadonlySet<unknown> = new Set(['TypeError', 'ReferenceError', 'SyntaxError', 'URIError']);
const replyAdvice =
  'An arrow function without braces returns the value that it assigns. If the caller needs no reply, write (state) => { state.list = …; }. Otherwise return less.';
const maxTextLength = 2000;
const cloneAdvice = ' The state in a mutation is a proxy: copy a part of it with JSON.parse(JSON.stringify(part)).';

/**
 * Runs a mutation on a draft. An exception becomes an answer without writes, which goes through the log like any other: the state on which it
 * rests may never commit.
 */
export function runMutation(
  definition: Mutations,
  on: {
    state: object;
    view: Store;
    meter: CallMeter;
    maxBytes: number;
    onBug?: OnBug | undefined;
    onMissing?: OnMissing | undefined;
  },
  command: unknown,
  stamp: Stamp,
): Outcome {
  const { state, view, meter } = on;
  const events: string[] = [];
  let answer = '{}';
  let thrown: Refusal['thrown'];
  let isOver = false;
  let replyBytes = 0;
  const emit = (event: object): void => {
    if (isOver) throw argumentError('emit() was called after the mutation had returned. Call it within the mutation.');
    events.push(meteredJson(event, 'event', meter));
  };
  const encodeReply = (reply: unknown): void => {
    const before = meter.bytes;
    // If the meter ends the call in this function, the reply is the reason, unless the mutation has caught the meter's error before.
    if (meter.problem === undefined) replyBytes = Infinity;
    answer = `{"reply":${meteredJson(reply, 'answer', meter)}}`;
    replyBytes = meter.bytes - before;
  };
  const mutate = (draft: object): void => {
    try {
      const reply = definition.apply(draft, command, stamp, { emit });
      if (isPromise(reply)) {
        // The caller is told below. Unhandled, a rejection would end the process.
        reply.then(undefined, () => undefined);
        throw new TypeError('a mutation must be synchronous, but returned a promise');
      }
      if (reply !== undefined) encodeReply(reply);
    } catch (error) {
      // The error may hold parts of the draft, which end with this function.
      thrown = fieldsOf(error, Infinity);
      throw isError(error) ? error : JSON.stringify(thrown);
    }
  };
  try {
    const writes = recordWrites(state, view, mutate, meter, on.onMissing, { patchBytes: on.maxBytes });
    const resolved = withCopies(writes, state, view, (copy) => countCopy(plainSize(copy), meter));
    return { writes, resolved, heldBytes: meter.keptBytes, events, answer };
  } catch (error) {
    if (meter.problem !== undefined) {
      const advice = replyBytes > meter.bytes / 4 ? ` Its reply needs much of that memory. ${replyAdvice}` : '';
      return refused(`${meter.problem} Nothing was changed.${advice}`, { code: 'E_TOO_LARGE' });
    }
    if (error instanceof LimitError)
      return refused(`this mutation changed nothing, because ${error.message}`, { code: 'E_TOO_LARGE' });
    thrown ??= fieldsOf(error, Infinity);
    const why = textOf(error).slice(0, maxTextLength) + (thrown['name'] === 'DataCloneError' ? cloneAdvice : '');
    if (isBug(error)) on.onBug?.(command, why);
    return refused(`a mutation of ${definition.name} failed, and changed nothing: ${why}`, { code: 'E_STATE_MACHINE', thrown });
  } finally {
    isOver = true;
  }
}

function isBug(error: unknown): boolean {
  if (!isError(error)) return false;
  const { code } = error as { readonly code?: unknown };
  // `E_USAGE` reports a reply or an event that is not JSON, and the codes of Node's own errors begin with `ERR_`.
  if (code === 'E_USAGE' || error.name === 'DataCloneError' || isStackOverflow(error)) return true;
  const isPlain =
    code === undefined ? error.constructor.name === error.name : typeof code === 'string' && code.startsWith('ERR_');
  return isPlain && languageErrors.has(error.name);
}

/** Returns the refusal that replaces an outcome whose patch exceeds the limit. */
export function tooLarge({ answer }: Outcome, patchBytes: number, maxBytes: number): Outcome {
  const replyBytes = answer.startsWith('{"reply"') ? encodeText(answer).length : 0;
  const what = `the changes, events and reply of this mutation have ${patchBytes} bytes, but the limit is ${maxBytes}`;
  const advice =
    patchBytes - replyBytes > maxBytes ? 'Split the mutation.' : `Its reply has ${replyBytes} of those bytes. ${replyAdvice}`;
  return refused(`${what}. Nothing was changed. ${advice}`, { code: 'E_TOO_LARGE' });
}

function meteredJson(value: unknown, kind: 'answer' | 'event', meter: CallMeter): string {
  checkPlain(value, kind);
  meter.add(encodingSize(value));
  return JSON.stringify(value);
}

/** A copy is a few bytes in the patch, so no limit on patches sees it. It counts double, as it will in the state. */
function countCopy(bytes: number, meter: CallMeter): void {
  meter.keep(bytes, bytes);
}

export function refused(error: string, refusal: Refusal): Outcome {
  return { writes: [], resolved: [], heldBytes: 0, events: [], answer: JSON.stringify({ error, refusal }) };
}
