import { expect, onTestFinished, test, vi } from 'vitest';
import type { HeldLock, LockClient, LockClientError, LockServiceClient } from '../../src/client/index.ts';
import { stories } from '../fixtures/client-stories.ts';
import { ClientWorld, pause } from '../fixtures/client-world.ts';
import { TestProxy } from '../fixtures/test-proxy.ts';

const world = new ClientWorld();
type Options = { tryOnly?: boolean; timeoutMs?: number; signal?: AbortSignal };

/** Each name with its capacity, and the ways to take it. A writer takes the whole capacity. */
const kinds: readonly {
  name: string;
  units: number;
  capacity: number;
  take(client: LockClient, options: Options, flip: boolean): Promise<Pick<HeldLock, 'token' | 'signal' | 'release'>>;
}[] = [
  { name: '7', units: 100, capacity: 100, take: (client, options, flip) => client.acquire((flip ? 7 : '7') as string, options) },
  { name: '7', units: 1, capacity: 100, take: (client, options) => client.acquire('7', { mode: 'shared', ...options }) },
  { name: '7', units: 1, capacity: 100, take: (client, options) => client.acquire('7', { mode: 'shared', ...options }) },
  {
    name: 'pool',
    units: 1,
    capacity: 2,
    take: (client, options) => client.acquire('pool', { mode: 'permit', permits: 2, ...options }),
  },
  { name: '/n', units: 100, capacity: 100, take: (client, options) => client.acquireNodeLock('/n', options) },
  {
    name: '/n',
    units: 1,
    capacity: 100,
    take: (client, options) => client.acquireNodeLock('/n', { mode: 'shared', ...options }),
  },
  {
    name: 'vote',
    units: 1,
    capacity: 1,
    async take(client, options) {
      const leadership = await client.campaign('vote', options.tryOnly === true ? {} : options);
      return { ...leadership, release: () => leadership.resign() };
    },
  },
];

function randomOf(seed: number): () => number {
  let state = Math.imul(seed, 0x9e3779b9);
  return () => (state = (Math.imul(state, 1664525) + 1013904223) >>> 0) / 2 ** 32;
}

/** What tasks with a client each could observe. */
class Model {
  readonly problems: string[] = [];
  private readonly used = new Map<string, number>();
  private readonly writerTokens = new Map<string, number>();
  private readonly lastServed = new Map<string, number>();

  granted(
    { name, units, capacity }: (typeof kinds)[number],
    call: { client: number; number: number; token: number; mayPass: boolean },
  ): () => void {
    const used = (this.used.get(name) ?? 0) + units;
    this.used.set(name, used);
    if (used > capacity) this.problems.push(`${name} has too many holders`);
    if (call.token <= (this.writerTokens.get(name) ?? 0)) this.problems.push(`${name} has an old token`);
    if (units === capacity) this.writerTokens.set(name, call.token);
    // Readers that enter together may return in any order.
    const key = `${call.client} ${name}`;
    if (call.number < (this.lastServed.get(key) ?? 0) && (units === capacity || capacity < 100))
      this.problems.push(`${name} was served out of order`);
    if (!call.mayPass) this.lastServed.set(key, Math.max(call.number, this.lastServed.get(key) ?? 0));
    return () => this.used.set(name, (this.used.get(name) ?? 0) - units);
  }
}

/** Leaves long polls in a client, which must all move when their member fails. */
async function parkWaiters(client: LockClient): Promise<void> {
  const holder = world.client();
  for (let i = 0; i < 30; i++) {
    await holder.acquire(`parked ${i}`);
    client.acquire(`parked ${i}`).catch(() => undefined);
  }
}

/** Lets overlapping readers of one client compete with a writer of another. Returns how many reads have passed the writer, up to 60. */
async function overtakesOfWriter([reader, writer]: readonly LockClient[]): Promise<number> {
  const state = { reads: 0, isWritten: false };
  const read = async (delayMs: number): Promise<void> => {
    await pause(delayMs);
    for (; !state.isWritten && state.reads < 60; state.reads++) {
      const lock = await reader?.acquire('hot', { mode: 'shared' });
      await pause(300);
      await lock?.release();
    }
  };
  const reading = Promise.all([0, 100, 200].map(read));
  await pause(250);
  const lock = await writer?.acquire('hot');
  state.isWritten = true;
  await Promise.all([lock?.release(), reading]);
  return state.reads;
}

/** Lets a proxy choose any member, delay and repeat requests, and answer itself, before or after it has forwarded them. */
function misbehave(proxy: TestProxy, random: () => number): void {
  proxy.rule = ({ verb }) => {
    const givesBack = ['release', 'resign', 'cancel'].includes(verb);
    const statuses = givesBack ? [200, 403, 404, 522] : [502, 522];
    const status = statuses[Math.floor(random() * statuses.length)] as number;
    return {
      member: Math.floor(random() * 3),
      delayMs: random() < 0.2 ? 100 * random() : 0,
      ...(random() < 0.4 && { copyAfterMs: 3000 * random() }),
      ...(random() < (givesBack ? 0.2 : 0.05) && { status, forwards: random() < 0.5 }),
    };
  };
}

test.each([
  [1, 'all members'],
  [2, 'all members'],
  [3, 'a proxy'],
  [4, 'a proxy'],
])(
  'tasks that share clients behave like tasks with a client each, while members fail (seed %i, with the address of %s)',
  async (seed, address) => {
    const [random, model, stop] = [randomOf(seed), new Model(), new AbortController()];
    const proxy = address === 'a proxy' ? new TestProxy(world) : undefined;
    if (proxy !== undefined) misbehave(proxy, random);
    const clients = [0, 1].map(() => (proxy ?? world).client({ ttlMs: 20_000 }));
    const timers = [vi.spyOn(globalThis, 'setInterval'), vi.spyOn(globalThis, 'clearInterval')] as const;
    onTestFinished(() => timers.forEach((spy) => spy.mockRestore()));
    const [outcomes, counter] = [new Set<string>(), { calls: 0 }];
    const { urls } = world.listeners;
    const faults = async (): Promise<void> => {
      for (let member = 0; !stop.signal.aborted; member = (member + 1) % 3) {
        await pause(300);
        world.set(member, random() < 0.5 ? 'frozen' : 'stopped');
        const newcomer =
          proxy === undefined
            ? world.client({ endpoints: [...urls.slice(member), ...urls] })
            : new TestProxy(world, member).client();
        const served = newcomer.acquire(`own ${++counter.calls}`, { timeoutMs: 2400 }).then(() => newcomer.close());
        await Promise.all([served.catch(() => model.problems.push('a new client failed')), pause(500 + 2000 * random())]);
        world.set(member, 'up');
      }
    };
    const step = async (client: number): Promise<void> => {
      const kind = kinds[Math.floor(random() * kinds.length)] as (typeof kinds)[number];
      const [abort, number] = [new AbortController(), ++counter.calls];
      setTimeout(() => abort.abort(), 200 * random());
      const options =
        [{}, {}, {}, { tryOnly: true }, { timeoutMs: 1 + 200 * random() }, { signal: abort.signal }][Math.floor(random() * 6)] ??
        {};
      const lock = await kind.take(clients[client] as LockClient, options, random() < 0.5).catch(({ code }: LockClientError) => {
        outcomes.add(`${Object.keys(options).join()} ${code}`);
      });
      if (lock === undefined) return;
      // At its deadline, a reader may pass a writer.
      const mayPass = kind.name === '7' && kind.units === 1 && 'timeoutMs' in options;
      const leave = model.granted(kind, { client, number, token: lock.token, mayPass });
      await pause(60 * random());
      leave();
      if (lock.signal.aborted || !(await lock.release())) model.problems.push(`${kind.name} was lost`);
    };
    await parkWaiters(clients[0] as LockClient);
    const aborts = vi.spyOn(AbortController.prototype, 'abort');
    onTestFinished(() => aborts.mockRestore());
    const [failing, writing] = [faults(), overtakesOfWriter(clients)];
    const telling = Promise.all(
      stories.map((story) => story(world, clients[0] as LockServiceClient, clients[1] as LockServiceClient)),
    );
    await Promise.all(
      Array.from({ length: 16 }, async (_, task) => {
        for (let i = 0; i < 8; i++) await step(task % 2);
      }),
    );
    if ((await writing) > 50) model.problems.push('readers starved a writer');
    const endings = await telling;
    stop.abort();
    await failing;
    await proxy?.drain();
    for (const check of endings) await check();
    if (proxy?.hasCancelledUnsent() === true) model.problems.push('an unsent request was cancelled');
    const counts = new Map<unknown, number>();
    for (const controller of aborts.mock.contexts) counts.set(controller, (counts.get(controller) ?? 0) + 1);
    if (Math.max(...counts.values()) > 3) model.problems.push('a request was cancelled again and again');
    expect([...new Set(model.problems)]).toEqual([]);
    expect([...outcomes].toSorted()).toEqual(['signal E_ABORTED', 'timeoutMs E_TIMEOUT', 'tryOnly E_LOCK_HELD']);
    const fresh = world.client();
    for (const kind of kinds) expect(await (await kind.take(fresh, { timeoutMs: 5000 }, false)).release()).toBe(true);
    // Each held lock and each running call keeps the process alive with an interval: the parked locks and waiters, and the leadership.
    const cleared = new Set(timers[1].mock.calls.map(([timer]) => timer));
    expect(timers[0].mock.results.filter(({ value }) => !cleared.has(value))).toHaveLength(30 + 30 + 1);
  },
);
