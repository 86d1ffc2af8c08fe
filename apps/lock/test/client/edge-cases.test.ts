import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { lockClient, type LockClient, type LockClientEvent, type LockClientOptions } from '../../src/client/index.ts';
import { until } from '../fixtures/raw-http.ts';
import { noLeader, openTestListeners, type TestListeners } from '../fixtures/test-listener.ts';
import { testNetwork, type TestNetwork } from '../fixtures/test-network.ts';
import { startVirtualClock, type VirtualClock } from '../fixtures/virtual-clock.ts';

let clock: VirtualClock;
let listeners: TestListeners;
let network: TestNetwork;
let clients: LockClient[] = [];
let events: LockClientEvent['type'][] = [];

beforeEach(async () => {
  clock = startVirtualClock();
  listeners = await openTestListeners(2);
  network = testNetwork();
  events = [];
});
afterEach(async () => {
  await Promise.all(clients.map((client) => client.close()));
  clients = [];
  await listeners.close();
  await clock.stop();
});

function newClient(options: Partial<LockClientOptions> = {}): LockClient {
  const onEvent = ({ type }: LockClientEvent): void => void events.push(type);
  const client = lockClient({ endpoints: listeners.urls, ttlMs: 60_000, fetch: network.fetch, onEvent, ...options });
  clients.push(client);
  return client;
}

const pathOf = (input: Parameters<typeof fetch>[0]): string => new URL(input instanceof Request ? input.url : input).pathname;

const codeOf = async (promise: Promise<unknown>): Promise<unknown> =>
  promise.then(
    () => 'resolved',
    (error: unknown) => (error as { code?: unknown }).code,
  );

describe("the holder's own deadline", () => {
  test('leaves room for a clock that is slow by a thousandth, however long the session', async () => {
    const ttlMs = 3_600_000;
    const lock = await newClient({ ttlMs }).acquire('x');
    expect(lock.remainingMs()).toBeLessThan(ttlMs - ttlMs / 1000);
    expect(lock.remainingMs()).toBeGreaterThan(ttlMs - ttlMs / 500);
  });

  test('is not extended by a response from a proxy', async () => {
    const client = newClient({
      ttlMs: 1000,
      fetch: (input, init) =>
        pathOf(input).endsWith('keepalive') ? Promise.resolve(new Response('<p>Please log in</p>')) : network.fetch(input, init),
    });
    const lock = await client.acquire('x');
    await until(() => lock.signal.aborted);
    expect(events).toEqual(['jeopardy', 'expired']);
  });
});

describe('an acquire that times out', () => {
  const messageOf = (client: LockClient): Promise<unknown> =>
    client.acquire('x', { timeoutMs: 300 }).catch((error: unknown) => (error as Error).message);

  test('says that no server answered if none did', async () => {
    const [url = ''] = listeners.urls;
    await listeners.close();
    const text = `E_TIMEOUT: no server answered at ${url} (no answer yet). Is the lock service running there?`;
    expect(await messageOf(newClient({ endpoints: [url] }))).toBe(text.replace('no answer yet', 'ECONNREFUSED'));
    network.delivery = () => 'silent';
    const silent = `${text} A member also stays silent for some seconds if it has no quorum.`;
    expect(await messageOf(newClient({ endpoints: [url] }))).toBe(silent);
    // In a page, browsers hide answers from origins that the service does not allow.
    vi.stubGlobal('origin', 'https://app.example');
    expect(await messageOf(newClient({ endpoints: [url] }))).toBe(silent.replace('?', ', with --cors https://app.example?'));
    vi.unstubAllGlobals();
  });

  test('says why no member could serve it', async () => {
    for (const { member } of listeners.listeners) member.failure = noLeader();
    expect(await messageOf(newClient())).toMatch(
      /^E_TIMEOUT: no member could serve the request: http\S+ \(E_NO_LEADER: .*\), http/u,
    );
  });

  test('says that the lock was not free if the members answered', async () => {
    await newClient().acquire('x');
    expect(await messageOf(newClient())).toBe('E_TIMEOUT: timed out waiting for the lock "x". Try again.');
  });
});

describe('an acquire', () => {
  test('that is refused cancels its earlier attempt, which may still be in flight', async () => {
    const holder = await newClient().acquire('x');
    let late: (() => Promise<Response>) | undefined;
    const other = newClient({
      // The first attempt is delayed in transit, and the client believes that it is lost.
      fetch: (input, init) => {
        if (!pathOf(input).endsWith('/x/acquire') || late !== undefined) return network.fetch(input, init);
        late = () => network.fetch(input, { ...init, signal: null });
        return Promise.reject(new TypeError('the connection was reset'));
      },
    });
    await other.acquire('warm');
    expect(await codeOf(other.acquire('x', { tryOnly: true }))).toBe('E_LOCK_HELD');
    await until(() => listeners.cluster.count('cancel') === 1);
    await holder.release();
    expect((await late?.())?.status).toBe(409);
    expect((await newClient().acquire('x', { tryOnly: true })).token).toBeGreaterThan(holder.token);
  });

  test('whose request number has become too old retries with a new one', async () => {
    let send: () => void = () => undefined;
    const held = new Promise<void>((resolve) => {
      send = resolve;
    });
    const client = newClient({
      fetch: async (input, init) => {
        if (pathOf(input).includes('/slow/')) await held;
        return network.fetch(input, init);
      },
    });
    const slow = client.acquire('slow');
    for (let round = 0; round < 40; round++) await (await client.acquire('x')).release();
    send();
    expect((await slow).token).toBeGreaterThan(0);
    expect(network.sent.filter(({ path }) => path.includes('/slow/')).map(({ status }) => status)).toEqual([409, 200]);
  });
});

test('closing at any moment leaves no background work, and no lock that appears to be held', async () => {
  // Between the arrival of an answer and its processing by the caller there are some microtasks: the test closes the client in each of
  // them. `close` waits until nothing runs any more.
  const closing = ['sessions', 'acquire'].flatMap((last) =>
    Array.from({ length: 16 }, async (_, turns) => {
      const client: LockClient = newClient({
        fetch: async (input, init) => {
          const response = await network.fetch(input, init);
          if (!pathOf(input).endsWith(last)) return response;
          const text = await response.text();
          const closeSoon = async (): Promise<void> => {
            for (let turn = 0; turn < turns; turn++) await Promise.resolve();
            await client.close();
          };
          const read = async (): Promise<string> => {
            void closeSoon();
            return await Promise.resolve(text);
          };
          return Object.defineProperty(response, 'text', { value: read });
        },
      });
      const lock = await client.acquire(`${last} ${turns}`).catch((error: unknown) => error as { readonly code: string });
      await client.close();
      return 'signal' in lock ? lock.signal.aborted : lock.code === 'E_CLOSED';
    }),
  );
  expect(await Promise.all(closing)).toEqual(closing.map(() => true));
});
