import { decodeText } from '@quorate/interface';
import type { StateMachine } from '@quorate/interface';
import { decodeResult } from '../queries/query-messages.ts';
import { answerText } from '../state/plain-machine.ts';
import type { MemberChanges } from './member-changes.ts';
import { Throttle } from './waiting.ts';
import type { Selection } from './watch.ts';

interface SharedQuery {
  readonly throttle: Throttle;
  watchers: number;
  /** The last result, with the revision of the state on which the query ran. */
  last?: { readonly revision: number; readonly text: string | undefined };
}

/** Lets the identical watches of a query at one member share each run, and the pause after it. */
export class SharedQueries {
  readonly #changes: MemberChanges;
  readonly #machine: Pick<StateMachine, 'query'>;
  readonly #queries = new Map<string, SharedQuery>();

  constructor(changes: MemberChanges, machine: Pick<StateMachine, 'query'>) {
    this.#changes = changes;
    this.#machine = machine;
  }

  join(request: Uint8Array, stop: AbortSignal): Selection {
    const key = decodeText(request) ?? '';
    const shared: SharedQuery = this.#queries.get(key) ?? { throttle: new Throttle(this.#changes.clock), watchers: 0 };
    this.#queries.set(key, shared);
    shared.watchers += 1;
    stop.addEventListener('abort', () => {
      if (--shared.watchers === 0) this.#queries.delete(key);
    });
    // A result may depend on the time, so a watch takes none from before its beginning.
    let earlier = shared.last;
    const textOf = (): string | undefined => {
      const { revision } = this.#changes;
      if (shared.last?.revision !== revision || shared.last === earlier)
        shared.last = { revision, text: answerText(decodeResult(this.#machine.query(request))) };
      earlier = undefined;
      return shared.last.text;
    };
    return { throttle: shared.throttle, textOf };
  }
}
