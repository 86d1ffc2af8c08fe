import { ConsensusError, isBytes } from '@quorate/interface';
import type { CertificateCredentials, LinkRemote } from '@quorate/interface';
import type { ClientCredentials } from '@quorate/runtime';
import type { ClientLink } from './client-answers.ts';
import type { ClientAccess, ClientGuard } from './client-guard.ts';

/**
 * A dummy session id for a client that may not open a session. The client then sends its commands, and their errors tell it the
 * reason.
 */
export const refusedSession: number = Number.MAX_SAFE_INTEGER;

const loginInFlight = new ConsensusError(
  'E_OVERLOADED',
  'a login is already in flight on this link. Wait for its response.',
  'not-applied',
);

const nobody = new ConsensusError(
  'E_UNAUTHENTICATED',
  'the member\'s clientGuard names no user for this client. Set the "user" and "password" options, or "token".',
  'not-applied',
);

/** Runs the `clientGuard` checks for one native client's link, and turns their exceptions into refusals. */
export class GuardedLink {
  /** The client's identity as of the last `admit`, which decides which sessions it may use. Empty if it has none. */
  owner = '';
  /**
   * The state of the barrier for sessions that this member does not know. `done` means that it has applied every session that was
   * opened before the link came up.
   */
  catchUp: 'due' | 'running' | 'done' = 'due';
  private readonly access: ClientAccess | undefined;
  private readonly warn: (text: string) => void;
  /** The callback of the login in flight. */
  private login: (() => void) | undefined;
  private hasWarned = false;

  constructor(guard: ClientGuard, link: { state: ClientLink; remote: LinkRemote | undefined }, warn: (text: string) => void) {
    const { state, remote } = link;
    this.warn = warn;
    try {
      this.access = guard({
        address: remote?.address ?? '',
        certificate: isCertificate(remote?.credentials) ? remote.credentials : undefined,
        get isGone() {
          return state.isGone;
        },
      });
    } catch (error) {
      this.refusalOf(error);
    }
  }

  /** Identifies the client. Returns an error if all requests in the next frame must be refused. */
  admit(): ConsensusError | undefined {
    try {
      const identity = this.access === undefined ? guardFailed : this.access.identify();
      if (!identity) return nobody;
      if (identity !== true && typeof identity !== 'string') return this.refusalOf(identity);
      this.owner = identity === true ? '' : `@${identity}`;
      return undefined;
    } catch (error) {
      return this.refusalOf(error);
    }
  }

  /** A login after which the client is still unauthenticated has failed. Otherwise the client would repeat it until its timeout. */
  refusalAfterLogin(): ConsensusError | undefined {
    const refusal = this.admit();
    return refusal?.code === 'E_UNAUTHENTICATED' ? refusal : undefined;
  }

  check(request: Uint8Array, kind: 'command' | 'query'): Uint8Array | ConsensusError {
    try {
      const checked = this.access?.check(request, kind);
      return isBytes(checked) ? checked : this.refusalOf(checked);
    } catch (error) {
      return this.refusalOf(error);
    }
  }

  /** Runs the guard's login, and calls `done` exactly once with the refusal, or with undefined on success. */
  logIn(credentials: ClientCredentials, done: (refusal: ConsensusError | undefined) => void): void {
    if (this.access === undefined) return done(guardFailed);
    if (this.login !== undefined) return done(loginInFlight);
    const finish = (error?: unknown): void => {
      if (this.login !== finish) return;
      this.login = undefined;
      done(error === undefined ? undefined : this.refusalOf(error));
    };
    this.login = finish;
    try {
      return this.access.logIn(credentials, finish);
    } catch (error) {
      return finish(error ?? guardFailed);
    }
  }

  /**
   * Converts what the guard threw into a refusal. Anything other than a `ConsensusError` may contain secrets, so it is logged,
   * once per link, and not sent to the client.
   */
  private refusalOf(error: unknown): ConsensusError {
    if (error instanceof Error && error.name === 'ConsensusError') return error as ConsensusError;
    if (!this.hasWarned) this.warn(`E_PERMISSION: clientGuard failed, so a client was refused: ${String(error)}`);
    this.hasWarned = true;
    return guardFailed;
  }
}

const guardFailed = new ConsensusError('E_PERMISSION', 'the member could not check the request. See its log.', 'not-applied');

function isCertificate(credentials: object | undefined): credentials is CertificateCredentials {
  return credentials !== undefined && 'commonName' in credentials;
}
