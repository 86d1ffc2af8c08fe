import {
  AuthRoleAddRequest,
  AuthRoleDeleteRequest,
  AuthRoleGrantPermissionRequest,
  AuthRoleRevokePermissionRequest,
  AuthUserAddRequest,
  AuthUserChangePasswordRequest,
  AuthUserDeleteRequest,
  AuthUserGrantRoleRequest,
  AuthUserRevokeRoleRequest,
  defaultDecodeLimits,
  StoredToken,
} from '@quorate/codec-protobuf/etcd';
import type { StoredRole, StoredUser } from '@quorate/codec-protobuf/etcd';
import { compareBytes } from '../compare-bytes.ts';
import { intervalOf } from '../key-interval.ts';
import type { RequestedKeys } from '../key-interval.ts';
import { Method } from '../method.ts';
import type { MvccStore } from '../mvcc/mvcc-store.ts';
import { decoding } from '../operations/operation.ts';
import type { TableCommand } from '../operations/operation.ts';
import { Status } from '../status.ts';
import { rootName } from './auth-table.ts';
import type { AuthTable } from './auth-table.ts';
import { sortNames } from './sort-names.ts';

/** The limit on simple tokens. Above it the oldest token is evicted, and its client must authenticate again. */
export const maxTokens = 65_536;
// The limit on a user's roles and on a role's permissions. A snapshot stores each as one message, and its decoder rejects longer
// lists.
const maxListLength = defaultDecodeLimits.items;

export const authCommands: Readonly<Record<number, TableCommand>> = {
  [Method.authEnable]: enable,
  [Method.authDisable]: disable,
  [Method.tokenAdd]: decoding(StoredToken, addToken),
  [Method.userAdd]: decoding(AuthUserAddRequest, addUser),
  [Method.userChangePassword]: decoding(AuthUserChangePasswordRequest, changePassword),
  [Method.userDelete]: decoding(AuthUserDeleteRequest, deleteUser),
  [Method.userGrantRole]: decoding(AuthUserGrantRoleRequest, grantRole),
  [Method.userRevokeRole]: decoding(AuthUserRevokeRoleRequest, revokeRole),
  [Method.roleAdd]: decoding(AuthRoleAddRequest, addRole),
  [Method.roleDelete]: decoding(AuthRoleDeleteRequest, deleteRole),
  [Method.roleGrantPermission]: decoding(AuthRoleGrantPermissionRequest, grantPermission),
  [Method.roleRevokePermission]: decoding(AuthRoleRevokePermissionRequest, revokePermission),
};

function enable({ auth }: MvccStore): Status {
  const root = auth.users.get(rootName);
  if (root === undefined) return Status.noRootUser;
  if (!root.roles.includes(rootName)) return Status.noRootRole;
  auth.enabled = true;
  return Status.ok;
}

function disable({ auth }: MvccStore): Status {
  if (!auth.enabled) return Status.ok;
  auth.enabled = false;
  auth.tokens.clear();
  return changed(auth);
}

function addToken({ auth }: MvccStore, token: StoredToken): Status {
  if (!auth.enabled) return Status.authNotEnabled;
  // The password may have been changed while its hash was being verified.
  if (!auth.isCurrent(token)) return Status.authFailed;
  auth.tokens.set(token.hash, token);
  if (auth.tokens.size > maxTokens) auth.tokens.delete(auth.tokens.keys().next().value ?? '');
  return Status.ok;
}

function addUser({ auth, limits }: MvccStore, { name, hashedPassword, options }: AuthUserAddRequest): Status {
  if (name === '') return Status.userEmpty;
  if (auth.users.has(name)) return Status.userExists;
  if (auth.users.size >= (limits?.names ?? Infinity)) return Status.tooManyEntries;
  return setUser(auth, {
    name,
    passwordHash: hashedPassword,
    noPassword: options?.noPassword === true,
    roles: [],
    since: auth.revision + 1,
  });
}

function changePassword({ auth }: MvccStore, { name, hashedPassword }: AuthUserChangePasswordRequest): Status {
  const user = auth.users.get(name);
  return user === undefined
    ? Status.userNotFound
    : setUser(auth, { ...user, passwordHash: hashedPassword, since: auth.revision + 1 });
}

function deleteUser({ auth }: MvccStore, { name }: AuthUserDeleteRequest): Status {
  if (auth.enabled && name === rootName) return Status.invalidAuthChange;
  return auth.users.delete(name) ? changed(auth) : Status.userNotFound;
}

function grantRole({ auth }: MvccStore, { user: name, role }: AuthUserGrantRoleRequest): Status {
  const user = auth.users.get(name);
  if (user === undefined) return Status.userNotFound;
  if (role !== rootName && !auth.roles.has(role)) return Status.roleNotFound;
  if (user.roles.includes(role)) return Status.ok;
  return user.roles.length >= maxListLength
    ? Status.noSpace
    : setUser(auth, { ...user, roles: sortNames([...user.roles, role]) });
}

function revokeRole({ auth }: MvccStore, { name, role }: AuthUserRevokeRoleRequest): Status {
  if (auth.enabled && name === rootName && role === rootName) return Status.invalidAuthChange;
  const user = auth.users.get(name);
  if (user === undefined) return Status.userNotFound;
  return user.roles.includes(role) ? setUser(auth, without(user, role)) : Status.roleNotGranted;
}

function addRole({ auth, limits }: MvccStore, { name }: AuthRoleAddRequest): Status {
  if (name === '') return Status.roleEmpty;
  if (auth.roles.has(name)) return Status.roleExists;
  return auth.roles.size >= (limits?.names ?? Infinity) ? Status.tooManyEntries : setRole(auth, { name, permissions: [] });
}

function deleteRole({ auth }: MvccStore, { role }: AuthRoleDeleteRequest): Status {
  if (auth.enabled && role === rootName) return Status.invalidAuthChange;
  if (!auth.roles.delete(role)) return Status.roleNotFound;
  for (const user of auth.users.values()) if (user.roles.includes(role)) auth.users.set(user.name, without(user, role));
  return changed(auth);
}

function grantPermission({ auth }: MvccStore, { name, perm }: AuthRoleGrantPermissionRequest): Status {
  if (perm === undefined) return Status.permissionNotGiven;
  const { start, end } = intervalOf(perm);
  if (start === '' || start >= end) return Status.invalidAuthChange;
  const role = auth.roles.get(name);
  if (role === undefined) return Status.roleNotFound;
  const granted = { permType: perm.permType, key: perm.key.slice(), rangeEnd: perm.rangeEnd.slice() };
  const permissions = role.permissions.map((one) => (hasSameKeys(one, perm) ? granted : one));
  if (!permissions.includes(granted)) permissions.push(granted);
  if (permissions.length > maxListLength) return Status.noSpace;
  return setRole(auth, { name, permissions: permissions.sort((a, b) => compareBytes(a.key, b.key)) });
}

function revokePermission({ auth }: MvccStore, request: AuthRoleRevokePermissionRequest): Status {
  const role = auth.roles.get(request.role);
  if (role === undefined) return Status.roleNotFound;
  const permissions = role.permissions.filter((one) => !hasSameKeys(one, request));
  return permissions.length === role.permissions.length ? Status.permissionNotGranted : setRole(auth, { ...role, permissions });
}

function hasSameKeys(a: RequestedKeys, b: RequestedKeys): boolean {
  return compareBytes(a.key, b.key) === 0 && compareBytes(a.rangeEnd, b.rangeEnd) === 0;
}

function without(user: StoredUser, role: string): StoredUser {
  return { ...user, roles: user.roles.filter((one) => one !== role) };
}

function setUser(auth: AuthTable, user: StoredUser): Status {
  auth.users.set(user.name, user);
  return changed(auth);
}

function setRole(auth: AuthTable, role: StoredRole): Status {
  auth.roles.set(role.name, role);
  return changed(auth);
}

function changed(auth: AuthTable): Status {
  auth.revision++;
  return Status.ok;
}
