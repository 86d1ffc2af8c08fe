import { decodeText } from '@quorate/interface';
import { fieldsOf, isPromise } from '@quorate/runtime/internal';
import type { Patches } from '@quorate/replica/internal';
import type { Timed } from '../state/deploys/plain-deploys.ts';
import { directStore } from '../state/mutations/patches/store.ts';
import { plainProblem } from '../state/plain-data.ts';
import { Views } from '../state/read-only.ts';
import { refusingLost } from '../state/shape/lost-fields.ts';
import type { StateShape } from '../state/shape/state-shape.ts';
import { encodeQueryAnswer, isQuery } from './query-messages.ts';
import type { QueryAnswer } from './query-messages.ts';
import type { Queries, QueryStamp } from './query-types.ts';

/** What `PlainReads` uses of its state machine. */
interface ReadParts<State> {
  readonly current: () => readonly [state: State, stamp: QueryStamp];
  readonly text: () => Uint8Array;
  readonly timed: Timed;
  readonly describe: (error: unknown) => string;
  readonly patches: Pick<Patches, 'callLimit' | 'history'>;
  readonly shape: Pick<StateShape, 'versionProblem' | 'lostFields'>;
}

/** Says what a read asks for. Any other request gets an empty reply, and serves only as a read barrier. */
export function readKind(request: Uint8Array): 'query' | 'state' | undefined {
  if (isQuery(request)) return 'query';
  return request.length > 0 && decodeText(request) === 'state' ? 'state' : undefined;
}

/** Answers the reads of a plain state. */
export class PlainReads<State extends object> {
  readonly #queries: Queries<State>;
  readonly #parts: ReadParts<State>;
  /** The state's text, or why it has none. All reads share it until the state changes. */
  #whole: { readonly text: Uint8Array } | { readonly error: unknown } | undefined;

  constructor(queries: Queries<State> | undefined, parts: ReadParts<State>) {
    this.#queries = queries ?? {};
    this.#parts = parts;
  }

  /** Must be called with each change of the state. */
  changed(): void {
    this.#whole = undefined;
  }

  answer(request: Uint8Array): Uint8Array {
    const kind = readKind(request);
    if (kind === undefined) return new Uint8Array(0);
    if (kind === 'query') return encodeQueryAnswer(this.#run(JSON.parse(decodeText(request) ?? '') as { type: string }));
    try {
      this.#whole ??= { text: this.#parts.text() };
    } catch (error) {
      this.#whole = { error };
    }
    if ('error' in this.#whole) throw this.#whole.error;
    return this.#whole.text;
  }

  #run(query: { readonly type: unknown }): QueryAnswer {
    const { type } = query;
    // A type that is no text must not be converted to one, or it would pass a guard that compares it.
    const run = typeof type === 'string' && Object.hasOwn(this.#queries, type) ? this.#queries[type] : undefined;
    const name = `the query ${JSON.stringify(type)}`;
    if (run === undefined) {
      const known = Object.keys(this.#queries).join(', ') || 'none';
      return {
        error: [
          'E_VERSION',
          `the member lacks ${name} (it has: ${known}). Correct the type, or deploy the query to all members first.`,
        ],
      };
    }
    const tooOld = this.#parts.shape.versionProblem();
    if (tooOld !== undefined) return { error: ['E_VERSION', tooOld] };
    const views = new Views(this.#parts.patches);
    const { meter } = views;
    try {
      const [state, stamp] = this.#parts.current();
      views.onMissing = refusingLost(this.#parts.shape.lostFields(), state, directStore);
      const result = this.#parts.timed('query', type as string, () => run(views.of(state) as State, query as never, stamp));
      // The caller is told of the promise below. Unhandled, its rejection would end the member's process.
      if (isPromise(result)) result.then(undefined, () => undefined);
      const problem = plainProblem(result, 'answer', 'result');
      // The query may have caught the meter's error, which the meter then throws again.
      meter.add(0);
      if (problem === undefined) return { result };
      return { error: ['E_STATE_MACHINE', `${name} must return a JSON value synchronously, but its ${problem}.`] };
    } catch (error) {
      if (meter.problem !== undefined) return { error: ['E_TOO_LARGE', meter.problem] };
      return { error: ['E_STATE_MACHINE', `${name} threw ${this.#parts.describe(error)}`], thrown: fieldsOf(error) };
    }
  }
}

/** Returns the problems of the `queries` of a definition, as clauses for an error. */
export function queryProblems(queries: object | undefined): readonly string[] {
  return Object.entries(queries ?? {})
    .filter(([, run]) => Object.prototype.toString.call(run) !== '[object Function]')
    .map(([type]) => `queries.${type} must be a synchronous function`);
}
