import { UserRequest } from '@quorate/codec-protobuf/etcd';
import type { StoredRole, StoredToken, StoredUser } from '@quorate/codec-protobuf/etcd';
import { Method, withMethod } from '../method.ts';

/** The name of the user and of the role that may do everything. */
export const rootName = 'root';

/** Who makes a request, and the auth revision at which the credentials were checked. */
export type Principal = Pick<UserRequest, 'name' | 'authRevision'>;

/** The member itself, when it compacts or raises an alarm. */
export const memberPrincipal: Principal = { name: rootName, authRevision: Number.MAX_SAFE_INTEGER };

/** Users, roles and simple tokens. */
export class AuthTable {
  enabled = false;
  /** Rises with every change of users and roles. */
  revision = 1;
  readonly users: Map<string, StoredUser> = new Map();
  readonly roles: Map<string, StoredRole> = new Map();
  /** By their hashes, oldest first. */
  readonly tokens: Map<string, StoredToken> = new Map();

  /** False once the user was deleted or has another password. */
  isCurrent({ name, authRevision }: Principal): boolean {
    return authRevision >= (this.users.get(name)?.since ?? Infinity);
  }
}

/** Puts the user in front of a command or query. */
export function asUser(principal: Principal | undefined, request: Uint8Array): Uint8Array {
  return principal === undefined ? request : withMethod(Method.asUser, UserRequest.encode({ ...principal, request }));
}
