import { createServer } from 'node:net';
import type { LinkOptions, LinkTransport, PortOpener } from '@quorate/links';
import { afterEach, expect, test, vi } from 'vitest';
import { say, type End } from './fake-ends.ts';
import { recorder, type Recorder } from './recorder.ts';

/** An end on real sockets. */
export interface LiveEnd extends End {
  /** The URL at which the end listens, or an empty string. */
  readonly url: string;
}

/** Creates ends on the loopback interface. They are closed at the end of each test. */
export interface LiveEnds {
  /** Starts an end. It listens unless `options` say otherwise. */
  start(
    seen: Recorder,
    options?: Partial<LinkOptions>,
    open?: (options: Partial<LinkOptions>) => LinkTransport,
  ): Promise<LiveEnd>;
  /** Links members 1 and 2; member 2 dials. */
  pair(options?: Partial<LinkOptions>): Promise<readonly [LiveEnd, LiveEnd]>;
}

/** Waits until a condition is true, for at most five seconds. */
export function until(condition: () => boolean): Promise<void> {
  return vi.waitFor(
    () => {
      if (!condition()) throw new Error('not yet');
    },
    { interval: 2 },
  );
}

/** Creates ends with the transports of `open`. */
export function liveEnds(open: (options: Partial<LinkOptions>) => LinkTransport): LiveEnds {
  const opened: LinkTransport[] = [];
  afterEach(async () => {
    await Promise.all(opened.splice(0).map((transport) => new Promise<void>((resolve) => transport.close(resolve))));
  });
  const start = async (
    seen: Recorder,
    options: Partial<LinkOptions> = {},
    make: (options: Partial<LinkOptions>) => LinkTransport = open,
  ): Promise<LiveEnd> => {
    const transport = make({ listen: ['tcp://127.0.0.1:0'], ...options });
    opened.push(transport);
    await new Promise<void>((resolve, reject) =>
      transport.start(seen, (failure) => (failure ? reject(new Error(failure.text)) : resolve())),
    );
    return { transport, seen, url: transport.addresses[0] ?? '' };
  };
  const pair = async (options: Partial<LinkOptions> = {}): Promise<readonly [LiveEnd, LiveEnd]> => {
    const one = await start(recorder(1), options);
    const two = await start(recorder(2), options);
    two.transport.setPeers([{ id: 1, urls: [one.url] }]);
    await until(() => one.seen.links.has(2) && two.seen.links.has(1));
    return [one, two];
  };
  return { start, pair };
}

/** Checks that a frame from member 2 arrives at member 1. */
export async function stillWorks(one: End, two: End): Promise<void> {
  const before = one.seen.frames.length;
  expect(two.seen.links.has(1)).toBe(true);
  say(two, 1, 'still here');
  await until(() => one.seen.frames.length === before + 1);
}

/** The properties in which transports differ. */
export interface LiveTraits {
  /** The warning that is reported if a peer is not listening. */
  readonly refused: RegExp;
  /** Creates a transport on real sockets with another resolution of host names. */
  readonly openNamed: (options: Partial<LinkOptions>, resolve: PortOpener['resolve']) => LinkTransport;
}

/** Defines the tests on real sockets that every transport built on `@quorate/links` must pass. */
export function testLiveEnds(
  open: (options: Partial<LinkOptions>) => LinkTransport,
  ends: LiveEnds,
  { refused, openNamed }: LiveTraits,
): void {
  test('a member that listens on a host name is reachable at each of its addresses', async () => {
    const both = ['127.0.0.2', '127.0.0.1'];
    const named = (options: Partial<LinkOptions>): LinkTransport =>
      openNamed(options, (_address, done) => void setImmediate(done, both));
    const one = await ends.start(recorder(1), { listen: ['tcp://member.test:0'] }, named);
    expect(one.url).toMatch(/^tcp:\/\/member\.test:\d+$/);
    for (const [place, host] of both.entries()) {
      const other = await ends.start(recorder(place + 2), { listen: [] });
      other.transport.setPeers([{ id: 1, urls: [one.url.replace('member.test', host)] }]);
      await until(() => one.seen.links.has(place + 2));
    }
  });

  test('says which address is taken, and leaves no other port open', async () => {
    const server = createServer();
    await new Promise<void>((resolve) => void server.listen(0, '127.0.0.1', resolve));
    const address = server.address();
    const port = address !== null && typeof address === 'object' ? address.port : 0;
    const transport = open({ listen: ['tcp://127.0.0.1:0', `tcp://127.0.0.1:${port}`] });
    const failure = await new Promise((resolve) => transport.start(recorder(1), resolve));
    const text = expect.stringContaining(`tcp://127.0.0.1:${port}`) as string;
    expect(failure).toMatchObject({ code: 'E_ADDRESS_IN_USE', text });
    expect(transport.addresses).toEqual([]);
    await new Promise<void>((resolve) => void server.close(() => resolve()));
  });

  test('rejects options that are out of range, all of them at once', () => {
    const options = { listen: ['http://x', 'tcp://host:70000'], idleMs: 0, maxFrameBytes: Number.NaN };
    expect(() => open(options)).toThrow(/E_USAGE.*http:\/\/x.*tcp:\/\/host:70000.*maxFrameBytes.*idleMs/);
  });

  test('names a peer that cannot be reached, once, and links up as soon as it listens', async () => {
    const probe = await ends.start(recorder(9));
    const { url } = probe;
    await new Promise<void>((resolve) => probe.transport.close(resolve));
    const two = await ends.start(recorder(2), { listen: [], reconnectMinMs: 1, reconnectMaxMs: 5 });
    two.transport.setPeers([{ id: 1, urls: [url] }]);
    await until(() => two.seen.troubles.length > 0);
    const one = await ends.start(recorder(1), { listen: [url] });
    await until(() => one.seen.links.has(2));
    expect(two.seen.troubles).toEqual([expect.stringMatching(refused) as string]);
  });

  test('tells a refused peer why, at both ends', async () => {
    const one = await ends.start(recorder(1, { refuse: () => 'E_CLUSTER_ID: another cluster' }));
    const two = await ends.start(recorder(2), { listen: [] });
    two.transport.setPeers([{ id: 1, urls: [one.url] }]);
    await until(() => one.seen.troubles.length > 0 && two.seen.troubles.length > 0);
    expect(one.seen.troubles[0]).toMatch(/^E_CLUSTER_ID: another cluster/);
    expect(two.seen.troubles[0]).toMatch(/^E_CLUSTER_ID: another cluster \(refused by the other end\)/);
    expect([...one.seen.calls, ...two.seen.calls]).toEqual([]);
  });
}
