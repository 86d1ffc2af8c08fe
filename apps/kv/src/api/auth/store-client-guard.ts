import { callbackify } from 'node:util';
import { UserRequest } from '@quorate/codec-protobuf/etcd';
import { ConsensusError } from '@quorate/interface';
import type { ConsensusErrorCode } from '@quorate/interface';
import type { ClientCredentials } from '@quorate/runtime';
import type { ClientAccess, ClientGuard, ClientPeer } from '@quorate/replica';
import { Code, RpcError } from '../../grpc/rpc-status.ts';
import { checkNativeRequest } from '../../space/admit-native.ts';
import type { NativeLimitsContext } from '../../space/admit-native.ts';
import { asUser, rootName, type Principal } from '../../store/auth/auth-table.ts';
import { writesLease } from '../../store/auth/authorize.ts';
import { checkPermissions } from '../../store/auth/user-permissions.ts';
import type { StoreMachine } from '../../store/kv-state-machine.ts';
import { renewalBytes } from '../../store/leases/lease-commands.ts';
import { Method } from '../../store/method.ts';
import { Status } from '../../store/status.ts';
import { catchUp } from '../local-call.ts';
import type { StartupBarrier } from '../startup-barrier.ts';
import { certificatePrincipal } from './credentials.ts';
import type { AuthContext } from './credentials.ts';
import { closedReason } from './login-gate.ts';

/** The parts of the etcd service that the guard shares with gRPC clients. */
interface GuardContext extends AuthContext, NativeLimitsContext {
  readonly startupBarrier: Pick<StartupBarrier, 'isDone'>;
}

/**
 * The methods that need a check of their own when a native client sends them. Every other request is tagged with the connection's
 * user and authorized when it is applied.
 *
 * - `wrapper`: names a user, which the guard replaces with the connection's user.
 * - `members`: internal commands that members send, which are applied without a user.
 * - `renewal`: applied without a user, so the guard must authorize it.
 * - `hash`: carries a password hash, which only a member may compute.
 */
const specialMethods: ReadonlyMap<number | undefined, 'wrapper' | 'members' | 'renewal' | 'hash'> = new Map([
  [Method.asUser, 'wrapper'],
  [Method.memberAttributes, 'members'],
  [Method.leaseExpire, 'members'],
  [Method.leaseExtendAll, 'members'],
  [Method.tokenAdd, 'members'],
  [Method.recover, 'members'],
  [Method.leaseRenew, 'renewal'],
  [Method.userAdd, 'hash'],
  [Method.userChangePassword, 'hash'],
] as const);

const refusal = (code: ConsensusErrorCode, text: string): ConsensusError => new ConsensusError(code, text, 'not-applied');
const notReady = refusal('E_NOT_READY', 'this member is catching up. Try again.');
const needsLogin = refusal(
  'E_UNAUTHENTICATED',
  'authentication is enabled, but this client is not logged in. Set the "user" and "password" options, or "token".',
);
// This code makes a client with credentials log in again, for which a member that lags catches up.
const closed = refusal('E_UNAUTHENTICATED', closedReason);
const membersOnly = refusal(
  'E_PERMISSION',
  "once the store has users, only cluster members may send this command. Use etcd's API instead.",
);
const leaseNotWritable = refusal(
  'E_PERMISSION',
  'renewing a lease requires write permission on all of its keys. Grant the user that permission.',
);

/**
 * Gives clients of the native protocol the same permissions as gRPC clients. `serviceOf` returns undefined until the member has
 * started its etcd server. With `isGated`, all clients are refused while authentication is disabled.
 */
export function storeClientGuard(machine: StoreMachine, serviceOf: () => GuardContext | undefined, isGated = false): ClientGuard {
  return (peer) => new StoreAccess(machine, serviceOf, peer, isGated);
}

class StoreAccess implements ClientAccess {
  private readonly machine: StoreMachine;
  private readonly serviceOf: () => GuardContext | undefined;
  private readonly peer: ClientPeer;
  private readonly isGated: boolean;
  /** The logged-in user. As on a gRPC stream, the login lasts until the user is deleted or its password changes. */
  private principal: Principal | undefined;

  constructor(machine: StoreMachine, serviceOf: () => GuardContext | undefined, peer: ClientPeer, isGated: boolean) {
    this.machine = machine;
    this.serviceOf = serviceOf;
    this.peer = peer;
    this.isGated = isGated;
    this.principal = certificatePrincipal(peer.certificate?.user);
  }

  logIn(credentials: ClientCredentials, done: (refusal?: Error) => void): void {
    callbackify(() => this.replacePrincipal(credentials))((error) => done(error ?? undefined));
  }

  private async replacePrincipal(credentials: ClientCredentials): Promise<void> {
    const service = this.serviceOf();
    if (service === undefined) throw notReady;
    // As with gRPC, explicit credentials override the client certificate, even if they turn out to be wrong.
    this.principal = undefined;
    this.principal = await this.verify(service, credentials).catch((error: unknown) => {
      if (!(error instanceof RpcError)) throw error;
      const isWrong = error.status.code === Code.invalidArgument || error.status.code === Code.unauthenticated;
      throw isWrong
        ? refusal(
            'E_UNAUTHENTICATED',
            'the user name or password is wrong, or the token is invalid or expired. Correct the credentials.',
          )
        : notReady;
    });
  }

  identify(): string | true | ConsensusError {
    const { auth } = this.machine.store;
    const { principal } = this;
    if (!auth.enabled) return this.isGated ? closed : true;
    // The identity includes `since`, so that a user who is deleted and created again counts as a different user.
    return principal && auth.isCurrent(principal) ? `${auth.users.get(principal.name)?.since} ${principal.name}` : needsLogin;
  }

  check(request: Uint8Array): Uint8Array | ConsensusError {
    const { auth } = this.machine.store;
    // The frequent key-value methods have the lowest numbers, and skip the lookup.
    const special = (request[0] ?? 0) <= Method.compact ? undefined : specialMethods.get(request[0]);
    if (special === 'wrapper') {
      const inner = UserRequest.decode(request.subarray(1))?.request;
      return inner === undefined || inner[0] === Method.asUser ? membersOnly : this.check(inner);
    }
    if (special === undefined || (special === 'hash' && !auth.enabled))
      return this.limit(request) ?? (auth.enabled ? asUser(this.principal, request) : request);
    if (special === 'hash' || request[0] === Method.tokenAdd) return membersOnly;
    // The remaining commands are not authorized again when they are applied. A member that has just started may have stale auth
    // state, so it must catch up before it decides.
    if (this.serviceOf()?.startupBarrier.isDone !== true) return notReady;
    if (special === 'renewal') return this.mayRenew(request) ? request : leaseNotWritable;
    // Reject as soon as the root user exists: `auth enable` may already be in the log, though not yet applied.
    return auth.users.has(rootName) ? membersOnly : (this.limit(request) ?? request);
  }

  private limit(request: Uint8Array): ConsensusError | undefined {
    const service = this.serviceOf();
    return service === undefined ? notReady : checkNativeRequest(service, request);
  }

  /**
   * Verifies the credentials. Returns undefined while authentication is disabled; once it is enabled, the client is told to log
   * in again.
   */
  private async verify(service: GuardContext, { user, password, token }: ClientCredentials): Promise<Principal | undefined> {
    const { peer } = this;
    await catchUp(service);
    if (!service.store.auth.enabled) return undefined;
    if (token !== '')
      return (await service.credentials.admit({ token, commonName: undefined, requiresLeader: false }, () => true)).principal;
    return service.credentials.verifyPassword(password, {
      address: peer.address,
      connection: peer,
      user,
      isGone: () => peer.isGone,
    });
  }

  private mayRenew(command: Uint8Array): boolean {
    const { store } = this.machine;
    if (!store.auth.enabled) return true;
    const view = new DataView(command.buffer, command.byteOffset, command.length);
    // A lease may have very many keys, and the command may name it very often.
    const ids = new Set<bigint>();
    for (let at = 1; at + renewalBytes <= command.length; at += renewalBytes) ids.add(view.getBigInt64(at));
    return (
      checkPermissions(store.auth, this.principal, (permissions) =>
        [...ids].every((id) => writesLease(store, permissions, id)),
      ) === Status.ok
    );
  }
}
