import { ConsensusError, isBytes } from '@quorate/interface';
import type { Answers } from './client-answers.ts';
import type { GuardedLink } from './guarded-link.ts';
import type { ReplicaContext } from '../replica-context.ts';
import type { PollHandler } from '../replica-hooks.ts';

const rewritten = new ConsensusError(
  'E_PERMISSION',
  'watch and events need a client that may read the whole state, but the clientGuard rewrites that read. Use a client with more rights.',
  'not-applied',
);
const overloaded = new ConsensusError('E_OVERLOADED', 'too many polls are pending. Try again later.', 'not-applied');

/** The link that a poll arrived on. */
interface PollingClient {
  readonly guard: GuardedLink | undefined;
  readonly queries: Answers;
}

/** Authorizes the long polls of native clients, passes them to their handler, and bounds the memory that they take. */
export class ClientPolls<M> {
  readonly handler: PollHandler;
  private readonly member: ReplicaContext<M>;
  private pending = 0;

  constructor(member: ReplicaContext<M>, handler: PollHandler) {
    this.member = member;
    this.handler = handler;
  }

  take({ guard, queries }: PollingClient, token: number, request: Uint8Array): void {
    const { member } = this;
    const query = this.pending < member.options.limits.pendingReads ? this.check(guard, request) : overloaded;
    if (!isBytes(query)) return queries.answer(token, query, undefined);
    this.pending += 1;
    queries.expect(token, request.length);
    const done: Parameters<PollHandler['poll']>[1] = (answer) => {
      this.pending -= 1;
      member.callbacks.add(() => {
        if (queries.link.isGone) return;
        if (typeof answer !== 'function') return queries.answer(token, answer, undefined);
        // The client may have lost its rights while the poll was waiting.
        const checked = guard?.admit() ?? this.check(guard, request);
        if (!isBytes(checked)) return queries.answer(token, checked, undefined);
        const problem = queries.hasRoom ? undefined : overloaded;
        queries.answer(token, problem, problem === undefined ? answer() : undefined);
      });
    };
    this.handler.poll(request, done, query);
  }

  /** Returns the read that the poll stands for, as the guard and the member's state allow it. */
  private check(guard: GuardedLink | undefined, request: Uint8Array): Uint8Array | ConsensusError {
    const { guardedAs } = this.handler;
    const problem = this.member.stateProblem();
    if (problem !== undefined) return problem;
    const query = this.handler.queryOf?.(request);
    if (guard === undefined) return query ?? guardedAs;
    if (query !== undefined) return guard.check(query, 'query');
    const checked = guard.check(guardedAs.slice(), 'query');
    if (!isBytes(checked)) return checked;
    return checked.length === guardedAs.length && checked.every((byte, i) => byte === guardedAs[i]) ? guardedAs : rewritten;
  }
}
