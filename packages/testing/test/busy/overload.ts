// Clusters in virtual time whose functions are the bottleneck, and callers that offer more than they can serve.
import { openNode } from '@quorate/groups';
import { crc32 } from '@quorate/interface';
import type { CoreKind } from '@quorate/interface';
import { connect, openMember } from '@quorate/member';
import { createMachines } from '@quorate/simulator';
import { TimeDriver } from '@quorate/simulator/internal';
import { fileStorage } from '@quorate/storage-file';
import { testNodes } from '../../src/index.ts';
import type { TestNodeParts } from '../../src/index.ts';
import { book, scan, shop } from './shop.ts';

export const paths = ['leader', 'follower', 'far follower', 'client', 'far client', 'group', 'far group'] as const;
export const kinds = ['mutations', 'commands', 'queries'] as const;

export interface Setting {
  readonly core: () => CoreKind<never>;
  readonly path: (typeof paths)[number];
  readonly kind: (typeof kinds)[number];
  /** The duration of one call. */
  readonly callMs: number;
  /** The window of a client. */
  readonly maxInFlight?: number;
}

export interface Caller {
  execute(command: typeof book, options: { timeoutMs: number }): Promise<unknown>;
  read(query: typeof scan, options: { timeoutMs: number }): Promise<unknown>;
}

interface Scene {
  readonly caller: Caller;
  advance(ms: number): Promise<void>;
  now(): number;
  close(): Promise<void>;
}

const farRoundTripMs = 100;
const patient = { timeoutMs: 30_000 };

/** Starts a cluster, to which `offer` makes calls. */
export async function overload(setting: Setting, timeoutMs: number) {
  const { kind, path, callMs } = setting;
  const { state } = shop(kind === 'commands' ? kind : 'mutations');
  const scene = await (path.endsWith('group') ? startNodes : startMembers)(setting, state);
  let [answered, random] = [0, 1];
  const attempt = () => (kind === 'queries' ? scene.caller.read(scan, { timeoutMs }) : scene.caller.execute(book, { timeoutMs }));
  const call = (retries: number): Promise<boolean> =>
    attempt().then(
      () => ++answered > 0,
      () => retries > 0 && call(retries - 1),
    );
  return {
    advance: (ms: number) => scene.advance(ms),
    [Symbol.asyncDispose]: () => scene.close(),
    /**
     * Lets independent callers arrive at `load` times the capacity, each of which tries three times. The goodput is the number of
     * answers in that time, as a share of the capacity.
     */
    async offer(load: number, durationMs: number) {
      const [before, endMs] = [answered, scene.now() + durationMs];
      const calls: Promise<boolean>[] = [];
      while (scene.now() < endMs) {
        calls.push(call(2));
        random = (random * 48_271) % 2_147_483_647;
        await scene.advance((-Math.log(random / 2_147_483_647) * callMs) / load);
      }
      return { goodput: ((answered - before) * callMs) / durationMs, calls };
    },
  };
}

type State = ReturnType<typeof shop>['state'];

/** The members are the machines 1 to 3, of which the first leads. The client is machine 4. */
async function startMembers({ core, path, callMs, maxInFlight = 1024 }: Setting, state: State): Promise<Scene> {
  const far = path === 'far follower' ? 3 : path === 'far client' ? 4 : 0;
  const numbers = [1, 2, 3, 4];
  const distancesMs = numbers.map((a) => numbers.map((b) => ((a === far) === (b === far) ? 0 : farRoundTripMs / 2)));
  const machines = createMachines(1, crc32, { distancesMs, callMs: { book: callMs, scan: callMs } });
  const driver = new TimeDriver(machines.time);
  const failures: unknown[] = [];
  const fail = (error: unknown): void => void failures.push(error);
  const names = ['n1', 'n2', 'n3'];
  const open = (name: string, i: number) => {
    const { host, disk, transport } = machines.boot(i + 1, fail);
    return openMember({
      name,
      members: Object.fromEntries(names.map((other) => [other, `sim://${other}`])),
      core: core(),
      state,
      transport: transport(`sim://${name}`),
      clientTransport: transport(`sim://clients-${name}`),
      storage: fileStorage({ directory: name, disk, host, reserve: false }),
      host,
      onEvent() {},
      onFailure: fail,
    });
  };
  const members = await driver.call(Promise.all(names.map(open)));
  await driver.call(Promise.all(members.map((member) => member.ready(patient))));
  await driver.call(members[0]!.transferLeadership('n1', patient));
  const { host, transport } = machines.boot(4, fail);
  const urls = names.map((name) => `sim://clients-${name}`);
  const caller = path.endsWith('client')
    ? connect(urls, { transport: transport(), host, maxInFlight })
    : members[path === 'leader' ? 0 : 2];
  return {
    caller: caller as Caller,
    advance: (ms) => driver.call(new Promise<void>((resolve) => void machines.time.at(machines.time.nowMs + ms, resolve))),
    now: () => machines.time.nowMs,
    close: () => (failures.length > 0 ? Promise.reject(failures[0]) : Promise.resolve()),
  };
}

/** The group lives on three nodes. A far caller is on a fourth, which has no replica. */
async function startNodes({ core, path, callMs }: Setting, state: State): Promise<Scene> {
  const cluster = await testNodes({
    size: 4,
    regions: ['near', 'near', 'near', 'far'],
    roundTripMs: farRoundTripMs,
    core: core(),
    callMs: { book: callMs, scan: callMs },
    open: (parts: TestNodeParts) => openNode({ ...parts, machines: { shop: state }, onEvent() {} }),
  });
  await cluster.nodes.n1.createGroup('shop', { machine: 'shop', placement: { regions: ['near'] }, ...patient });
  const caller = (path === 'group' ? cluster.nodes.n2 : cluster.nodes.n4).group('shop', { machine: 'shop' });
  await caller.read(scan, patient);
  return { caller, advance: cluster.advance, now: cluster.now, close: cluster.close };
}
