import type { ReplicaEvent } from '@quorate/replica';
import { expect, onTestFinished, test, vi } from 'vitest';
import { reportIgnoredOptions } from '../src/options/ignored-options.ts';
import { Cluster } from './fixtures/cluster.ts';

test.each([{ after: 0 }, { after: 1, consistency: 'session' }])('events and watch refuse %o', async (options: object) => {
  const member = (await new Cluster({}, ['a']).start()).get('a');
  expect(() => member.events(options)).toThrow(/no option "after". Remove it/u);
  expect(() => member.watch((state) => state, options)).toThrow(/no option "after". Remove it/u);
});

test('a call warns once of an option that it does not take', async () => {
  const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => warn.mockRestore());
  const member = (await new Cluster({}, ['a']).start()).get('a');
  for (const stop of [new AbortController(), new AbortController()]) {
    const options = { signal: stop.signal, timeout: 5 };
    const calls = Promise.allSettled([
      member.execute({ add: 1 }, options),
      member.read((state) => state, { ...options, consistency: 'local' }),
      member.listMembers(options),
      member.events(options).next(),
    ]);
    stop.abort();
    await calls;
  }
  expect(warn.mock.calls.map(([text]) => String(text).split(',')[0])).toEqual(
    ['execute', 'read', 'a membership call', 'events'].map((call) => `ignored: the option "timeout" of ${call}`),
  );
});

test('a member logs the options that have no effect', async () => {
  const onEvent = vi.fn<(event: ReplicaEvent) => void>();
  await new Cluster({ healAfterMs: 1000, onEvent }, ['a']).start();
  const text = 'ignored: the option "healAfterMs", because the option "standbys" is not set';
  expect(onEvent).toHaveBeenCalledWith(expect.objectContaining({ level: 'warn', text }));
});

test.each([
  ['directory', { storage: {} }, {}],
  ['scrubIntervalMs', { storage: {} }, { storage: { scrub() {} } }],
  ['clientGuard', {}, { clientUrl: 'url' }],
  ['healAfterMs', {}, { standbys: ['d'] }],
  ['healAfterMs', {}, { machines: {} }],
  ['joinTimeoutMs', {}, { join: 'url' }],
  ['joinTransport', {}, { existing: true }],
  ['join', { forceNewCluster: true }, {}],
])('%s is ignored beside %o, but not beside %o', (name, ignoring, using) => {
  const onEvent = vi.fn<(event: ReplicaEvent) => void>();
  reportIgnoredOptions({ [name]: 1, ...using, onEvent });
  expect(onEvent).not.toHaveBeenCalled();
  reportIgnoredOptions({ [name]: 1, ...ignoring, onEvent });
  expect(onEvent.mock.calls).toMatchObject([[{ text: expect.stringContaining(`"${name}", because`) as string }]]);
});
