// Three nodes of quorate-table, which sync every write, against one dynalite with files, which syncs none. Both use this machine's disk,
// in interleaved rounds with 64 calls in flight.
// Usage: node apps/table/bench/dynalite.bench.mjs PATH-OF-DYNALITE/cli.js [PROTOCOL] [--rounds 5] [--seconds 3] [--warm-up 100000]
//   [--sync-delay 2ms]
// `npm run test:interop -- --clients dynalite --install-only` installs it at .cache/interop/dynalite-abi*/node_modules/dynalite/cli.js.
import {
  createCluster,
  delaySyncs,
  main,
  measureRounds,
  readFlags,
  report,
  serviceProgram,
} from '../../../tests/support/processes/bench/harness.mjs';
import { measureLoad, warmUp } from '../../../tests/support/processes/bench/http-load.mjs';

const {
  positionals,
  rounds,
  seconds,
  'warm-up': warmUpCount,
  'sync-delay': syncDelay,
} = readFlags(
  { rounds: 5, seconds: 3, 'warm-up': 100_000, 'sync-delay': '0ms' },
  { allowPositionals: true, mayBeZero: ['warm-up'] },
);
const [program, protocol = 'raft'] = positionals;
if (program === undefined) throw new Error("Pass the path of dynalite's cli.js.");
const keysPerConnection = 16;
let calls = 0;

/** Neither side verifies signatures here, but dynalite demands the form of one. */
const headers = {
  'Content-Type': 'application/x-amz-json-1.0',
  'X-Amz-Date': '20260101T000000Z',
  Authorization: 'AWS4-HMAC-SHA256 Credential=bench/20260101/us-east-1/dynamodb/aws4_request, SignedHeaders=host, Signature=0',
};
const headerLines = Object.entries(headers)
  .map(([name, value]) => `${name}: ${value}\r\n`)
  .join('');

const put = (TableName, id) => ({
  TableName,
  Item: { id: { S: id }, label: { S: `label-${calls}` }, text: { S: String(calls).padEnd(256) } },
});
const get = (id, ConsistentRead) => ({ TableName: 'plain', Key: { id: { S: id } }, ConsistentRead });

/** Each makes a call for a key. No two connections share a key, so nothing conflicts. */
const workloads = {
  PutItem: (id) => ['PutItem', put('plain', id)],
  GetItem: (id) => ['GetItem', get(id, false)],
  'consistent GetItem': (id) => ['GetItem', get(id, true)],
  'PutItem that changes one index': (id) => ['PutItem', put('indexed', id)],
  'transaction of two puts': (id) => [
    'TransactWriteItems',
    { ClientRequestToken: `token-${calls}`, TransactItems: [id, `${id}-other`].map((key) => ({ Put: put('plain', key) })) },
  ],
};

function command(_, { clientPort, directory }) {
  return [process.execPath, program, ...`--host 127.0.0.1 --port ${clientPort} --createTableMs 0 --path`.split(' '), directory];
}

async function createTables({ members: [{ url }] }) {
  const call = async (operation, request) => {
    const target = { 'X-Amz-Target': `DynamoDB_20120810.${operation}` };
    const response = await fetch(url, { method: 'POST', headers: { ...headers, ...target }, body: JSON.stringify(request) });
    if (!response.ok) throw new Error(`${operation} has failed: ${await response.text()}`);
    return response.json();
  };
  const keyOn = (AttributeName) => [{ AttributeName, KeyType: 'HASH' }];
  const index = { IndexName: 'by-label', KeySchema: keyOn('label'), Projection: { ProjectionType: 'ALL' } };
  for (const [TableName, names, GlobalSecondaryIndexes] of [
    ['plain', ['id']],
    ['indexed', ['id', 'label'], [index]],
  ]) {
    const AttributeDefinitions = names.map((AttributeName) => ({ AttributeName, AttributeType: 'S' }));
    const schema = { AttributeDefinitions, KeySchema: keyOn('id'), GlobalSecondaryIndexes };
    await call('CreateTable', { TableName, BillingMode: 'PAY_PER_REQUEST', ...schema });
    while ((await call('DescribeTable', { TableName })).Table.TableStatus !== 'ACTIVE');
  }
}

/** The connections are spread over all nodes, as behind a load balancer. */
function measure({ members, workload }) {
  const requestsOf = (connection) => {
    let sent = 0;
    return () => {
      calls++;
      const [operation, request] = workload(`key-${connection}-${sent++ % keysPerConnection}`);
      return [`POST / HTTP/1.1\r\n${headerLines}X-Amz-Target: DynamoDB_20120810.${operation}`, JSON.stringify(request)];
    };
  };
  return measureLoad({ members }, { targets: members, seconds, requestsOf });
}

await delaySyncs(syncDelay);
await main(async (own) => {
  const clusters = {
    Quorate: await own(() => createCluster(serviceProgram('table'), { protocol })),
    dynalite: await own(() => createCluster({ program, command }, { size: 1 })),
  };
  for (const cluster of Object.values(clusters)) await cluster.serve().then(() => createTables(cluster));
  const namesOf = (title) => (title.startsWith('transaction') ? ['Quorate'] : ['Quorate', 'dynalite']);
  const series = {};
  for (const [title, workload] of Object.entries(workloads))
    for (const name of namesOf(title)) series[`${name} ${title}`] = { members: clusters[name].members, workload };
  const puts = { Quorate: series['Quorate PutItem'], dynalite: series['dynalite PutItem'] };
  report('PutItem, cold', await measureRounds(puts, measure));
  // The other calls share most of their code with `PutItem`, so they get a fifth of its warm-up.
  for (const one of Object.values(series))
    await warmUp(one.workload === workloads.PutItem ? warmUpCount : warmUpCount / 5, seconds, () => measure(one));
  const samples = await measureRounds(series, measure, { rounds });
  for (const title of Object.keys(workloads))
    report(title, Object.fromEntries(namesOf(title).map((name) => [name, samples[`${name} ${title}`]])));
  report("Quorate's PutItem", { indexed: samples['Quorate PutItem that changes one index'], plain: samples['Quorate PutItem'] });
});
