import type { KeyValue, StoredLease, StoredRole, StoredUser } from '@quorate/codec-protobuf/etcd';

/** Who may do what. */
export interface Access {
  readonly authEnabled: boolean;
  readonly authRevision: number;
  readonly users: readonly StoredUser[];
  readonly roles: readonly StoredRole[];
}

export type Lease = Pick<StoredLease, 'id' | 'ttlSeconds'>;

/** What goes from one cluster to another: no history, members, alarms, tokens or times. */
export interface Content extends Access {
  readonly revision: number;
  readonly leases: readonly Lease[];
  /** The keys that exist at `revision`, in rising order. They can be read once. */
  readonly keys: Iterable<KeyValue>;
}

/** More changes of users and roles than the old cluster can have had since the backup. */
const authBump = 1_000_000_000;

/** The content as a new cluster begins with it: above the revisions that clients have seen, and deaf to the old cluster's signed tokens. */
export function renewed(content: Content, bump: number): Content {
  const authRevision = content.authRevision + authBump;
  const users = content.users.map((user) => ({ ...user, since: authRevision }));
  return { ...content, revision: content.revision + bump, authRevision, users };
}

/** The users whose passwords a migration could not copy. */
export function lackingPasswords({ users }: Access): string[] {
  return users.filter(({ passwordHash, noPassword }) => passwordHash === '' && !noPassword).map(({ name }) => name);
}
