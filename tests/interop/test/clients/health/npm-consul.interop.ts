import type { EventEmitter } from 'node:events';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { noteVersion, paths, protocols } from '../matrix.ts';
import { killMember, leaderPosition, memberAt, useHealthMembers } from './health-members.ts';

type Methods<Name extends string> = Record<Name, (options?: unknown) => Promise<unknown>>;

interface Watch extends EventEmitter {
  end(): void;
}

/** The part of the package that these tests use. It is installed outside the workspace, so its own types are out of reach. */
interface Consul {
  readonly kv: Methods<'set' | 'keys' | 'del'> & { get: (options: unknown) => Promise<{ ModifyIndex: number } | undefined> };
  readonly session: Methods<'renew' | 'destroy' | 'info'> & { create(options: object): Promise<{ ID: string }> };
  readonly transaction: Methods<'create'>;
  readonly agent: { service: Methods<'register' | 'deregister'>; check: Methods<'pass' | 'fail'> };
  readonly health: Methods<'service'>;
  readonly catalog: { service: Methods<'list' | 'nodes'>; node: Methods<'list'> };
  readonly status: Methods<'leader' | 'peers'>;
  watch(options: { method: unknown; options: object }): Watch;
}

const load = createRequire(join(paths.npmConsul, 'package.json'));
const Client = load('consul') as new (options: object) => Consul;

/** Starts a watch that ends with the test. The result has its last data and all its errors. */
function watch(client: Consul, method: unknown, options: object): { data: unknown; readonly errors: unknown[] } {
  const seen = { data: undefined as unknown, errors: [] as unknown[] };
  const watching = client.watch({ method, options });
  watching.on('change', (data) => (seen.data = data)).on('error', (error) => seen.errors.push(error));
  onTestFinished(() => watching.end());
  return seen;
}

describe.each(protocols)('%s', (protocol) => {
  const cluster = useHealthMembers(protocol);
  const connect = (position: number) => new Client({ host: '127.0.0.1', port: memberAt(cluster(), position).httpPort });

  test('puts, compares, lists and deletes keys, also in a transaction', async ({ task }) => {
    noteVersion({ task }, (load('consul/package.json') as { version: string }).version);
    const { kv, transaction } = connect(0);
    expect(await kv.set({ key: 'k/a b', value: 'ü', flags: 7 })).toBe(true);
    const entry = await connect(1).kv.get('k/a b');
    expect(entry).toMatchObject({ Key: 'k/a b', Value: 'ü', Flags: 7 });
    const swap = () => kv.set({ key: 'k/a b', value: '2', cas: entry?.ModifyIndex });
    // The package turns the answer "false" into undefined.
    expect([await swap(), await swap()]).toEqual([true, undefined]);
    const committed = await transaction.create([{ KV: { Verb: 'set', Key: 'k/deep/c', Value: btoa('3') } }]);
    expect(committed).toMatchObject({ Results: [{ KV: { Key: 'k/deep/c' } }] });
    expect(await kv.get({ key: 'k/', recurse: true })).toMatchObject([{ Value: '2' }, { Value: '3' }]);
    expect(await kv.keys({ key: 'k/', separator: '/' })).toEqual(['k/a b', 'k/deep/']);
    await kv.del({ key: 'k/', recurse: true });
    expect((await kv.get('k/a b')) ?? 'missing').toBe('missing');
  });

  test('gives a key to one session at a time', async () => {
    const { kv, session } = connect(0);
    const holder = await session.create({ ttl: '30s', lockdelay: '0s' });
    const successor = await session.create({});
    const acquire = ({ ID }: { ID: string }) => kv.set({ key: 'lock', value: ID, acquire: ID });
    expect([await acquire(holder), await acquire(successor)]).toEqual([true, undefined]);
    expect(await session.renew(holder.ID)).toMatchObject([{ TTL: '30s' }]);
    await session.destroy(holder.ID);
    expect(await acquire(successor)).toBe(true);
    expect(await kv.get('lock')).toMatchObject({ Session: successor.ID, LockIndex: 2 });
  });

  test('registers a service, and watches its health at another member', async () => {
    const [{ agent, catalog }, observer] = [connect(0), connect(1)];
    await agent.service.register({ name: 'web', port: 80, tags: ['blue'], check: { ttl: '1m' } });
    const seen = watch(observer, observer.health.service, { service: 'web', passing: true });
    await expect.poll(() => seen.data).toEqual([]);
    await agent.check.pass('service:web');
    await expect.poll(() => seen.data).toMatchObject([{ Node: { Node: 'n1' }, Service: { Port: 80 } }]);
    expect(await catalog.service.list()).toMatchObject({ web: ['blue'] });
    await agent.check.fail('service:web');
    await expect.poll(() => seen.data).toEqual([]);
    await agent.service.deregister('web');
    expect([await catalog.service.nodes('web'), seen.errors]).toEqual([[], []]);
  });

  test('finds the members and their leader', async () => {
    const { catalog, status } = connect(0);
    expect(await catalog.node.list()).toMatchObject([{ Node: 'n1' }, { Node: 'n2' }, { Node: 'n3' }]);
    expect(await status.peers()).toContain(await status.leader());
  });

  test('keeps watching a key when the leader is killed', async () => {
    const leader = await leaderPosition(cluster());
    const client = connect(leader + 1);
    await client.kv.set({ key: 'watched', value: 'old' });
    const seen = watch(client, client.kv.get, { key: 'watched' });
    await expect.poll(() => seen.data).toMatchObject({ Value: 'old' });
    await killMember(cluster(), leader);
    await connect(leader + 2).kv.set({ key: 'watched', value: 'new' });
    await expect.poll(() => seen.data).toMatchObject({ Value: 'new' });
    expect(seen.errors).toEqual([]);
  });
});
