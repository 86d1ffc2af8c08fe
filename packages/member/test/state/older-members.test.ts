import { runtimeCodec } from '@quorate/codec-protobuf';
import type { Hello } from '@quorate/runtime';
import { describe, expect, test } from 'vitest';
import { Cluster, protocols } from '../fixtures/cluster.ts';

const one = { add: 1 };

/** Keeps the features below a bit. Preview 7 has those below 16, and Preview 8 those below 17. */
const below =
  (bit: number) =>
  ({ features }: Hello): Hello['features'] => ({ known: [], own: (features?.own ?? 0) % 2 ** bit });

/** Opens a member whose hello has the features of an earlier release. */
function openOlder(cluster: Cluster, name: string, featuresOf: (hello: Hello) => Hello['features']) {
  const transport = cluster.network.transport(`memory://${name}`);
  const start = transport.start.bind(transport);
  transport.start = (handlers, done) => {
    const hello = runtimeCodec.decode(handlers.hello) as Hello;
    start({ ...handlers, hello: runtimeCodec.encode({ ...hello, features: featuresOf(hello) } as Hello) }, done);
  };
  return cluster.open(name, { transport });
}

async function restart(cluster: Cluster, down: string[], up: string[]): Promise<void> {
  for (const name of down) await cluster.world.run(cluster.get(name).close());
  for (const name of up) await cluster.open(name);
  for (const name of up) await cluster.world.run(cluster.get(name).ready());
}

describe.each(protocols)('with %s', (_name, core) => {
  test.each([
    ['Preview 5', () => undefined],
    ['Preview 7', below(16)],
  ])('a member of %s is refused by name without being stopped, and follows once it is upgraded', async (_, featuresOf) => {
    const cluster = new Cluster({ core: core() });
    const older = await openOlder(cluster, 'c', featuresOf);
    await restart(cluster, [], ['a', 'b']);
    expect(await cluster.world.run(cluster.get('a').execute(one))).toBe(1);
    await expect(cluster.world.run(older.execute(one))).rejects.toThrow(
      /E_VERSION: c runs Preview 7 or earlier.*Stop all members.*Preview 8 first/u,
    );
    expect(cluster.errors).toEqual([]);
    await restart(cluster, ['c'], ['c']);
    expect(await cluster.world.run(cluster.get('c').execute(one))).toBe(2);
  });
});

test('the release of a member that is down is remembered across restarts, also by a member that has missed its upgrade', async () => {
  const cluster = new Cluster();
  const pending = () => ['a', 'b'].map((name) => cluster.get(name).status().pendingFeatures);
  await openOlder(cluster, 'c', below(17));
  await restart(cluster, [], ['a', 'b']);
  await restart(cluster, ['c', 'a', 'b'], ['a', 'b']);
  const waiting = [{ feature: 'idRetention', waitsFor: ['c'] }];
  expect(pending()).toEqual([waiting, waiting]);
  await restart(cluster, ['a'], ['c']);
  await restart(cluster, ['b', 'c'], ['a', 'b']);
  expect(pending()).toEqual([undefined, undefined]);
});
