import { createHash, createHmac, randomBytes } from 'node:crypto';
import { StoredToken } from '@quorate/codec-protobuf/etcd';
import type { RpcCaller } from '../../grpc/rpc-server.ts';
import { RpcError, statusOf } from '../../grpc/rpc-status.ts';
import type { RpcStatus } from '../../grpc/rpc-status.ts';
import { maxTokens } from '../../store/auth/auth-commands.ts';
import type { Principal } from '../../store/auth/auth-table.ts';
import { checkPermissions } from '../../store/auth/user-permissions.ts';
import type { PermissionRule } from '../../store/auth/user-permissions.ts';
import { Method, withMethod } from '../../store/method.ts';
import { Status } from '../../store/status.ts';
import type { MemberContext } from '../context.ts';
import { storeErrors, storeFailure } from '../etcd-errors.ts';
import { catchUp } from '../local-call.ts';
import type { LocalCaller } from '../local-call.ts';
import type { Requester } from './fair-queue.ts';
import { verifyJwt } from './jwt.ts';
import { closedListener, LoginGate } from './login-gate.ts';
import { Passwords } from './passwords.ts';

type CredentialsContext = Pick<MemberContext, 'options' | 'settings' | 'store'>;

/** What is needed to authenticate a caller and check its permissions. */
export interface AuthContext extends Pick<MemberContext, 'options' | 'store'> {
  readonly credentials: Credentials;
}

/** A token that this member has verified and cached. */
export interface KnownToken {
  readonly principal: Principal;
  untilWallMs: number;
  /** The hash of a simple token; undefined for a JWT. */
  readonly hash: string | undefined;
}

/**
 * Receives the result of authentication. If both arguments are undefined, the caller is anonymous or authentication is disabled.
 */
export type Identified = (failure: RpcStatus | undefined, principal?: Principal) => void;

const maxLastLogins = 1024;
const invalidToken = storeErrors[Status.invalidToken];

/** Authenticates callers by token, password or client certificate. Authorization is up to the state machine. */
export class Credentials {
  readonly passwords: Passwords = new Passwords();
  readonly gate: LoginGate;
  private readonly service: CredentialsContext;
  private readonly known = new Map<string, KnownToken>();
  private readonly lastLogins = new Map<string, { readonly proof: string; readonly principal: Principal }>();
  private readonly proofKey = randomBytes(32);

  constructor(service: CredentialsContext) {
    this.service = service;
    this.gate = new LoginGate(service);
  }

  /** Determines the caller's user. Calls `identified` synchronously, unless this member has not seen the token before. */
  identify({ token, commonName }: RpcCaller, identified: Identified): void {
    const { auth } = this.service.store;
    if (!auth.enabled) return identified(undefined);
    if (token === undefined) return identified(undefined, certificatePrincipal(commonName));
    const known = this.known.get(token);
    if (known !== undefined) return this.use(known, identified);
    this.learn(token).then(
      (learned) => this.use(learned, identified),
      (error: unknown) => identified(statusOf(error)),
    );
  }

  /**
   * Authenticates the caller and checks `rule`; rejects with an {@link RpcError} if either fails. The result carries the user, so
   * that long-running work can outlast the token.
   */
  async admit(caller: LocalCaller, rule: PermissionRule): Promise<LocalCaller> {
    const principal =
      caller.principal ??
      (await new Promise<Principal | undefined>((resolve, reject) => {
        this.identify(caller, (failure, found) => (failure === undefined ? resolve(found) : reject(new RpcError(failure))));
      }));
    const refusal = this.refusalOf(caller, principal, rule);
    if (refusal !== undefined) throw new RpcError(refusal);
    return { principal, token: caller.token, commonName: caller.commonName, requiresLeader: false };
  }

  /** Checks `rule` for a caller who has been identified, by this member's state. */
  refusalOf(caller: RpcCaller, principal: Principal | undefined, rule: PermissionRule): RpcStatus | undefined {
    return this.gate.refuses(caller) ? closedListener : storeFailure(checkPermissions(this.service.store.auth, principal, rule));
  }

  /** Checks the password of `requester.user` against this member's state. Rejects with an {@link RpcError}. */
  async verifyPassword(password: string, requester: Requester): Promise<Principal> {
    const { auth } = this.service.store;
    const user = auth.users.get(requester.user);
    const principal = { name: requester.user, authRevision: auth.revision };
    const stored = user?.noPassword === false ? user.passwordHash : '';
    // The password may have been changed while its hash was being verified.
    const isRight = (await this.passwords.matches(password, stored, requester)) && this.service.store.auth.isCurrent(principal);
    if (!isRight) throw new RpcError(storeErrors[Status.authFailed]);
    return principal;
  }

  /**
   * Like {@link verifyPassword}, for callers that send their password with every request. The last correct password of each user
   * is cached, so scrypt runs only once for it.
   */
  async verifyRepeatedPassword(password: string, requester: Requester): Promise<Principal> {
    const proof = createHmac('sha256', this.proofKey).update(password).digest('base64');
    const last = this.lastLogins.get(requester.user);
    if (last?.proof === proof && this.service.store.auth.isCurrent(last.principal)) return last.principal;
    const principal = await this.verifyPassword(password, requester);
    if (this.lastLogins.size >= maxLastLogins) this.lastLogins.clear();
    this.lastLogins.set(principal.name, { proof, principal });
    return principal;
  }

  private use(known: KnownToken | undefined, done: Identified): void {
    const {
      store: { auth },
      settings,
    } = this.service;
    const now = Date.now();
    if (known === undefined || now >= known.untilWallMs || !auth.isCurrent(known.principal)) return done(invalidToken);
    if (known.hash !== undefined) {
      if (!auth.tokens.has(known.hash)) return done(invalidToken);
      known.untilWallMs = now + settings.tokenTtlMs;
    }
    return done(undefined, known.principal);
  }

  private async learn(token: string): Promise<KnownToken | undefined> {
    const { service, known } = this;
    const { jwt } = service.settings;
    const learned = await (jwt === undefined ? this.findSimple(hashOf(token)) : verifyJwt(jwt, token));
    if (learned === undefined) return undefined;
    if (learned.principal.authRevision > service.store.auth.revision) await catchUp(service);
    if (known.size >= maxTokens) known.delete(known.keys().next().value ?? '');
    known.set(token, learned);
    return learned;
  }

  private async findSimple(hash: string): Promise<KnownToken | undefined> {
    const { service } = this;
    // Another member may have issued the token in an entry that this member has not applied yet.
    if (!service.store.auth.tokens.has(hash)) await catchUp(service);
    const stored = service.store.auth.tokens.get(hash);
    return stored && { principal: stored, untilWallMs: stored.issuedWallMs + service.settings.tokenTtlMs, hash };
  }
}

/**
 * Returns the user that a verified client certificate names. It gets the highest auth revision, so it is valid whenever a user of
 * that name exists.
 */
export function certificatePrincipal(name: string | undefined): Principal | undefined {
  return name === undefined ? undefined : { name, authRevision: Number.MAX_SAFE_INTEGER };
}

/** Creates a simple token and the command that registers it. Only the token's hash reaches the log and backups. */
export function newSimpleToken(principal: Principal): { readonly token: string; readonly command: Uint8Array } {
  const token = `${randomBytes(16).toString('hex')}.${principal.authRevision}`;
  return {
    token,
    command: withMethod(Method.tokenAdd, StoredToken.encode({ ...principal, hash: hashOf(token), issuedWallMs: Date.now() })),
  };
}

function hashOf(token: string): string {
  return createHash('sha256').update(token).digest('base64');
}
