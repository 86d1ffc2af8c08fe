// Three nodes of quorate-table, which sync every write, against one dynalite with files, which syncs none. Both use this machine's disk,
// in interleaved rounds with 64 calls in flight. Needs Linux.
// Usage: node apps/table/bench/dynalite.bench.mjs PATH-OF-DYNALITE/cli.js [PROTOCOL]
// `npm run test:interop -- --clients dynalite --install-only` installs it at .cache/interop/dynalite-abi*/node_modules/dynalite/cli.js.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { freePorts, startTableCluster } from '@quorate/processes';

const [dynalitePath, protocol = 'raft'] = process.argv.slice(2);
if (dynalitePath === undefined) throw new Error("Pass the path of dynalite's cli.js.");
const rounds = 5;
const warmUpRounds = 3;
const roundMs = 3000;
const inFlight = 64;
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

/** Starts dynalite, in the shape of `startTableCluster`. */
async function startDynalite(directory) {
  const [port] = await freePorts(1);
  const flags = ['--host', '127.0.0.1', '--port', port, '--path', join(directory, 'dynalite'), '--createTableMs', 0];
  const child = spawn(process.execPath, [dynalitePath, ...flags], { stdio: ['ignore', 'pipe', 'inherit'] });
  const exited = once(child, 'exit');
  if (!(await Promise.race([once(child.stdout, 'data'), exited.then(() => false)]))) throw new Error('dynalite has not started');
  return { nodes: [{ url: `http://127.0.0.1:${port}`, process: child }], close: () => (child.kill('SIGKILL'), exited) };
}

async function createTables({ nodes: [{ url }] }) {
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

/** Sends one call at a time until `onReply` returns false. Node's HTTP client would take more CPU than the servers. */
function keepCalling(url, nextCall, onReply) {
  return new Promise((resolve, reject) => {
    const socket = connect({ port: Number(new URL(url).port), host: '127.0.0.1', noDelay: true }).setEncoding('latin1');
    const send = () => {
      calls++;
      const [operation, request] = nextCall();
      const body = JSON.stringify(request);
      const head = `POST / HTTP/1.1\r\nHost: localhost\r\n${headerLines}X-Amz-Target: DynamoDB_20120810.${operation}`;
      socket.write(`${head}\r\nContent-Length: ${body.length}\r\n\r\n${body}`);
    };
    let text = '';
    socket.on('data', (chunk) => {
      text += chunk;
      const bodyAt = text.indexOf('\r\n\r\n') + 4;
      if (bodyAt < 4 || text.length < bodyAt + Number(/content-length: (\d+)/iu.exec(text)[1])) return;
      if (onReply(text.startsWith('HTTP/1.1 200'))) send();
      else resolve(socket.destroy());
      text = '';
    });
    socket.on('error', reject).on('close', () => reject(new Error('a server has closed a connection')));
    send();
  });
}

/** User and system time of all nodes, which Linux counts in ticks of 10 ms. */
function cpuMicroseconds({ nodes }) {
  const stats = nodes.map((node) => readFileSync(`/proc/${node.process.pid}/stat`, 'utf8').split(') ')[1].split(' '));
  return stats.reduce((sum, fields) => sum + (Number(fields[11]) + Number(fields[12])) * 10_000, 0);
}

/** The connections are spread over all nodes, as behind a load balancer. */
async function measure(system, workload) {
  const [startMs, cpuBefore] = [performance.now(), cpuMicroseconds(system)];
  const count = { done: 0, failed: 0 };
  const onReply = (isDone) => (count[isDone ? 'done' : 'failed']++, performance.now() < startMs + roundMs);
  const connections = Array.from({ length: inFlight }, (_, connection) => {
    let sent = 0;
    const nextCall = () => workload(`key-${connection}-${sent++ % keysPerConnection}`);
    return keepCalling(system.nodes[connection % system.nodes.length].url, nextCall, onReply);
  });
  await Promise.all(connections);
  return {
    'per second': (1000 * count.done) / (performance.now() - startMs),
    'µs of CPU each': (cpuMicroseconds(system) - cpuBefore) / count.done,
    failed: count.failed,
  };
}

function summary(values, digits = 0) {
  const sorted = values.toSorted((a, b) => a - b).map((value) => value.toFixed(digits));
  return `${sorted[rounds >> 1]} (${sorted[0]} to ${sorted.at(-1)})`;
}

function report(series) {
  console.log(`Medians and ranges of ${rounds} rounds, with ${protocol}`);
  for (const [title, { results }] of series) {
    const figures = Object.keys(results[0]).map((unit) => `${summary(results.map((result) => result[unit]))} ${unit}`);
    console.log(`${title}: ${figures.join(', ')}`);
  }
  const ratio = (unit, above, below) => {
    const ratios = series.get(above).results.map((result, round) => result[unit] / series.get(below).results[round][unit]);
    console.log(`${above} ÷ ${below}, ${unit}: ${summary(ratios, 2)}`);
  };
  ratio('per second', 'quorate-table PutItem', 'dynalite PutItem');
  ratio('µs of CPU each', 'quorate-table PutItem that changes one index', 'quorate-table PutItem');
}

const ours = await startTableCluster({ protocol });
const systems = new Map([['quorate-table', ours]]);
try {
  systems.set('dynalite', await startDynalite(ours.directory));
  for (const system of systems.values()) await createTables(system);
  const series = new Map();
  for (const [title, workload] of Object.entries(workloads))
    for (const [name, system] of systems)
      if (system === ours || !title.startsWith('transaction')) series.set(`${name} ${title}`, { system, workload, results: [] });
  // The nodes take tens of thousands of calls to reach their speed.
  for (let round = 0; round < warmUpRounds; round++)
    for (const { system, workload } of series.values()) await measure(system, workload);
  for (let round = 0; round < rounds; round++)
    for (const { system, workload, results } of series.values()) results.push(await measure(system, workload));
  report(series);
} finally {
  await systems.get('dynalite')?.close();
  await ours.close();
}
