import { lockCommandCodec } from '@quorate/codec-protobuf/lock';
import { lockCommands } from '@quorate/lock/state-machine';
import { lockQueries, sessionKeyCommands } from '@quorate/lock/internal';
import { nodeLockCommand } from '../../../../apps/lock/src/machine/znodes/node-lock-commands.ts';
import { administrator, everyone, nobody, owner, users, type CallerName } from './table.ts';

/**
 * The callers that may use an operation. `clients` means the users if `--require-sasl` is set, and everyone if only
 * `--super-digest` is.
 */
export type Allowed = readonly CallerName[] | 'clients';

export const resolve = (allowed: Allowed, requiresSasl: boolean): readonly CallerName[] =>
  allowed === 'clients' ? (requiresSasl ? users : everyone) : allowed;

const all = (allowed: Allowed, names: string): Record<string, Allowed> =>
  Object.fromEntries(names.split(/\s+/u).map((name) => [name, allowed]));

/** The routes of the HTTP API by their ids. Requests name a session of Alice, and her znode. */
export const httpRows: Readonly<Record<string, Allowed>> = {
  ...all(
    everyone,
    'getLiveness getLivenessRead getReadiness getSerializableReadiness getLinearizableReadiness areYouOk getHealth',
  ),
  ...all(everyone, 'getVersion getMetrics getOpenApi'),
  ...all('clients', 'openSession listSessions getLock listLocks checkToken getWaitGraph listNodeLocks getLeader observeLeader'),
  ...all('clients', 'listMembers getStatus getPage'),
  ...all(
    owner,
    'keepSessionAlive getSession closeSession acquireLock cancelAcquire releaseLock campaign cancelCampaign proclaim resign',
  ),
  ...all(owner, 'acquireNodeLock cancelNodeLock releaseNodeLock getNodeLock checkNodeToken getNode'),
  ...all(administrator, 'getBackup forceRelease addMember removeMember promoteMember changeProtocol'),
};

/** The four-letter words. They carry no credentials, so every caller is anonymous. */
export const wordRows: Readonly<Record<string, Allowed>> = {
  ...all(everyone, 'ruok isro envi srvr stat mntr conf wchs dirs'),
  cons: 'clients',
  ...all(administrator, 'dump wchc wchp srst crst'),
};

/** ZooKeeper's operations, with the fields beside `op` and `path`. The path is that of a new znode of Alice, or of a child for it. */
export const zooKeeperRows = (path: string): Readonly<Record<string, readonly [Allowed, object?]>> => ({
  create: [owner, { path: `${path}/child` }],
  create2: [owner, { path: `${path}/child` }],
  createContainer: [owner, { path: `${path}/child` }],
  createTtl: [owner, { path: `${path}/child`, ttlMs: 60_000 }],
  delete: [owner, { path }],
  setData: [owner, { path }],
  setAcl: [owner, { path, acl: [{ permissions: 1, scheme: 'world', id: 'anyone' }] }],
  multi: [owner, { operations: [{ op: 'setData', path }] }],
  multiRead: [owner, { operations: [{ op: 'getData', path }] }],
  exists: [owner, { path }],
  getData: [owner, { path }],
  getAcl: [owner, { path }],
  getChildren: [owner, { path }],
  getChildren2: [owner, { path }],
  getAllChildrenNumber: [owner, { path }],
  getLifetime: [owner, { path }],
  reconfig: [administrator, { leaving: '99' }],
  // Watches are checked when they fire, and the others concern the connection's own session.
  addWatch: ['clients', { path, mode: 0 }],
  checkWatches: ['clients', { path, mode: 3 }],
  removeWatches: ['clients', { path, mode: 3 }],
  setWatches: ['clients', { zxid: 0, paths: [] }],
  setWatches2: ['clients', { zxid: 0, paths: [] }],
  getEphemerals: ['clients', { path }],
  sync: ['clients', { path }],
  whoAmI: ['clients'],
  countNamedLocks: ['clients'],
  // These operations are not implemented: every client gets `Unimplemented`.
  check: ['clients', { path }],
  deleteContainer: ['clients', { path }],
  error: ['clients'],
  ping: [everyone],
  closeSession: [everyone],
  auth: [everyone, { scheme: 'digest', credentials: Buffer.from('any:body') }],
  sasl: [everyone, { token: new Uint8Array(0) }],
});

/** The native commands and queries, for a session of Alice. A row without bytes is sent as its first two bytes. */
export function nativeLockRows(session: number): Readonly<Record<string, readonly [Allowed, Uint8Array?]>> {
  const claim = { session, lock: `lock-${session}`, request: 1, token: 1 };
  const key = { session, key: '', renewal: 0 };
  const metadata = new Uint8Array(0);
  // Every caller claims to be the superuser.
  const nodeLock = { ...claim, path: '/alice', address: '127.0.0.1', identities: [{ scheme: 'super', id: '' }] };
  return {
    'command open_session': ['clients', lockCommands.openSession(60_000)],
    'command keep_alive': [owner, lockCommands.keepAlive([session])],
    'command close_session': [owner, lockCommands.closeSession(session)],
    'command acquire': [owner, lockCommands.acquire(claim)],
    'command cancel': [owner, lockCommands.cancel(session, claim.lock, 1)],
    'command release': [owner, lockCommands.release(claim)],
    'command proclaim': [owner, lockCommands.proclaim({ ...claim, value: metadata })],
    'command check': ['clients', lockCommands.check(claim.lock, 1)],
    'command force_release': [administrator, lockCommands.forceRelease({ lock: claim.lock, by: 'me', reason: 'a test' })],
    'command expire_session': [nobody, lockCommandCodec.encode({ kind: 'expire-session', session, renewal: 1 })],
    'command end_delay': [nobody, lockCommandCodec.encode({ kind: 'end-delay', lock: claim.lock, token: 1 })],
    'tree acquireNodeLock': [owner, nodeLockCommand('acquireNodeLock', nodeLock)],
    'tree cancelNodeLock': [owner, nodeLockCommand('cancelNodeLock', nodeLock)],
    'tree releaseNodeLock': [owner, nodeLockCommand('releaseNodeLock', nodeLock)],
    'tree closeSession': [owner, nodeLockCommand('closeSession', nodeLock)],
    'tree connect': [nobody],
    'tree write': [nobody],
    'tree reap': [nobody],
    'tree listMembers': [nobody],
    'version3 openSession': [
      'clients',
      sessionKeyCommands.openSession({ ttlMs: 60_000, name: '', metadata, key: 'k', owner: 'x' }),
    ],
    'version3 keepAlive': [owner, sessionKeyCommands.keepAlive([key])],
    'version3 withKey': [owner, sessionKeyCommands.withKey(key, lockCommands.acquire(claim))],
    'version3 recover': [nobody],
    'version3 numberServers': [nobody],
    'version3 limitMemory': [nobody],
    'query check': ['clients', lockQueries.check(claim.lock, 1)],
    'query lock': ['clients', lockQueries.lock(claim.lock)],
    'query session': [owner, lockQueries.session(session)],
    'query list': ['clients', lockQueries.list()],
    'query leader': ['clients', lockQueries.leader(claim.lock)],
    'query wait_graph': ['clients', lockQueries.waitGraph()],
    'query totals': ['clients', lockQueries.totals()],
  };
}
