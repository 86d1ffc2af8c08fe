import { promisify } from 'node:util';
import { expect, it, onTestFinished, vi } from 'vitest';
import { createLookup, resolveDirectly } from '../../src/checks/lookup.ts';

const files: Record<string, string> = {
  '/etc/hosts': '10.0.0.1 db DB.lan # web\n',
  '/etc/resolv.conf': 'search a.test b.test\n',
};
const never = new Promise<never>(() => {});
const query = (name: string) => (name === 'web.b.test' ? Promise.resolve(['10.0.0.2']) : Promise.reject(new Error('unknown')));
const direct = (host: string) => resolveDirectly(host, { read: (path) => files[path] ?? '', queries: [query] });

it('names that hang take one thread, and delay no other name', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const system = vi.fn<typeof direct>(() => never);
  const lookup = createLookup(system, (host) => (host.startsWith('dead') ? never : direct(host)));
  const answers: Record<string, unknown> = {};
  for (const host of [...Array.from({ length: 1000 }, (_, i) => `dead${i}`), 'db.lan', 'web', 'gone'])
    lookup(host, {}, (error, address) => (answers[host] = error?.code ?? address));
  await vi.advanceTimersByTimeAsync(50);
  expect(answers).toEqual({ 'db.lan': '10.0.0.1', web: '10.0.0.2' });
  await vi.advanceTimersByTimeAsync(2000);
  expect([answers['gone'], system.mock.calls.length]).toEqual(['ENOTFOUND', 1]);
});

it('a system that answers decides, and is asked once for each pending name', async () => {
  const system = vi.fn<typeof direct>((host) => Promise.resolve([{ address: `of ${host}`, family: 4 }]));
  const lookup = promisify(createLookup(system, direct));
  expect(await Promise.all(['db', 'web', 'db'].map((host) => lookup(host, {})))).toEqual(['of db', 'of web', 'of db']);
  expect(system).toHaveBeenCalledTimes(2);
});
