import type { Host } from '@quorate/interface';
import type { ClientLoggedIn, ClientLogin } from '@quorate/runtime';
import { isRetryable } from './answer.ts';
import type { Answer } from './answer.ts';
import type { Reason } from './operation.ts';
import type { ResolvedClientOptions } from './options.ts';
import { Backoff } from './backoff.ts';

/** The login state of the current link. Each link needs its own login, and no operation is sent before it has succeeded. */
export class Login {
  readonly backoff: Backoff;
  readonly #message: ClientLogin | undefined;
  /**
   * The state is `unwanted` if the client has no credentials or the member does not authenticate. After `refused`, the next
   * operation triggers another login.
   */
  #state: 'unwanted' | 'due' | 'sent' | 'accepted' | 'refused' = 'unwanted';

  constructor({ user, password, token }: ResolvedClientOptions, host: Pick<Host, 'monotonicMs' | 'random'>) {
    this.backoff = new Backoff(host);
    this.#message = user === '' && token === '' ? undefined : { kind: 'client-login', user, password, token };
  }

  /** True if operations may be sent. */
  get isDone(): boolean {
    return this.#state === 'unwanted' || this.#state === 'accepted';
  }

  /** True while operations wait for the member to accept the login. */
  get isWaiting(): boolean {
    return this.#state === 'due' || this.#state === 'sent';
  }

  /**
   * Resets the state for a new link. The client logs in only if the member announces that it takes logins, because any other
   * member treats a login as a malformed frame.
   */
  linkUp(takesLogins: boolean): void {
    this.#state = takesLogins && this.#message !== undefined ? 'due' : 'unwanted';
  }

  /** Schedules another login if the last one was refused. Called for each new operation. */
  retry(): void {
    if (this.#state === 'refused') this.#state = 'due';
  }

  /** Returns the login message if one is due, and counts it as sent. */
  take(): ClientLogin | undefined {
    if (this.#state !== 'due') return undefined;
    this.#state = 'sent';
    return this.#message;
  }

  /** Handles the reply to a login. If it is a permanent refusal, returns the error with which all operations must fail. */
  answered({ code, text }: ClientLoggedIn): Reason | undefined {
    if (this.#state !== 'sent') return undefined;
    if (code === undefined) {
      this.#state = 'accepted';
      this.backoff.accepted();
      return undefined;
    }
    this.backoff.refused();
    this.#state = isRetryable(code) ? 'due' : 'refused';
    return isRetryable(code) ? undefined : { code, text, leader: undefined };
  }

  /**
   * Makes an `E_UNAUTHENTICATED` reply retryable, and schedules a new login. An accepted login becomes invalid when
   * authentication is turned on or the user is changed, so the result of the new login decides the operation's fate.
   */
  review(answer: Answer): Answer {
    if (answer.code !== 'E_UNAUTHENTICATED' || this.#state === 'unwanted' || this.#state === 'refused') return answer;
    if (this.#state === 'accepted') this.#state = 'due';
    return { ...answer, code: 'E_NOT_READY' };
  }
}
