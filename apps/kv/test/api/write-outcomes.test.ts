import { ConsensusError } from '@quorate/interface';
import { expect, test, vi } from 'vitest';
import { asUnknownOutcome, etcdErrors } from '../../src/api/etcd-errors.ts';
import { Method, Status } from '../../src/store/index.ts';
import { storeLimits } from '../../src/store/limits.ts';
import { bytes, realMember } from '../fixtures/real-member.ts';

const all = { key: bytes('k'), rangeEnd: bytes('l') };
const unknown = '14 the write may have taken effect';
const overloaded = new ConsensusError('E_OVERLOADED', 'made up', 'not-applied');

test('a deletion whose response would be too large is refused, also through the gateway, and the advice works', async () => {
  const { call, put, get, machine, server } = await realMember();
  machine.limits = { ...storeLimits, replyBytes: 1500 };
  for (const key of ['k1', 'k2']) await put(key, 'v'.repeat(1000));
  await expect(call('KV/DeleteRange', { ...all, prevKv: true })).rejects.toThrow('8 E_TOO_LARGE: nothing was changed');
  const body = JSON.stringify({ key: btoa('k'), range_end: btoa('l'), prev_kv: true });
  const response = await fetch(`${server.urls[0]}/v3/kv/deleterange`, { method: 'POST', body });
  expect([await response.json(), await get('k1')]).toMatchObject([{ code: 8 }, { version: 1 }]);
  expect((await call('KV/DeleteRange', { key: bytes('k1'), prevKv: true })).prevKvs).toHaveLength(1);
  expect((await call('KV/DeleteRange', all)).deleted).toBe(1);
});

test.each(['own', 'node'] as const)(
  'with the %s server, a response above the limit of unread bytes arrives',
  async (http2Server) => {
    const memory = { heapBytes: 2 ** 30, totalBytes: 192 * 2 ** 20 };
    const { call, put, get } = await realMember({}, { http2Server, memory });
    for (let i = 0; i < 13; i++) await put(`k${i}`, 'v'.repeat(1_000_000));
    expect((await call('KV/DeleteRange', { ...all, prevKv: true })).prevKvs.length).toBe(13);
    expect(await get('k1')).toBeUndefined();
  },
);

test.each([
  [undefined, Uint8Array.of(Status.answerTooLarge, 0, 0, 0, 0, 0, 0, 0, 2), unknown],
  [new ConsensusError('E_STATE_MACHINE', 'made up', 'unknown'), undefined, unknown],
  [new ConsensusError('E_QUOTA', 'made up', 'unknown'), undefined, unknown],
  [new ConsensusError('E_QUOTA', 'made up', 'not-applied'), undefined, '8 etcdserver: mvcc: database space exceeded'],
  [new ConsensusError('E_NO_LEADER', 'made up', 'not-applied'), undefined, '14 etcdserver: no leader'],
  [new ConsensusError('E_NO_LEADER', 'made up', 'unknown'), undefined, '14 etcdserver: request timed out'],
])('the code of a failed write tells its outcome: %#', async (error, reply, expected) => {
  const { put, replica } = await realMember();
  await put('k');
  vi.spyOn(replica, 'submit').mockImplementation((_command, _deadlineMs, done) => done(error, reply));
  await expect(put('k')).rejects.toThrow(expected);
});

test('a call that loses its leader after its write does not say "no leader", which means not applied', () => {
  expect(asUnknownOutcome(etcdErrors.noLeader).text).toContain('may have taken effect');
  expect(asUnknownOutcome(etcdErrors.timedOut)).toBe(etcdErrors.timedOut);
});

test('a membership change does not look refused if only the list in its response fails', async () => {
  const { call, put, replica } = await realMember();
  await put('k');
  vi.spyOn(replica, 'changeMembers').mockImplementation((_request, _deadlineMs, done) => done(undefined));
  vi.spyOn(replica, 'query').mockImplementation((request, _consistency, _deadlineMs, done) =>
    done(request[0] === Method.membersQuery ? overloaded : undefined, undefined),
  );
  await expect(call('Cluster/MemberPromote', { ID: 5n })).rejects.toThrow(unknown);
});

test.each([
  [true, unknown],
  [false, '8 etcdserver: too many requests'],
])('a failed lock call says that it changed nothing only if its key is gone: %s', async (staysOverloaded, expected) => {
  const { call, grant, get, replica } = await realMember();
  const lease = await grant();
  const [query, submit] = [replica.query.bind(replica), replica.submit.bind(replica)];
  let hasFailed = false;
  vi.spyOn(replica, 'query').mockImplementation((...given) => {
    if (given[0][0] !== Method.txnQuery) return query(...given);
    hasFailed = true;
    return given[3](overloaded, undefined);
  });
  vi.spyOn(replica, 'submit').mockImplementation((...given) =>
    hasFailed && staysOverloaded ? given[2](overloaded, undefined) : submit(...given),
  );
  await expect(call('Lock/Lock', { name: bytes('q'), lease })).rejects.toThrow(expected);
  expect((await get(`q/${lease.toString(16)}`)) !== undefined).toBe(staysOverloaded);
});
