// The server's CPU time per unary gRPC call (1 KiB in, 32 bytes out, 64 in flight on one connection), beside node:http2.
// The client is another process. Usage: node packages/http2-server/bench/unary.bench.mjs [rounds]
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { createServer as createNodeServer } from 'node:http2';
import { createServer } from 'node:net';
import { encodeHeaders, http2Server } from '../dist/index.js';

const rounds = Number(process.argv[2] ?? 3);
const headers = { ':status': 200, 'content-type': 'application/grpc' };
const trailers = { 'grpc-status': '0', 'grpc-message': '' };
const answer = Buffer.alloc(32);

function ownServer() {
  const [first, last] = [headers, trailers].map((fields) => encodeHeaders(fields));
  const server = http2Server((stream) => ({
    end() {
      stream.respond(first);
      stream.write(answer);
      stream.end(last);
    },
  }));
  return createServer(server.adopt);
}

function nodeServer() {
  const server = createNodeServer({ settings: { initialWindowSize: 1 << 20 } });
  server.on('session', (session) => session.setLocalWindowSize(8 << 20));
  server.on('stream', (stream) => {
    stream.resume();
    stream.on('wantTrailers', () => stream.sendTrailers(trailers));
    stream.on('end', () => {
      stream.respond(headers, { waitForTrailers: true, sendDate: false });
      stream.end(answer);
    });
  });
  return server;
}

const client = fork(new URL('unary-client.mjs', import.meta.url));

async function microsecondsPerCall(create, calls, hasTimeout) {
  const server = create().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const before = process.cpuUsage();
  client.send({ port: server.address().port, calls, hasTimeout });
  await once(client, 'message');
  const { user, system } = process.cpuUsage(before);
  server.close();
  return (user + system) / calls;
}

const cases = [false, true].flatMap((hasTimeout) => [
  { name: 'http2-server', create: ownServer, calls: 64_000, hasTimeout, results: [] },
  { name: 'node:http2', create: nodeServer, calls: 6400, hasTimeout, results: [] },
]);
// Round 0 warms up.
for (let round = 0; round <= rounds; round++) {
  for (const { create, calls, hasTimeout, results } of cases) {
    const result = await microsecondsPerCall(create, calls, hasTimeout);
    if (round > 0) results.push(result);
  }
}
client.disconnect();
for (const { name, hasTimeout, results } of cases) {
  const median = results.toSorted((a, b) => a - b)[results.length >> 1];
  console.log(
    `${name.padEnd(14)}${(hasTimeout ? 'varying grpc-timeout' : 'constant headers').padEnd(22)}${median.toFixed(1)} µs`,
  );
}
