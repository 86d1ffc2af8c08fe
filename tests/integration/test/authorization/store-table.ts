import type { Method } from '@quorate/kv/state-machine';
import { administrator, everyone, nobody, owner, passwords, users, type CallerName } from './table.ts';

/** Fresh data for one request: a new lease with a key of Alice's, and another key of hers that no other request uses. */
export interface Fresh {
  readonly lease: string;
  readonly key: string;
}

type MethodName = keyof typeof Method;

/** Who may call a gRPC method, its request as JSON, and the native method that takes the same message. */
export type StoreRow = readonly [allowed: readonly CallerName[], request: (fresh: Fresh) => object, native?: MethodName];

const empty = (): object => ({});
const election = (): object => ({ name: btoa('/alice/election') });
const leader = ({ key }: Fresh): object => ({ leader: { key, rev: 1 } });

/** Each row holds for gRPC, for every route of the gateway that leads to the method, and for the native port. */
export const storeRows: Readonly<Record<string, StoreRow>> = {
  'KV/Range': [owner, ({ key }) => ({ key }), 'rangeQuery'],
  'KV/RangeStream': [owner, ({ key }) => ({ key })],
  'KV/Put': [owner, ({ key }) => ({ key }), 'put'],
  'KV/DeleteRange': [owner, ({ key }) => ({ key }), 'deleteRange'],
  'KV/Txn': [owner, ({ key }) => ({ success: [{ requestPut: { key } }] }), 'txn'],
  'KV/Compact': [administrator, () => ({ revision: 1 }), 'compact'],
  'Watch/Watch': [owner, ({ key }) => ({ createRequest: { key } })],
  'Lease/LeaseGrant': [users, ({ lease }) => ({ ID: lease, TTL: 60 }), 'leaseGrant'],
  'Lease/LeaseRevoke': [owner, ({ lease }) => ({ ID: lease }), 'leaseRevoke'],
  'Lease/LeaseKeepAlive': [owner, ({ lease }) => ({ ID: lease })],
  'Lease/LeaseTimeToLive': [owner, ({ lease }) => ({ ID: lease, keys: true }), 'leaseTimeToLive'],
  'Lease/LeaseLeases': [owner, empty, 'leasesQuery'],
  'Cluster/MemberList': [users, empty, 'membersQuery'],
  'Cluster/MemberAdd': [administrator, () => ({ peerURLs: ['no URL'] })],
  'Cluster/MemberRemove': [administrator, () => ({ ID: 1 })],
  'Cluster/MemberUpdate': [administrator, () => ({ ID: 1, peerURLs: ['no URL'] })],
  'Cluster/MemberPromote': [administrator, () => ({ ID: 1 })],
  'Cluster/ChangeProtocol': [administrator, empty],
  'Maintenance/Status': [users, empty, 'sizeQuery'],
  'Maintenance/Alarm': [administrator, () => ({ action: 'DEACTIVATE', alarm: 'NOSPACE' }), 'alarm'],
  'Maintenance/Defragment': [administrator, empty],
  'Maintenance/Hash': [administrator, empty],
  'Maintenance/HashKV': [administrator, empty],
  'Maintenance/Snapshot': [administrator, empty],
  'Maintenance/MoveLeader': [administrator, () => ({ targetID: 1 })],
  'Maintenance/Downgrade': [administrator, empty],
  'Auth/AuthEnable': [administrator, empty, 'authEnable'],
  'Auth/AuthDisable': [administrator, empty, 'authDisable'],
  'Auth/AuthStatus': [everyone, empty],
  'Auth/Authenticate': [everyone, () => ({ name: 'bob', password: passwords.bob })],
  'Auth/UserAdd': [administrator, () => ({ name: 'alice' })],
  'Auth/UserChangePassword': [administrator, () => ({ name: 'nobody' })],
  'Auth/UserGet': [owner, () => ({ name: 'alice' }), 'userQuery'],
  'Auth/UserList': [administrator, empty, 'usersQuery'],
  'Auth/UserDelete': [administrator, () => ({ name: 'nobody' }), 'userDelete'],
  'Auth/UserGrantRole': [administrator, () => ({ user: 'nobody', role: 'root' }), 'userGrantRole'],
  'Auth/UserRevokeRole': [administrator, () => ({ name: 'nobody', role: 'root' }), 'userRevokeRole'],
  'Auth/RoleAdd': [administrator, () => ({ name: 'alice' }), 'roleAdd'],
  'Auth/RoleGet': [owner, () => ({ role: 'alice' }), 'roleQuery'],
  'Auth/RoleList': [administrator, empty, 'rolesQuery'],
  'Auth/RoleDelete': [administrator, () => ({ role: 'nobody' }), 'roleDelete'],
  'Auth/RoleGrantPermission': [administrator, ({ key }) => ({ name: 'nobody', perm: { key } }), 'roleGrantPermission'],
  'Auth/RoleRevokePermission': [administrator, ({ key }) => ({ role: 'nobody', key }), 'roleRevokePermission'],
  'Lock/Lock': [owner, ({ key, lease }) => ({ name: key, lease })],
  'Lock/Unlock': [owner, ({ key }) => ({ key })],
  'Election/Campaign': [owner, ({ key, lease }) => ({ name: key, lease })],
  'Election/Proclaim': [owner, leader],
  'Election/Resign': [owner, leader],
  'Election/Leader': [owner, election],
  'Election/Observe': [owner, election],
  'Health/Check': [everyone, empty],
  'Health/Watch': [everyone, empty],
};

/** The other native methods: who may send them, and the gRPC method whose message and request they get. */
export const nativeStoreRows: Readonly<Record<string, readonly [readonly CallerName[], string, StoreRow[1]]>> = {
  txnQuery: [owner, 'KV/Txn', ({ key }) => ({ success: [{ requestRange: { key } }] })],
  alarmsQuery: [users, 'Maintenance/Alarm', empty],
  // The test puts a time in front.
  timeToLiveQuery: [owner, 'Lease/LeaseTimeToLive', ({ lease }) => ({ ID: lease, keys: true })],
  // An unauthenticated link may call nothing.
  authStatusQuery: [users, 'Auth/AuthStatus', empty],
  // The test wraps this put in an `asUser` request that names root.
  asUser: [owner, 'KV/Put', ({ key }) => ({ key })],
  // The test sends the id alone.
  leaseRenew: [owner, 'Lease/LeaseKeepAlive', ({ lease }) => ({ ID: lease })],
  userAdd: [nobody, 'Auth/UserAdd', () => ({ name: 'eve', hashedPassword: 'scrypt' })],
  userChangePassword: [nobody, 'Auth/UserChangePassword', () => ({ name: 'bob', hashedPassword: 'scrypt' })],
  tokenAdd: [nobody, 'Auth/AuthStatus', empty],
  memberAttributes: [nobody, 'Auth/AuthStatus', empty],
  leaseExpire: [nobody, 'Auth/AuthStatus', empty],
  leaseExtendAll: [nobody, 'Auth/AuthStatus', empty],
  recover: [nobody, 'Auth/AuthStatus', empty],
};

/** The pages of the store's port, beside the gateway. */
export const storePages: Readonly<Record<string, readonly CallerName[]>> = {
  '/version': everyone,
  '/metrics': everyone,
  '/health': everyone,
  '/livez': everyone,
  '/readyz': everyone,
  '/status.json': users,
  '/': users,
};
