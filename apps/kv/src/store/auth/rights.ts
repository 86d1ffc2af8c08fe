import { emptyBytes, PermissionType } from '@quorate/codec-protobuf/etcd';
import type { StoredUser } from '@quorate/codec-protobuf/etcd';
import { compareBytes } from '../compare-bytes.ts';
import { intervalOf } from '../key-interval.ts';
import type { KeyInterval } from '../key-interval.ts';
import { Status } from '../status.ts';
import { rootName } from './auth-table.ts';
import type { AuthTable, Principal } from './auth-table.ts';

/** What a user without the role root may read and write, by all roles together. */
export class Rights {
  readonly user: StoredUser;
  readonly authRevision: number;
  private readonly readable: readonly KeyInterval[];
  private readonly writable: readonly KeyInterval[];

  constructor(auth: AuthTable, user: StoredUser) {
    const permissions = user.roles.flatMap((role) => auth.roles.get(role)?.permissions ?? []);
    const intervals = (type: number): KeyInterval[] =>
      permissions
        .filter(({ permType }) => permType === type || permType === PermissionType.READWRITE)
        .sort((a, b) => compareBytes(a.key, b.key))
        .map(intervalOf);
    this.user = user;
    this.authRevision = auth.revision;
    this.readable = intervals(PermissionType.READ);
    this.writable = intervals(PermissionType.WRITE);
  }

  reads(key: Uint8Array, rangeEnd: Uint8Array = emptyBytes): boolean {
    return covers(this.readable, intervalOf({ key, rangeEnd }));
  }

  writes(key: Uint8Array, rangeEnd: Uint8Array = emptyBytes): boolean {
    return covers(this.writable, intervalOf({ key, rangeEnd }));
  }
}

// Permissions that touch each other cover a range together.
function covers(sorted: readonly KeyInterval[], wanted: KeyInterval): boolean {
  let reached = wanted.start;
  for (const { start, end } of sorted) {
    if (start > reached) return false;
    if (end <= reached) continue;
    if (end >= wanted.end) return true;
    reached = end;
  }
  return false;
}

/** Decides about a user without the role root. */
export type Rule = (rights: Rights) => boolean;

export const onlyRoot: Rule = () => false;

/** Checks who asks, and then the rule. Everything is allowed while authentication is off. */
export function checkRights(auth: AuthTable, principal: Principal | undefined, rule: Rule): Status {
  if (!auth.enabled) return Status.ok;
  if (principal === undefined) return Status.userEmpty;
  const user = auth.users.get(principal.name);
  // A token has ended with its user. A certificate has no revision, and may name a user who never existed.
  if (user === undefined) return principal.authRevision > auth.revision ? Status.permissionDenied : Status.invalidToken;
  if (!auth.isCurrent(principal)) return Status.invalidToken;
  if (user.roles.includes(rootName)) return Status.ok;
  let rights = computed.get(user);
  if (rights?.authRevision !== auth.revision) computed.set(user, (rights = new Rights(auth, user)));
  return rule(rights) ? Status.ok : Status.permissionDenied;
}

const computed = new WeakMap<StoredUser, Rights>();
