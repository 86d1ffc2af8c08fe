import { createHash } from 'node:crypto';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { realMember, soon } from '../../fixtures/real-member.ts';

test('a backup has the format that etcdctl requires, and only root gets one', async () => {
  const { call, open, as } = await realMember();
  for (const name of ['root', 'ann']) await call('Auth/UserAdd', { name, password: 'secret' });
  await call('Auth/UserGrantRole', { user: 'root', role: 'root' });
  await call('Auth/AuthEnable');
  const save = async (name) =>
    as((await call('Auth/Authenticate', { name, password: 'secret' })).token).open('Maintenance/Snapshot', {});
  expect(await open('Maintenance/Snapshot', {}).ended).toBe('3 etcdserver: user name is empty');
  const refused = await save('ann');
  expect([await refused.ended, refused.messages]).toEqual(['7 etcdserver: permission denied', []]);
  const { ended, messages } = await save('root');
  expect(await ended).toMatch(/^0/u);
  const file = Buffer.concat(messages.map(({ blob }) => blob));
  expect(file.length % 512).toBe(32);
  expect(file.subarray(-32)).toEqual(createHash('sha256').update(file.subarray(0, -32)).digest());
  expect(messages.findIndex(({ remainingBytes }) => remainingBytes === 0)).toBe(messages.length - 1);
});

test('a backup waits for its reader, and releases the store when the reader disconnects', { tags: 'large' }, async () => {
  const { put, open, machine } = await realMember();
  for (let n = 0; n < 8; n++) await put(`k${n}`, 'v'.repeat(1_000_000));
  const reader = machine.snapshot();
  const [next, close] = [vi.spyOn(reader, 'next'), vi.spyOn(reader, 'close')];
  vi.spyOn(machine, 'snapshot').mockReturnValueOnce(reader);
  const stream = open('Maintenance/Snapshot', {});
  stream.raw.pause();
  // A second backup takes as many turns as the first would.
  await open('Maintenance/Snapshot', {}).ended;
  expect(next.mock.calls.length).toBeLessThan(50);
  expect(close).not.toHaveBeenCalled();
  // Node's client can spin where it resets a stream in the turn that reports the reset of another.
  await nextTurn();
  stream.cancel();
  await expect.poll(() => close.mock.calls.length, soon).toBe(1);
});

test('a joining member refuses to make a backup', async () => {
  const { open, replica } = await realMember();
  const status = { ...replica.status(), leader: undefined, joining: true };
  vi.spyOn(replica, 'status').mockReturnValue(status);
  expect(await open('Maintenance/Snapshot', {}).ended).toMatch(/^9 this member is still joining/u);
});
