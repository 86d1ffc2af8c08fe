import { parseArgs } from 'node:util';
import { Problem } from '../setup/problem.mjs';

export const protocols = ['raft', 'multi-paxos', 'zab'];
export const services = ['kv', 'lock', 'health', 'table'];
const engines = ['memory', 'rocksdb'];
const http2Servers = ['own', 'node'];

const tableClients = [
  { name: 'aws-sdk', service: 'table', title: 'AWS SDK for JavaScript', needs: ['awsSdk'], quick: ['raft'] },
  { name: 'transfers', service: 'table', needs: ['awsSdk'], quick: [] },
  { name: 'electrodb', service: 'table', title: 'npm `electrodb`', needs: ['electroDb'], quick: [] },
  { name: 'dynamoose', service: 'table', title: 'npm `dynamoose`', needs: ['dynamoose'], quick: [] },
  { name: 'boto3', service: 'table', title: 'Python `boto3`', needs: ['boto3'], quick: [] },
  { name: 'pynamodb', service: 'table', title: 'Python `pynamodb`', needs: ['boto3'], quick: [] },
  { name: 'aws-cli', service: 'table', title: 'AWS CLI', needs: ['awsCli'], quick: [] },
  { name: 'dynalite', service: 'table', needs: ['dynalite'], quick: [] },
];

/** The same client against nodes with `--engine rocksdb`. CI has the SDK, whose tests kill a leader. */
const onRocksdb = ({ name, service, needs }) => ({
  name: `${name}-rocksdb`,
  service,
  engine: 'rocksdb',
  files: [name],
  needs,
  quick: name === 'aws-sdk' ? ['multi-paxos'] : [],
});

/**
 * What can be run. `service`: 'kv' unless given. `needs`: names in software.mjs. `quick`: its protocols under --quick. The tests of a
 * client are in tests/interop/test/clients/{etcd,zookeeper,health,dynamodb}/NAME.interop.ts, or under the names of its `files`. Those with
 * `tests` need a real etcd or ZooKeeper and choose their protocols themselves.
 *
 * @type {readonly { name: string, needs: string[], quick: string[], title?: string, service?: string, engine?: string, files?: string[],
 *   tests?: { folder: string, pattern: string, mode?: string } }[]}
 */
export const clients = [
  { name: 'etcdctl', title: 'etcdctl', needs: ['etcdctl'], quick: protocols, files: ['etcdctl', 'etcdctl-secured'] },
  { name: 'go', title: 'Go `clientv3` with `concurrency`', needs: ['go'], quick: ['raft'] },
  { name: 'node', title: 'npm `etcd3`', needs: [], quick: ['multi-paxos'] },
  { name: 'aetcd', title: 'Python `aetcd`', needs: ['python'], quick: ['zab'] },
  { name: 'etcd3gw', title: 'Python `etcd3gw`', needs: ['python'], quick: ['multi-paxos'] },
  { name: 'jetcd', title: 'Java `jetcd`', needs: ['java'], quick: ['zab'] },
  { name: 'patroni', title: 'Patroni', needs: ['postgres', 'patroniPython', 'patroni'], quick: [] },
  { name: 'kubernetes', title: 'kube-apiserver', needs: ['kubeApiserver'], quick: [] },
  { name: 'h2spec', needs: ['h2spec'], quick: [] },
  { name: 'zookeeper-java', service: 'lock', title: "ZooKeeper's Java client", needs: ['zookeeperChecks'], quick: ['zab'] },
  { name: 'zkcli', service: 'lock', title: 'zkCli', needs: ['zookeeper'], quick: [] },
  { name: 'curator', service: 'lock', title: "Curator's recipes", needs: ['curatorChecks'], quick: [] },
  { name: 'curator-suite', service: 'lock', title: "Curator's own tests", needs: ['curatorChecks'], quick: [] },
  { name: 'kafka', service: 'lock', title: 'Kafka', needs: ['kafkaChecks'], quick: [] },
  { name: 'kazoo', service: 'lock', title: 'Python `kazoo`', needs: ['kazoo'], quick: ['zab'] },
  { name: 'kazoo-suite', service: 'lock', title: "kazoo's own tests", needs: ['kazoo', 'kazooSuite'], quick: [] },
  {
    name: 'node-zookeeper-client',
    service: 'lock',
    title: 'npm `node-zookeeper-client`',
    needs: ['nodeZooKeeperClient'],
    quick: ['raft'],
  },
  { name: 'npm-zookeeper', service: 'lock', title: 'npm `zookeeper` (the C client)', needs: ['npmZooKeeper'], quick: [] },
  { name: 'clickhouse', service: 'lock', title: 'ClickHouse', needs: ['clickhouse'], quick: [] },
  { name: 'patroni-zookeeper', service: 'lock', title: 'Patroni', needs: ['postgres', 'patroniPython', 'patroni'], quick: [] },
  { name: 'patroni-consul', service: 'health', title: 'Patroni', needs: ['postgres', 'patroniPython', 'patroni'], quick: [] },
  { name: 'consul-go', service: 'health', title: 'Go `consul/api`', needs: ['consulGo'], quick: [] },
  { name: 'npm-consul', service: 'health', title: 'npm `consul`', needs: ['npmConsul'], quick: ['multi-paxos'] },
  { name: 'py-consul', service: 'health', title: 'Python `py-consul`', needs: ['pyConsul'], quick: [] },
  { name: 'consul-oracle', service: 'health', needs: ['consul'], quick: ['raft'] },
  { name: 'prometheus', service: 'health', title: "Prometheus' discovery", needs: ['prometheus'], quick: [] },
  { name: 'haproxy', service: 'health', title: 'HAProxy', needs: ['haproxy'], quick: [] },
  { name: 'ioredis', service: 'health', title: 'npm `ioredis`', needs: ['redis', 'ioredis'], quick: ['raft'] },
  { name: 'ioredis-tls', service: 'health', title: 'npm `ioredis` over TLS', needs: ['redis', 'ioredis'], quick: [] },
  { name: 'redis-tls', service: 'health', title: 'npm `ioredis`, Redis on TLS', needs: ['redis', 'ioredis'], quick: [] },
  { name: 'ioredis-valkey', service: 'health', title: 'npm `ioredis` with Valkey', needs: ['valkey', 'ioredis'], quick: [] },
  { name: 'node-redis', service: 'health', title: 'npm `redis` (node-redis)', needs: ['redis', 'nodeRedis'], quick: [] },
  { name: 'redis-py', service: 'health', title: 'Python `redis` (redis-py)', needs: ['redis', 'redisPy'], quick: [] },
  { name: 'go-redis', service: 'health', title: 'Go `go-redis`', needs: ['redis', 'goRedis'], quick: [] },
  ...tableClients,
  ...tableClients.map(onRocksdb),
  { name: 'oracle', needs: ['etcdctl', 'etcd'], quick: protocols, tests: { folder: 'tests/interop', pattern: 'test/oracle/' } },
  {
    name: 'migration',
    needs: ['etcdctl', 'etcd'],
    quick: [],
    tests: { folder: 'tests/integration', pattern: 'migrat', mode: 'all' },
  },
  {
    name: 'zookeeper-migration',
    service: 'lock',
    needs: ['zookeeper'],
    quick: protocols,
    tests: { folder: 'tests/interop', pattern: 'test/zookeeper-migration' },
  },
  {
    name: 'zookeeper-oracle',
    service: 'lock',
    needs: ['zookeeper'],
    quick: protocols,
    tests: { folder: 'tests/interop', pattern: 'test/zookeeper-oracle/' },
  },
];

const options = {
  service: { type: 'string' },
  engine: { type: 'string' },
  clients: { type: 'string' },
  protocols: { type: 'string' },
  'http2-server': { type: 'string' },
  quick: { type: 'boolean' },
  'without-quick': { type: 'boolean' },
  'install-only': { type: 'boolean' },
  'update-table': { type: 'boolean' },
};

export const serviceOf = (client) => client.service ?? 'kv';

/** The clients that a command line asks for, each with its protocols. */
export function readPlan(args) {
  const flags = readFlags(args);
  const chosenServices = choose('service', flags.service, services);
  const chosenEngines = choose('engine', flags.engine, engines);
  const offered = clients.filter(
    (client) => chosenServices.includes(serviceOf(client)) && chosenEngines.includes(client.engine ?? 'memory'),
  );
  const names = choose(
    flags.service === undefined ? 'client' : `client of ${chosenServices.join(',')}`,
    flags.clients,
    offered.map(({ name }) => name),
  );
  const wanted = choose('protocol', flags.protocols, protocols);
  const http2Server = flags['http2-server'];
  if (http2Server !== undefined && !http2Servers.includes(http2Server))
    throw new Problem(`There is no HTTP/2 server called "${String(http2Server)}".`, `name one of ${http2Servers.join(',')}.`);
  const runs = offered
    .filter(({ name }) => names.includes(name))
    .map((client) => ({
      client,
      http2Server,
      quick: flags.quick === true,
      protocols: wanted.filter((name) => isWanted(flags, client, name)),
    }))
    .filter((run) => run.protocols.length > 0);
  if (runs.length === 0) throw new Problem('These flags leave nothing to run.', 'leave out --quick or --without-quick.');
  const updatesTable = flags['update-table'] === true;
  if (updatesTable && Object.keys(flags).some((flag) => flag !== 'update-table' && flag !== 'service'))
    throw new Problem('A table needs all results.', 'give --update-table alone, or with --service.');
  return { runs, installsOnly: flags['install-only'] === true, tables: updatesTable ? chosenServices : [] };
}

function isWanted(flags, { name, quick }, protocol) {
  if (flags.quick === true) return flags['without-quick'] !== true && quick.includes(protocol);
  // The tests of this migration choose their protocols themselves, and take only one under --quick.
  return flags['without-quick'] !== true || !quick.includes(protocol) || name === 'zookeeper-migration';
}

function readFlags(args) {
  try {
    return parseArgs({ args, options }).values;
  } catch (error) {
    throw new Problem(error.message, `choose among --${Object.keys(options).join(', --')}.`);
  }
}

function choose(what, list, known) {
  const names = list?.split(',') ?? known;
  const unknown = names.find((name) => !known.includes(name));
  if (unknown !== undefined) throw new Problem(`There is no ${what} called "${unknown}".`, `name some of ${known.join(',')}.`);
  return known.filter((name) => names.includes(name));
}
