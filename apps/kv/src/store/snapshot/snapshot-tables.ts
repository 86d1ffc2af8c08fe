import { StoredLease, StoredRole, StoredSettings, StoredTimes, StoredToken, StoredUser } from '@quorate/codec-protobuf/etcd';
import type { MessageType } from '@quorate/codec-protobuf/etcd';
import type { MvccStore } from '../mvcc/mvcc-store.ts';
import { decodeJump, RevisionJump } from '../mvcc/revision-jump.ts';
import { decodeMember, encodeMember } from '../operations/member-attributes.ts';
import { Item } from './snapshot-format.ts';

/** An item of a snapshot that holds one message. */
export type TableItem = readonly [kind: number, message: Uint8Array];

/** Captures everything but the keys as snapshot items. The captured entries are never modified, so they can be encoded lazily. */
export function tableItems(store: MvccStore, revisionTimes: Uint8Array | undefined): Iterator<TableItem, void> {
  const { auth, leases, alarms, firstWatchable, scheduledJump } = store;
  const settings = {
    authEnabled: auth.enabled,
    authRevision: auth.revision,
    alarms,
    leasesExtendedMs: leases.extendedMs,
    firstWatchable,
  };
  const times = revisionTimes === undefined ? [] : StoredTimes.encode({ revisionTimes });
  const tables = [
    itemsOf(Item.member, [...store.members], { encode: ([id, attributes]) => encodeMember(id, attributes) }),
    itemsOf(Item.settings, store.version > 1 ? [settings] : [], {
      encode: (row) => Uint8Array.from([...StoredSettings.encode(row), ...times]),
    }),
    itemsOf(Item.user, [...auth.users.values()], StoredUser),
    itemsOf(Item.role, [...auth.roles.values()], StoredRole),
    itemsOf(Item.token, [...auth.tokens.values()], StoredToken),
    itemsOf(Item.lease, leases.freeze(), StoredLease),
    itemsOf(Item.jump, scheduledJump === RevisionJump.none ? [] : [scheduledJump], { encode: (jump) => Uint8Array.of(jump) }),
  ];
  return (function* () {
    for (const table of tables) yield* table;
  })();
}

function* itemsOf<Row>(kind: number, rows: readonly Row[], type: Pick<MessageType<Row>, 'encode'>): Generator<TableItem, void> {
  for (const row of rows) yield [kind, type.encode(row)];
}

/**
 * Restores one item produced by {@link tableItems}, and may keep views of its bytes. Returns false if it is malformed or of an
 * unknown kind.
 */
export function restoreTableItem(store: MvccStore, [kind, message]: TableItem): boolean {
  const { auth, leases } = store;
  switch (kind) {
    case Item.member:
      return take(decodeMember(message), ({ id, attributes }) => store.setMember(id, attributes));
    case Item.user:
      return take(StoredUser.decode(message), (user) => auth.users.set(user.name, user));
    case Item.role:
      return take(StoredRole.decode(message), (role) => auth.roles.set(role.name, role));
    case Item.token:
      return take(StoredToken.decode(message), (token) => auth.tokens.set(token.hash, token));
    case Item.lease:
      return take(StoredLease.decode(message), (lease) => leases.set(lease));
    case Item.jump:
      return take(decodeJump(message), (jump) => (store.scheduledJump = jump));
    case Item.settings:
      return take(StoredSettings.decode(message), (settings) => {
        auth.enabled = settings.authEnabled;
        auth.revision = settings.authRevision;
        leases.extendedMs = settings.leasesExtendedMs;
        store.revisionTimes.restore(StoredTimes.decode(message)?.revisionTimes);
        store.alarms = settings.alarms;
        store.firstWatchable = settings.firstWatchable;
      });
    default:
      return false;
  }
}

function take<Row>(row: Row | undefined, use: (row: Row) => unknown): boolean {
  if (row !== undefined) use(row);
  return row !== undefined;
}
