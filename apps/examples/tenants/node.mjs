// One node of a service that keeps the notes of each tenant in a group of its own. start.mjs runs six of them.
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { openNode } from '@quorate/server';
import { zab } from '@quorate/zab';

const { name, region, members, listenUrl, httpPort, protocol } = JSON.parse(process.argv[2]);
const cores = { raft, 'multi-paxos': multiPaxos, zab };

const tenant = { name: 'tenant', initial: { notes: [] }, apply: (state, note) => state.notes.push(note) };
const node = await openNode({
  name,
  members,
  region,
  listenUrl,
  directory: `tenants-${protocol}-${name}.quorate`,
  core: cores[protocol](),
  machines: { tenant },
  // The default of five minutes lets a machine reboot without being replaced.
  healAfterMs: 3000,
});

async function answer(request) {
  const tenantName = request.url.slice(1);
  if (tenantName === '') return node.listGroups();
  if (request.method === 'PUT') {
    await node.createGroup(tenantName, { machine: 'tenant', placement: { survive: 'region', leaderRegion: 'eu' } });
    return 'created';
  }
  const group = node.group(tenantName, { machine: 'tenant' });
  return request.method === 'POST' ? group.execute(await text(request)) : group.read((state) => state.notes);
}

createServer(async (request, response) => {
  // A web page can point its own host name at 127.0.0.1.
  if (!/^(?:127\.0\.0\.1|localhost)(?::\d+)?$/u.test(request.headers.host))
    return response.writeHead(421).end('Use localhost.\n');
  try {
    response.end(`${JSON.stringify(await answer(request))}\n`);
  } catch ({ code, message, outcome }) {
    response.statusCode = code === 'E_NO_GROUP' ? 404 : 503;
    response.end(`${JSON.stringify({ message, outcome })}\n`);
  }
}).listen(httpPort, '127.0.0.1', () => console.log(`${name} serves http://127.0.0.1:${httpPort}`));

process.once('SIGINT', async () => {
  await node.close();
  process.exit();
});
