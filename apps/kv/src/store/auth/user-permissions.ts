import { emptyBytes, PermissionType } from '@quorate/codec-protobuf/etcd';
import type { StoredRole, StoredUser } from '@quorate/codec-protobuf/etcd';
import { at } from '@quorate/interface';
import { intervalOf } from '../key-interval.ts';
import type { KeyInterval } from '../key-interval.ts';
import type { StoredKey } from '../mvcc/node-keys.ts';
import { partitionPoint } from '../partition-point.ts';
import { Status } from '../status.ts';
import { rootName } from './auth-table.ts';
import type { AuthTable, Principal } from './auth-table.ts';

/** The keys that one role may read and write, as sorted intervals that neither overlap nor touch. */
type RolePermissions = Readonly<Record<'readable' | 'writable', readonly KeyInterval[]>>;

// The cache is per role rather than per user, so that all users of a role share an entry and it survives changes to other roles.
const permissionsByRole = new WeakMap<StoredRole, RolePermissions>();

/** The combined permissions of all roles of a user who is not root. */
export class UserPermissions {
  readonly user: StoredUser;
  readonly authRevision: number;
  /** The cache that `LeaseTable.everyKey` uses to skip keys that are already known to be writable. */
  readonly writableLeaseKeys: WeakMap<object, number> = new WeakMap();
  private readonly roles: readonly RolePermissions[];

  constructor(auth: AuthTable, user: StoredUser) {
    this.user = user;
    this.authRevision = auth.revision;
    this.roles = user.roles.flatMap((name) => auth.roles.get(name) ?? []).map(permissionsOf);
  }

  reads(key: Uint8Array, rangeEnd: Uint8Array = emptyBytes): boolean {
    return this.readsAll(intervalOf({ key, rangeEnd }));
  }

  readsAll(keys: KeyInterval): boolean {
    return this.covers('readable', keys);
  }

  writes(key: Uint8Array, rangeEnd: Uint8Array = emptyBytes): boolean {
    return this.covers('writable', intervalOf({ key, rangeEnd }));
  }

  /** Checks one stored key without allocating, because a call on a lease checks all of its keys in one turn. */
  has(kind: keyof RolePermissions, key: StoredKey): boolean {
    for (const { [kind]: sorted } of this.roles) {
      const first = sorted[partitionPoint(sorted.length, (i) => !isBelow(key, at(sorted, i).end))];
      if (first !== undefined && !isBelow(key, first.start)) return true;
    }
    return false;
  }

  // True if the permissions cover the whole interval. Adjacent permissions combine, even if they belong to different roles.
  private covers(kind: keyof RolePermissions, wanted: KeyInterval): boolean {
    let reached = wanted.start;
    for (let before; before !== reached;) {
      before = reached;
      for (const { [kind]: sorted } of this.roles) {
        const from = reached;
        const end = sorted[partitionPoint(sorted.length, (i) => at(sorted, i).start <= from) - 1]?.end ?? from;
        if (end <= from) continue;
        if (end >= wanted.end) return true;
        reached = end;
      }
    }
    return false;
  }
}

function isBelow({ keySource, keyStart, keyBytes }: StoredKey, bound: string): boolean {
  for (let i = 0; i < keyBytes && i < bound.length; i++) {
    const difference = (keySource[keyStart + i] as number) - bound.charCodeAt(i);
    if (difference !== 0) return difference < 0;
  }
  return keyBytes < bound.length;
}

function permissionsOf(role: StoredRole): RolePermissions {
  const intervals = (type: number): KeyInterval[] =>
    merged(role.permissions.filter(({ permType }) => permType === type || permType === PermissionType.READWRITE).map(intervalOf));
  const permissions = permissionsByRole.get(role) ?? {
    readable: intervals(PermissionType.READ),
    writable: intervals(PermissionType.WRITE),
  };
  permissionsByRole.set(role, permissions);
  return permissions;
}

function merged(intervals: KeyInterval[]): KeyInterval[] {
  const result: KeyInterval[] = [];
  for (const next of intervals.sort((a, b) => (a.start < b.start ? -1 : Number(a.start > b.start)))) {
    const last = result.at(-1);
    if (last === undefined || last.end < next.start) result.push(next);
    else if (last.end < next.end) result[result.length - 1] = { start: last.start, end: next.end };
  }
  return result;
}

/** Returns true if a user who is not root may perform a request. */
export type PermissionRule = (permissions: UserPermissions) => boolean;

export const onlyRoot: PermissionRule = () => false;

/**
 * Checks that the principal is still valid, and then applies `rule` unless the user is root. Allows everything while
 * authentication is disabled.
 */
export function checkPermissions(auth: AuthTable, principal: Principal | undefined, rule: PermissionRule): Status {
  if (!auth.enabled) return Status.ok;
  if (principal === undefined) return Status.userEmpty;
  const user = auth.users.get(principal.name);
  // The token of a deleted user is invalid. A certificate, which carries the highest auth revision, may name a user who never
  // existed, and is denied.
  if (user === undefined) return principal.authRevision > auth.revision ? Status.permissionDenied : Status.invalidToken;
  if (!auth.isCurrent(principal)) return Status.invalidToken;
  if (user.roles.includes(rootName)) return Status.ok;
  let permissions = computed.get(user);
  if (permissions?.authRevision !== auth.revision) computed.set(user, (permissions = new UserPermissions(auth, user)));
  return rule(permissions) ? Status.ok : Status.permissionDenied;
}

const computed = new WeakMap<StoredUser, UserPermissions>();
