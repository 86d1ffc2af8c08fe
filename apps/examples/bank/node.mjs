// One node of the bank, with an HTTP interface. start.mjs runs three of them.
import { createServer } from 'node:http';
import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { openNode } from '@quorate/server';
import { zab } from '@quorate/zab';
import { openBank, records } from './bank.mjs';

const { name, members, httpPort, protocol, partitionBytes, electionTimeoutMs, peerTls } = JSON.parse(process.argv[2]);
const core = { raft, 'multi-paxos': multiPaxos, zab }[protocol]({ electionTimeoutMs, heartbeatMs: electionTimeoutMs / 10 });
const directory = `bank-${protocol}-${name}.quorate`;

const node = await openNode({ name, members, directory, records, partitionBytes, core, electionTimeoutMs, peerTls });
const bank = await openBank(node);

async function answer({ method, url }) {
  const { pathname, searchParams } = new URL(url, 'http://localhost');
  const [, collection, key] = pathname.split('/');
  const route = `${method} /${collection}${key ? '/KEY' : ''}`;
  if (route === 'GET /accounts') return [200, await bank.list()];
  if (route === 'GET /audit') return [200, await bank.audit()];
  if (route === 'GET /partitions') return [200, await bank.partitions()];
  if (route === 'PUT /accounts/KEY') return bank.open(key).then(() => [200, 'open']);
  if (route !== 'PUT /transfers/KEY') return [404, { message: 'There is no such route. start.mjs lists them.' }];
  const { from, to, amount } = Object.fromEntries(searchParams);
  if (!from || !to || from === to || !/^[1-9]\d{0,8}$/u.test(amount))
    return [400, { message: 'Give two different accounts as from and to, and a whole amount from 1 to 999999999.' }];
  return [200, await bank.transfer(key, { from, to, amount: Number(amount) })];
}

createServer(async (request, response) => {
  // A web page can point its own host name at 127.0.0.1.
  if (!/^(?:127\.0\.0\.1|localhost)(?::\d+)?$/u.test(request.headers.host))
    return response.writeHead(421).end('Use localhost.\n');
  const [status, body] = await answer(request).catch(({ message, outcome }) => [503, { message, outcome }]);
  response.writeHead(status).end(`${JSON.stringify(body)}\n`);
}).listen(httpPort, '127.0.0.1', () => console.log(`${name} serves http://127.0.0.1:${httpPort}`));

for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => node.close().then(() => process.exit()));
