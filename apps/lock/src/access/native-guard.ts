import { X509Certificate } from 'node:crypto';
import { ConsensusError } from '@quorate/interface';
import type { ClientCredentials } from '@quorate/runtime';
import type { ClientAccess, ClientGuard, ClientPeer } from '@quorate/replica';
import type { ServiceContext } from '@quorate/server/service';
import type { Identity } from '../jute/records.ts';
import { lockQueries } from '../machine/lock-commands.ts';
import type { LockStateMachine } from '../machine/lock-state-machine.ts';
import type { Caller } from '../machine/znodes/acl.ts';
import { recoveryVersion } from '../machine/version-3.ts';
import { wrongPassword, type Authenticator } from './authenticator.ts';
import { checkCommand, checkQuery, denied, notReady, type NativeCaller } from './native-requests.ts';
import { peerIdentities } from './peer-identities.ts';
import { describePeer } from './peer.ts';
import type { Access } from './policy.ts';

/** Dependencies of the access checks on the native client port. */
export interface LockGuardOptions {
  readonly authenticator: Authenticator;
  /** False if authentication is off. ACLs still apply then, and so does the rule that only members send internal commands. */
  readonly checksUsers: boolean;
  readonly machine: Pick<LockStateMachine, 'sessions'>;
  /** Returns the running replica and its host, or undefined until the member has started. */
  readonly running: () => Running | undefined;
}

type Running = Pick<ServiceContext, 'replica' | 'host'>;

const catchUpMs = 5000;
/** The maximum number of unknown session ids that are tracked for one client link. The map is cleared when it is full. */
const maxUnknownSessions = 1024;

/** Gives native clients the same rights as callers of the HTTP API. */
export function lockClientGuard(options: LockGuardOptions): ClientGuard {
  return (peer) => new LockAccess(options, peer);
}

class LockAccess implements ClientAccess {
  private readonly options: LockGuardOptions;
  private readonly peer: ClientPeer;
  private proven: readonly Identity[] = [];
  private known: NativeCaller | undefined;
  /**
   * Session ids that this member did not know. The value is false while a linearizable read is in flight, and true once that read
   * has confirmed that the session does not exist.
   */
  private readonly unknown = new Map<number, boolean>();

  constructor(options: LockGuardOptions, peer: ClientPeer) {
    this.options = options;
    this.peer = peer;
  }

  logIn({ user, password, token }: ClientCredentials, done: (refusal?: Error) => void): void {
    const proven = token === '' ? this.options.authenticator.logIn(user, password) : undefined;
    this.proven = proven ?? [];
    this.known = undefined;
    if (proven !== undefined) return done();
    const noTokens = {
      ...wrongPassword,
      text: 'the lock service does not accept auth tokens. Log in with a user name and password.',
    };
    return done(denied(token === '' ? wrongPassword : noTokens));
  }

  identify(): string | true | ConsensusError {
    const running = this.options.running();
    if (running === undefined) return notReady;
    this.known ??= this.describe(running);
    return this.known.refusal('client') ?? (this.options.checksUsers ? this.known.owner || 'anonymous' : true);
  }

  check(request: Uint8Array, kind: 'command' | 'query'): Uint8Array | ConsensusError {
    if (this.known === undefined) return notReady;
    return kind === 'command' ? checkCommand(request, this.known) : checkQuery(request, this.known);
  }

  private describe(running: Running): NativeCaller {
    const policy = this.options.checksUsers ? this.options.authenticator.policy : undefined;
    const der = this.peer.certificate?.certificate;
    const peer = describePeer(this.peer.address, der && new X509Certificate(der));
    const caller: Caller = { identities: [...peerIdentities(peer, running.replica), ...this.proven] };
    return {
      ...caller,
      address: peer.address,
      owner: policy?.ownerOf(caller) ?? '',
      refusal: (access: Access) => denied(policy?.denial(access, caller)),
      sessionRefusal: (session) => denied(policy?.sessionDenial(session, caller)),
      resolveSession: (session) => this.resolveSession(session, running),
      hasVersion3: () => {
        const hasIt = running.replica.status().machine.versionInForce >= recoveryVersion;
        // A lagging member may not have applied the entry that activated version 3 yet. Resolving session 0, which never exists,
        // forces a linearizable read before the answer is "no".
        return hasIt || (this.resolveSession(0, running) === undefined ? undefined : false);
      },
    };
  }

  /** Returns the session id if the session exists, 0 if it does not, and undefined while a linearizable read is finding out. */
  private resolveSession(session: number, { replica, host }: Running): number | undefined {
    if (this.options.machine.sessions.get(session) !== undefined) return session;
    const { unknown } = this;
    const isAbsent = unknown.get(session);
    if (isAbsent !== undefined) return isAbsent ? 0 : undefined;
    if (unknown.size >= maxUnknownSessions) unknown.clear();
    unknown.set(session, false);
    // Deferred, because this method is called from inside the replica, which must not be re-entered.
    host.endOfTurn(() =>
      replica.query(lockQueries.totals(), 'linearizable', host.monotonicMs() + catchUpMs, (error) => {
        if (error === undefined) unknown.set(session, true);
        else unknown.delete(session);
      }),
    );
    return undefined;
  }
}
