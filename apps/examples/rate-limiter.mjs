// A rate limiter behind HTTP: each client may make five requests in ten seconds, whichever member it asks.
//
//   node apps/examples/start.mjs rate-limiter
//   curl 'http://127.0.0.1:7021/?client=alice'
import { createServer } from 'node:http';
import { defineState, openMember } from '@quorate/server';

const name = process.argv[2] ?? 'n1';
const member = await openMember({
  name,
  members: { n1: 'tcp://127.0.0.1:7001', n2: 'tcp://127.0.0.1:7002', n3: 'tcp://127.0.0.1:7003' },
  directory: `sliding-rate-limiter-${name}.quorate`,
  state: defineState({
    name: 'rate-limiter',
    initial: { recent: [], counts: {} },
    mutations: {
      // Unlike `Date.now()`, `clusterMs` does not jump when a member with another clock becomes the leader.
      admit({ recent, counts }, /** @type {{ client: string }} */ { client }, { clusterMs }) {
        while (recent[0]?.atMs <= clusterMs - 10_000) {
          const { key } = recent.shift();
          if (--counts[key] === 0) delete counts[key];
        }
        // The prefix keeps names such as "constructor", which every object has, from being misread as entries.
        const key = `client ${client}`;
        if (counts[key] >= 5) return false;
        counts[key] = (counts[key] ?? 0) + 1;
        recent.push({ key, atMs: clusterMs });
        return true;
      },
    },
  }),
});

const server = createServer(async (request, response) => {
  // A web page can point its own host name at 127.0.0.1.
  if (!/^(?:127\.0\.0\.1|localhost)(?::\d+)?$/u.test(request.headers.host))
    return response.writeHead(421).end('Use localhost.\n');
  const client = new URL(request.url, 'http://localhost').searchParams.get('client') ?? '';
  try {
    const isAllowed = await member.execute({ type: 'admit', client });
    response.writeHead(isAllowed ? 200 : 429).end(isAllowed ? 'Welcome.\n' : 'Too many requests.\n');
  } catch (error) {
    response.writeHead(503).end(`${error.message}\n`);
  }
});
const port = { n1: 7021, n2: 7022, n3: 7023 }[name];
server.listen(port, '127.0.0.1', () => console.log(`${name} serves http://127.0.0.1:${port}`));

process.once('SIGINT', async () => {
  server.close();
  server.closeAllConnections();
  await member.close();
});
