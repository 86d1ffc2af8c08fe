// Measures how long writes pause in a store of three processes when its leader is killed, freezes, shuts down gracefully or
// transfers leadership. One client at each follower writes continuously. `move` needs etcdctl.
// Usage: node tests/support/processes/bench/failover.bench.mjs [--trials 30] [--protocols raft,zab]
//   [--losses kill,freeze,stop,move] [--transport tcp|zeromq]
import { setTimeout as sleep } from 'node:timers/promises';
import { compare, main, readFlags } from './harness.mjs';
import { tell, withStore } from './store.mjs';

const flags = readFlags(
  {
    trials: 30,
    protocols: ['raft', 'multi-paxos', 'zab'],
    losses: ['kill', 'freeze', 'stop', 'move'],
    transport: 'tcp',
  },
  { choices: { transport: ['tcp', 'zeromq'] } },
);
// Wait before each trial: a link younger than a second reconnects only after a backoff, and a new process is not yet
// JIT-compiled.
const warmUpMs = 1000;
// The duration of the baseline, which shows the pauses that the machine alone causes. It is about as long as a planned transfer
// with its 20 puts.
const baselineMs = 200;

const losses = {
  kill: (cluster, leader) => cluster.end(leader, 'SIGKILL'),
  freeze: (cluster, leader) => cluster.processes[leader].kill('SIGSTOP'),
  stop: (cluster, leader) => cluster.end(leader, 'SIGTERM'),
  async move({ connections, endpoints }, leader) {
    const { memberId } = await connections[(leader + 1) % 3].status(5000);
    await tell(endpoints[leader], 'move-leader', memberId.toString(16));
  },
};

/**
 * Runs one failure. Returns the longest time between two successful puts during it and during the baseline, and the number of
 * failed puts.
 */
async function trial(cluster, loss) {
  const leader = await cluster.leaderPlace();
  const seen = { lastMs: 0, gapMs: 0, failed: 0, left: Infinity };
  const write = async (connection) => {
    for (; seen.left > 0; seen.left--) {
      try {
        await connection.put('key', 'value', 5000);
        seen.gapMs = Math.max(seen.gapMs, performance.now() - seen.lastMs);
        seen.lastMs = performance.now();
      } catch {
        seen.failed++;
      }
    }
  };
  const writers = cluster.connections.filter((_, position) => position !== leader).map(write);
  await sleep(warmUpMs);
  seen.gapMs = 0;
  await sleep(baselineMs);
  const baselineGapMs = seen.gapMs;
  seen.gapMs = 0;
  await losses[loss](cluster, leader);
  seen.left = 20;
  await Promise.all(writers);
  if (loss === 'freeze') await cluster.end(leader, 'SIGKILL');
  if (loss !== 'move') await cluster.restart(leader);
  return { 'pause in ms': seen.gapMs, 'pause without a failure in ms': baselineGapMs, 'failed puts': seen.failed };
}

await main(async () => {
  const chosen = Object.fromEntries(flags.losses.map((loss) => [loss, loss]));
  for (const protocol of flags.protocols)
    await withStore({ protocol, transport: flags.transport }, (cluster) =>
      compare(protocol, chosen, (loss) => trial(cluster, loss), { rounds: flags.trials }),
    );
});
