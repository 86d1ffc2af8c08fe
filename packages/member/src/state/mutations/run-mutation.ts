import { argumentError } from '@quorate/interface';
import type { Stamp } from '@quorate/interface';
import { isPromise, jsonOf, textOf } from '../plain-values.ts';
import type { StateDefinition } from '../state-definition.ts';
import { recordWrites } from './draft/record-writes.ts';
import type { Effects } from './patches/patch-format.ts';
import type { View } from './patches/store.ts';
import { withCopies } from './patches/writes.ts';
import { fieldsOf, type Refusal } from './refusals.ts';

export type Mutations = Pick<StateDefinition<object, unknown, unknown>, 'name' | 'apply' | 'prepare' | 'runsOnLeader'>;

/** The effects of a mutation, and its writes in the form in which the leader applies them. */
export interface Outcome extends Effects {
  readonly resolved: Effects['writes'];
}

const maxTextLength = 2000;
const cloneAdvice = ' The state in a mutation is a proxy: copy a part of it with JSON.parse(JSON.stringify(part)).';

/**
 * Runs a mutation on a draft. An exception becomes an answer without writes, which goes through the log like any other: the state on which it
 * rests may never commit.
 */
export function runMutation(definition: Mutations, on: { state: object; view: View }, command: unknown, stamp: Stamp): Outcome {
  const events: string[] = [];
  let answer = '{}';
  let thrown: Refusal['thrown'];
  let isOver = false;
  const emit = (event: object): void => {
    if (isOver) throw argumentError('emit() was called after the mutation had returned. Call it within the mutation.');
    events.push(jsonOf(event, 'event'));
  };
  try {
    const writes = recordWrites(on.state, on.view, (draft) => {
      try {
        const reply = definition.apply(draft, command, stamp, { emit });
        if (isPromise(reply)) {
          // The caller is told below. Unhandled, a rejection would end the process.
          (reply as PromiseLike<unknown>).then(undefined, () => undefined);
          throw new TypeError('a mutation must be synchronous, but returned a promise');
        }
        if (reply !== undefined) answer = `{"reply":${jsonOf(reply, 'answer')}}`;
      } catch (error) {
        // The error may hold parts of the draft, which end with this function.
        thrown = fieldsOf(error);
        throw error instanceof Error ? error : JSON.stringify(thrown);
      }
    });
    return { writes, resolved: withCopies(writes, on.state, on.view), events, answer };
  } catch (error) {
    thrown ??= fieldsOf(error);
    const why = textOf(error).slice(0, maxTextLength) + (thrown['name'] === 'DataCloneError' ? cloneAdvice : '');
    return refused(`a mutation of ${definition.name} failed, and changed nothing: ${why}`, { code: 'E_STATE_MACHINE', thrown });
  } finally {
    isOver = true;
  }
}

export function refused(error: string, refusal: Refusal): Outcome {
  return { writes: [], resolved: [], events: [], answer: JSON.stringify({ error, refusal }) };
}
