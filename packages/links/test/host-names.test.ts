import { crc32, type TransportHandlers } from '@quorate/interface';
import { expect, onTestFinished, test, vi } from 'vitest';
import { defaultLinkOptions, linkTransport, type Binding, type Lookup, type Wire } from '../src/index.ts';

const host: Binding['host'] = {
  soon: (run) => void setTimeout(run, 0),
  after(delayMs, run) {
    const timer = setTimeout(run, delayMs);
    return { cancel: () => clearTimeout(timer) };
  },
  monotonicMs: () => Date.now(),
  random: () => 0,
  crc32,
  allocate: (bytes) => new Uint8Array(bytes),
};

/** A network in which the test answers the lookups, and every address refuses. */
function network() {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const pending: Parameters<Lookup>[2][] = [];
  const seen = { dialled: [] as string[], troubles: [] as string[], unreachable: vi.fn<(peer: number) => void>() };
  const binding: Binding = {
    host,
    lookup: (_name, _options, done) => void pending.push(done),
    dial(address, connection) {
      seen.dialled.push(address.resolved?.join() ?? address.host);
      host.soon(() => connection.closed('ECONNREFUSED'));
      host.soon(() => connection.settle());
      return { end() {}, remote: 'there' } as unknown as Wire;
    },
    listen: () => expect.unreachable(),
    whenHeard: (done) => done(),
  };
  const start = (name = 'peer.test', self = 1) => {
    const transport = linkTransport(binding, defaultLinkOptions);
    const handlers: Partial<TransportHandlers> = {
      self,
      unreachable: seen.unreachable,
      trouble: (_peer, text) => void seen.troubles.push(text),
    };
    transport.start(handlers as TransportHandlers, () => transport.setPeers([{ id: 2, urls: [`tcp://${name}:1`] }]));
    return transport;
  };
  const answer = (address: string) => pending.shift()?.(null, [{ address }]);
  return { ...seen, pending, start, answer, fail: () => pending.shift()?.({ code: 'EAI_AGAIN', message: '' }, []) };
}

test('all retries and transports share one slow lookup, and use its late answer', () => {
  const { start, pending, answer, dialled, troubles, unreachable } = network();
  start();
  start();
  vi.advanceTimersByTime(30_000);
  expect([pending.length, dialled, unreachable.mock.calls]).toEqual([1, [], []]);
  expect(troubles[0]).toMatch(/^E_LOOKUP_SLOW: the lookup of peer.test/u);
  answer('127.0.0.2');
  vi.advanceTimersByTime(501);
  expect([pending.length, dialled]).toEqual([0, ['127.0.0.2', '127.0.0.2']]);
});

test.each([
  ['no member that its peer is dead', 1, 0],
  ['a joiner to move on', 0, 1],
])('a failed lookup tells %s', (_what, self, calls) => {
  const { start, fail, troubles, unreachable } = network();
  start('peer.test', self);
  fail();
  expect(troubles[0]).toMatch(/^E_LOOKUP_FAILED: the lookup of peer.test failed \(EAI_AGAIN\)/u);
  expect(unreachable).toHaveBeenCalledTimes(calls);
});

test('the last known address is dialled while lookups fail or hang, until one finds another', () => {
  const { start, answer, fail, dialled, troubles } = network();
  start();
  answer('127.0.0.2');
  vi.advanceTimersByTime(30);
  fail();
  vi.advanceTimersByTime(160);
  expect(dialled).toEqual(['127.0.0.2', '127.0.0.2', '127.0.0.2']);
  vi.advanceTimersByTime(11_000);
  expect(troubles.at(-1)).toMatch(/^E_UNREACHABLE: .*last known address.*E_LOOKUP_SLOW/u);
  answer('127.0.0.3');
  vi.advanceTimersByTime(1000);
  expect(dialled.at(-1)).toBe('127.0.0.3');
});

test('an answer after the close starts no dial', () => {
  const { start, answer, dialled } = network();
  start().close(() => undefined);
  answer('127.0.0.2');
  vi.runAllTimers();
  expect(dialled).toEqual([]);
});

test.each(['127.0.0.1', '[::1]'])('%s is dialled without a lookup', (address) => {
  const { start, pending, dialled } = network();
  start(address);
  expect([pending.length, dialled.length]).toEqual([0, 1]);
});
