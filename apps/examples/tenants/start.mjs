// Runs six nodes in three regions, with one group for each tenant:
//
//   node apps/examples/tenants/start.mjs [--protocol raft|multi-paxos|zab] [--delay 20] [--port 7100]
//
// Type "kill eu" to lose a region, and "start eu" to get it back. Ctrl-C stops all nodes.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { relay } from './distance.mjs';

const { values } = parseArgs({
  options: {
    protocol: { type: 'string', default: 'raft' },
    delay: { type: 'string', default: '20' },
    port: { type: 'string', default: '7100' },
  },
});
const [protocol, delayMs, base] = [values.protocol, Number(values.delay), Number(values.port)];
if (!['raft', 'multi-paxos', 'zab'].includes(protocol) || !(delayMs >= 0) || !(base > 0)) {
  console.error('Usage: start.mjs [--protocol raft|multi-paxos|zab] [--delay MILLISECONDS] [--port NUMBER]');
  process.exit(64);
}

const nodes = ['eu-1', 'eu-2', 'us-1', 'us-2', 'ap-1', 'ap-2'].map((name, i) => ({
  name,
  region: name.slice(0, 2),
  httpPort: base + 1 + i,
  port: base + 11 + i,
  targetPort: base + 21 + i,
}));
const members = Object.fromEntries(nodes.map(({ name, port }) => [name, `tcp://127.0.0.1:${port}`]));
const running = new Map();

function start({ name, region, httpPort, targetPort }) {
  if (running.has(name)) return;
  const settings = { name, region, members, listenUrl: `tcp://127.0.0.1:${targetPort}`, httpPort, protocol };
  const program = fileURLToPath(new URL('node.mjs', import.meta.url));
  const child = spawn(process.execPath, [program, JSON.stringify(settings)], { stdio: ['ignore', 'inherit', 'inherit'] });
  running.set(name, child);
  child.on('exit', () => {
    running.delete(name);
    console.log(`${name} has stopped`);
  });
}

for (const node of nodes) {
  relay({ ...node, delayMs, isNear: (hello) => hello.includes(`${node.region}-`) });
  start(node);
}

createInterface({ input: process.stdin }).on('line', (line) => {
  const [verb, region] = line.trim().split(/\s+/u);
  const chosen = nodes.filter((node) => node.region === region);
  if (chosen.length === 0 || !['kill', 'start'].includes(verb)) console.log('Type kill or start, and eu, us or ap.');
  else for (const node of chosen) (verb === 'start' ? start : ({ name }) => running.get(name)?.kill('SIGKILL'))(node);
});

// Ctrl-C reaches the nodes too, and this process waits until they have exited.
process.on('SIGINT', async () => {
  await Promise.all([...running.values()].map((child) => once(child, 'exit')));
  process.exit();
});
