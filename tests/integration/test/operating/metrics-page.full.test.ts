import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { type MemberCluster, startCluster, startHealthCluster, startTableCluster } from '@quorate/processes';
import { testCluster } from '@quorate/testing';
import { afterEach, expect, onTestFinished, test } from 'vitest';

const root = new URL('../../../../', import.meta.url);
let cluster: MemberCluster | undefined;
afterEach(() => cluster?.close());

/** The names of all metrics that the three members of a service serve. */
async function served(service: 'kv' | 'lock'): Promise<readonly string[]> {
  const program = fileURLToPath(new URL(`apps/${service}/bin/quorate-${service}.mjs`, root));
  cluster = await startCluster({ program, service, size: 3 });
  await cluster.untilHealthy();
  // The metrics of calls appear only after the first call.
  if (service === 'kv') await cluster.leaderPlace();
  const names = await namesAt(cluster.endpoints);
  await cluster.close();
  cluster = undefined;
  return names;
}

async function servedByHealth(): Promise<readonly string[]> {
  const health = await startHealthCluster({ size: 1 });
  onTestFinished(() => health.close());
  return namesAt(health.members.map(({ url }) => url));
}

async function servedByTable(): Promise<readonly string[]> {
  const table = await startTableCluster({ size: 1 });
  onTestFinished(() => table.close());
  const urls = table.nodes.map(({ url }) => url);
  // The metrics of requests and errors appear only after the first of each.
  await Promise.all(urls.map((url) => fetch(url, { method: 'POST' })));
  return (await namesAt(urls)).filter((name) => !name.startsWith('quorate_node_'));
}

async function servedForFunctions(): Promise<readonly string[]> {
  await using plain = await testCluster({ size: 1, state: { name: 'empty', initial: {}, apply: () => 0 } });
  await plain.members.n1.execute(0);
  return namesIn(plain.members.n1.metrics()).filter((name) => name.startsWith('quorate_function_'));
}

async function namesAt(urls: readonly string[]): Promise<readonly string[]> {
  return namesIn((await Promise.all(urls.map(async (url) => (await fetch(`${url}/metrics`)).text()))).join('\n'));
}

function namesIn(text: string): readonly string[] {
  return [...text.matchAll(/^# TYPE (\S+)/gmu)].map(([, name = '']) => name);
}

test('the page on metrics has those that members serve, and no other', async () => {
  const [page = ''] = (await readFile(new URL('docs/reference/metrics.md', root), 'utf8')).split('### Without an equivalent');
  // The metrics of nodes are compared in group-backups.full.test.ts.
  const documented = new Set<string>(
    [...page.matchAll(/`((?:quorate(?!_node_)|process|nodejs|etcd|grpc_server)_[a-z_]+)`/gu)].map(([, name = '']) => name),
  );
  const names = new Set([
    ...(await served('kv')),
    ...(await served('lock')),
    ...(await servedByHealth()),
    ...(await servedByTable()),
    ...(await servedForFunctions()),
  ]);
  // These exist only with an engine, with TLS, during a wait for the pool, or during a change of the members.
  const conditional = /^quorate_(?:engine|certificate|journal_waits|pending_change)_/u;
  expect([...documented].filter((name) => !conditional.test(name)).toSorted()).toEqual([...names].toSorted());
});
