import { webHost } from '@quorate/host';
import { openMember } from '@quorate/member';
import { raft } from '@quorate/raft';
import { memoryStorage } from '@quorate/storage-memory';
import { memoryNetwork } from '@quorate/transport-memory';
import { afterEach, expect, test, vi } from 'vitest';

const members = { n1: 'memory://n1', n2: 'memory://n2', n3: 'memory://n3' };
const state = { name: 'counter', initial: { total: 0 }, apply: (state: { total: number }, add: number) => (state.total += add) };

function opener() {
  const host = webHost();
  const network = memoryNetwork({ host });
  return (name: keyof typeof members) =>
    openMember({
      name,
      members,
      state,
      core: raft(),
      transport: network.transport(members[name]),
      storage: memoryStorage({ host }),
      host,
    });
}

afterEach(() => void vi.useRealTimers());

test('members with webHost run under fake timers that advance by themselves', async () => {
  vi.useFakeTimers().setTimerTickMode('nextTimerAsync');
  const open = opener();
  await using n1 = await open('n1');
  // Without a majority, this takes a minute of fake time.
  await expect(n1.execute(1, { timeoutMs: 60_000 })).rejects.toMatchObject({ outcome: 'not-applied' });
  await using n2 = await open('n2');
  expect(await n2.execute(2)).toBe(2);
});

test('members with webHost run under fake timers that the test advances', async () => {
  vi.useFakeTimers();
  const within = async <T>(ms: number, pending: Promise<T>): Promise<T> =>
    (await Promise.all([pending, vi.advanceTimersByTimeAsync(ms)]))[0];
  const open = opener();
  const [n1, n2] = await within(100, Promise.all([open('n1'), open('n2')]));
  expect(await within(10_000, n1.execute(2, { timeoutMs: 10_000 }))).toBe(2);
  await within(10_000, Promise.all([n1.close(), n2.close()]));
});
