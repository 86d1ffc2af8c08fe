// The parts of the survey. Each opens a side, as turns.mjs describes it, for a checkout and for the original.
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { startEtcd, startZooKeeper } from '@quorate/processes';
import { software } from '../../../../../tooling/interop/software.mjs';
import { createCluster, until } from '../harness.mjs';
import { openService } from '../write-path/subjects.mjs';
import { goFeatures } from './go-client.mjs';

const pidsOf = ({ members }) => members.map((member) => member.process.pid);
const addressOf = (port) => `127.0.0.1:${port}`;

const etcd = (words) => ({
  name: 'etcd',
  async open(own, scale) {
    const program = await software.etcd();
    const { endpoints, pids } = await own(() => startEtcd({ size: 3, program }));
    const addresses = endpoints.map((url) => new URL(url).host);
    return { pids: () => pids, features: await goFeatures(own, 'etcd', [...words, `-scale=${scale}`, ...addresses]) };
  },
});

const zooKeeper = {
  name: 'ZooKeeper',
  async open(own, scale) {
    const jars = await software.zookeeper();
    // The heap that ZooKeeper's start script gives it.
    const { ports, pids } = await own(() => startZooKeeper({ jars, size: 3, javaFlags: ['-Xmx1000m'] }));
    return { pids, features: await goFeatures(own, 'zookeeper', [`-scale=${scale}`, ...ports.map(addressOf)]) };
  },
};

const withGoClient = (service, client, port) => async (own, version, scale) => {
  const cluster = await openService(own, version, service);
  const addresses = cluster.members.map(({ plan }) => addressOf(plan[port]));
  return { pids: () => pidsOf(cluster), features: await goFeatures(own, client, [`-scale=${scale}`, ...addresses]) };
};

/** The same work as `mutexes` in etcd/main.go: each of 50 sessions opens, takes and releases a lock several times, and closes. */
async function openHttpLock(own, version) {
  const cluster = await openService(own, version, 'lock');
  const { lockClient } = await import(pathToFileURL(join(version.checkout, 'apps/lock/dist/client/index.js')).href);
  const feature = (name, rounds, lockOf) => {
    const session = async (_, i) => {
      const client = lockClient({ endpoints: [cluster.members[i % 3].url], ttlMs: 60_000 });
      for (let round = 0; round < rounds; round++) await client.withLock(lockOf(i), { timeoutMs: 60_000 }, () => undefined);
      await client.close();
    };
    return { name, run: () => Promise.all(Array.from({ length: 50 }, session)) };
  };
  const features = [feature('mutex-contended', 10, () => 'lock'), feature('mutex-free', 100, (i) => `lock-${i}`)];
  return { pids: () => pidsOf(cluster), features: features.values() };
}

async function openEmbedded(own, { checkout, nodeFlags, protocol }, scale) {
  const program = join(import.meta.dirname, 'shop.mjs');
  const command = (plan, { name, clientPort: port, directory }) => {
    const urlsOf = (field) => Object.fromEntries(plan.members.map((other) => [other.name, `tcp://${addressOf(other[field])}`]));
    const options = { name, directory, core: protocol, members: urlsOf('peerPort') };
    const settings = { checkout, port, records: 20_000 * scale, clientUrls: urlsOf('nativePort'), options };
    return [process.execPath, ...nodeFlags, program, JSON.stringify(settings)];
  };
  const cluster = await own(() => createCluster({ program, command, listeners: ['native'] }));
  await cluster.serve();
  const ask = async ({ url }, path) => {
    const response = await fetch(`${url}/${path}`);
    if (!response.ok) throw new Error(`${path} has failed: ${await response.text()}`);
    return response.json();
  };
  const run = async (name, at) => {
    let caller;
    await until('there is a leader', async () => {
      const leads = await Promise.all(cluster.members.map((member) => ask(member, 'leads')));
      caller = cluster.members[leads.indexOf(at === 'leader')];
      return leads.includes(true);
    });
    await ask(caller, `run/${name}`);
  };
  const features = await ask(cluster.members[0], 'features');
  return {
    pids: () => pidsOf(cluster),
    features: features
      .map(({ name, at }) => ({ name, isFoundation: ['fill', 'update-cold'].includes(name), run: () => run(name, at) }))
      .values(),
  };
}

export const parts = {
  store: { openQuorate: withGoClient('kv', 'etcd', 'clientPort'), original: etcd([]) },
  zookeeper: { openQuorate: withGoClient('lock', 'zookeeper', 'zooKeeperPort'), original: zooKeeper },
  'http-lock': { openQuorate: openHttpLock, original: etcd(['-mutexes']) },
  embedded: { openQuorate: openEmbedded },
};
