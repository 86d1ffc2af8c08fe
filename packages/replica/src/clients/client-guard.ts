import type { CertificateCredentials, ConsensusError } from '@quorate/interface';
import type { ClientCredentials } from '@quorate/runtime';

/**
 * Authenticates and authorizes native clients. The replica calls it once for each link. Without a guard, every client that the transport
 * accepts may send any command and query.
 *
 * @example
 * ```ts
 * const clientGuard: ClientGuard = () => {
 *   let user: string | undefined;
 *   const refusal = new ConsensusError('E_UNAUTHENTICATED', 'give a valid token.', 'not-applied');
 *   return {
 *     logIn({ token }, done) {
 *       user = usersByToken.get(token);
 *       done(user === undefined ? refusal : undefined);
 *     },
 *     identify: () => user,
 *     check: (request) => request,
 *   };
 * };
 * ```
 */
export type ClientGuard = (peer: ClientPeer) => ClientAccess;

/** The remote end of a native client's link. */
export interface ClientPeer {
  /** The client's IP address. Empty if the transport does not report it. */
  readonly address: string;
  /** The client's TLS identity. Undefined without TLS. */
  readonly certificate: CertificateCredentials | undefined;
  /** True once the link has closed, so that a queued login can be skipped. */
  readonly isGone: boolean;
}

/**
 * The authentication and authorization checks for one link. They run on the member's event loop, so they must be fast.
 *
 * To refuse, use a `ConsensusError` with the outcome `not-applied`. `E_UNAUTHENTICATED` makes a client with credentials log in
 * again, `E_NOT_READY` and `E_OVERLOADED` make it retry later, and `E_PERMISSION` fails the call. An exception also refuses the
 * request.
 */
export interface ClientAccess {
  /**
   * Checks the credentials and calls `done` exactly once, now or later, with an error if they are wrong. A link has at most one
   * login in flight.
   */
  logIn(credentials: ClientCredentials, done: (refusal?: Error) => void): void;
  /**
   * Called for each frame. Returns the client's identity, `true` to admit a client without one, or an error that refuses the whole
   * frame. Undefined and an empty name refuse it with `E_UNAUTHENTICATED`. Only links with the identity that opened a session may use
   * it and its stored replies. The identity is written to the replicated log, so it must be short and the same on all members.
   */
  identify(): string | true | undefined | ConsensusError;
  /**
   * Called for each request after `identify`. Returns the bytes to replicate or to query with, which may differ from the
   * client's, or an error that refuses the request.
   */
  check(request: Uint8Array, kind: 'command' | 'query'): Uint8Array | ConsensusError;
}
