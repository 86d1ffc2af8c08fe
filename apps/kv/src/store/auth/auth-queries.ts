import {
  AuthRoleGetRequest,
  AuthRoleGetResponse,
  AuthRoleListResponse,
  AuthStatusResponse,
  AuthUserGetRequest,
  AuthUserGetResponse,
  AuthUserListResponse,
  PermissionType,
} from '@quorate/codec-protobuf/etcd';
import type { Permission } from '@quorate/codec-protobuf/etcd';
import { Method } from '../method.ts';
import { sortVersions } from '../mvcc/sort-versions.ts';
import { decoding, encoded } from '../operations/operation.ts';
import type { TableQuery } from '../operations/operation.ts';
import { Status } from '../status.ts';
import { rootName } from './auth-table.ts';
import { compareNames } from './sort-names.ts';

const everything: Permission = { permType: PermissionType.READWRITE, key: new Uint8Array(0), rangeEnd: Uint8Array.of(0) };

export const authQueries: Readonly<Record<number, TableQuery>> = {
  [Method.authStatusQuery]: ({ auth }) => encoded(AuthStatusResponse, { enabled: auth.enabled, authRevision: auth.revision }),
  [Method.usersQuery]: function* ({ auth, pace }) {
    return encoded(AuthUserListResponse, { users: yield* sortVersions([...auth.users.keys()], compareNames, pace.keys) });
  },
  [Method.rolesQuery]: function* ({ auth, pace }) {
    return encoded(AuthRoleListResponse, { roles: yield* sortVersions([...auth.roles.keys()], compareNames, pace.keys) });
  },
  [Method.userQuery]: decoding(AuthUserGetRequest, ({ auth }, { name }) => {
    const user = auth.users.get(name);
    return user === undefined ? Status.userNotFound : encoded(AuthUserGetResponse, { roles: user.roles });
  }),
  [Method.roleQuery]: decoding(AuthRoleGetRequest, ({ auth }, { role: name }) => {
    const role = auth.roles.get(name);
    if (role === undefined) return Status.roleNotFound;
    return encoded(AuthRoleGetResponse, { perm: name === rootName ? [everything] : role.permissions });
  }),
};
