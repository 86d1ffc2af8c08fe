// Runs a bank on three nodes. Type "kill n1" to lose a node, and "start n1" to get it back. Ctrl-C stops all nodes.
//
//   node apps/examples/bank/start.mjs
//
// In a second terminal:
//
//   curl -s -X PUT 'http://127.0.0.1:7201/accounts/a[1-30]'                        # open 30 accounts with 100 each
//   curl -s -X PUT 'http://127.0.0.1:7202/transfers/t1?from=a1&to=a9&amount=70'    # a transfer with the token t1
//   curl -s -X PUT 'http://127.0.0.1:7203/transfers/t1?from=a1&to=a9&amount=70'    # a repetition changes nothing
//   curl -s -X PUT 'http://127.0.0.1:7203/transfers/t2?from=a1&to=a9&amount=70'    # an overdraft is refused
//   curl -s http://127.0.0.1:7201/audit                                            # the total at one moment
//   curl -s http://127.0.0.1:7201/accounts                                         # the balances
//   curl -s http://127.0.0.1:7201/partitions                                       # where the accounts have been split
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';

const { values } = parseArgs({
  options: {
    protocol: { type: 'string', default: 'raft' },
    port: { type: 'string', default: '7200' },
    // The library's default is 64 MiB. With this size, a partition splits at about 20 accounts.
    'partition-bytes': { type: 'string', default: '4096' },
    'election-timeout': { type: 'string', default: '1000' },
    // A folder with ca.crt, and with n1.crt, n1.key and so on, for TLS between the nodes.
    tls: { type: 'string' },
  },
});
const { protocol, tls } = values;
const numbers = [values.port, values['partition-bytes'], values['election-timeout']].map(Number);
if (!['raft', 'multi-paxos', 'zab'].includes(protocol) || !numbers.every((number) => number > 0)) {
  console.error('Usage: start.mjs [--protocol raft|multi-paxos|zab] [--port NUMBER] [--partition-bytes NUMBER]');
  console.error('                 [--election-timeout MILLISECONDS] [--tls FOLDER]');
  process.exit(64);
}

const [base, partitionBytes, electionTimeoutMs] = numbers;
const names = ['n1', 'n2', 'n3'];
const members = Object.fromEntries(names.map((name, i) => [name, `tcp://127.0.0.1:${base + 11 + i}`]));
const running = new Map();

function start(name) {
  if (running.has(name)) return;
  const httpPort = base + 1 + names.indexOf(name);
  const peerTls = tls && { certFile: `${tls}/${name}.crt`, keyFile: `${tls}/${name}.key`, trustedCaFile: `${tls}/ca.crt` };
  const settings = { name, members, httpPort, protocol, partitionBytes, electionTimeoutMs, peerTls };
  const program = fileURLToPath(new URL('node.mjs', import.meta.url));
  const child = spawn(process.execPath, [program, JSON.stringify(settings)], { stdio: ['ignore', 'inherit', 'inherit'] });
  running.set(name, child);
  child.on('exit', () => {
    running.delete(name);
    console.log(`${name} has stopped`);
  });
}

for (const name of names) start(name);

createInterface({ input: process.stdin }).on('line', (line) => {
  const [verb, name] = line.trim().split(/\s+/u);
  if (!names.includes(name) || !['kill', 'start'].includes(verb)) console.log('Type kill or start, and n1, n2 or n3.');
  else if (verb === 'start') start(name);
  else running.get(name)?.kill('SIGKILL');
});

// Ctrl-C reaches the nodes too, and this process waits until they have exited.
process.on('SIGINT', async () => {
  await Promise.all([...running.values()].map((child) => once(child, 'exit')));
  process.exit();
});
