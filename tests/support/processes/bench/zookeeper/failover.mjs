import { setTimeout as sleep } from 'node:timers/promises';
import { connectZooKeeper } from '@quorate/lock';
import { data, must } from './writes.mjs';

/** The delay before reconnecting. Stock clients wait up to a second, which would hide the servers' own failover time. */
const reconnectMs = 5;

/**
 * Measures the longest time without a successful write for clients at the followers when the leader is killed. Both systems have
 * ticks of 2 s.
 */
export async function failover(cluster) {
  const leader = await cluster.leaderPlace();
  const state = { isOver: false, gapMs: 0, written: [0, 0] };
  const writers = Promise.all(
    cluster.ports.filter((_, position) => position !== leader).map((port, position) => write(port, position, state)),
  );
  // Wait first, because the new links of a restarted member reconnect only after a backoff.
  await sleep(1500);
  state.gapMs = 0;
  await cluster.kill(leader);
  state.written = [0, 0];
  while (Math.min(...state.written) < 20) await Promise.race([sleep(10), writers]);
  state.isOver = true;
  await writers;
  await cluster.restart(leader);
  return { 'longest gap ms': state.gapMs };
}

async function write(port, position, state) {
  let link = await connectZooKeeper({ port });
  const { path } = await must(link, { op: 'create', path: '/failover-', flags: 3 });
  for (let lastMs = performance.now(); !state.isOver;) {
    if ((await link.call({ op: 'setData', path, data })).error !== 0) {
      link = await resume(port, link);
      continue;
    }
    state.gapMs = Math.max(state.gapMs, performance.now() - lastMs);
    state.written[position] += 1;
    lastMs = performance.now();
  }
  await link.close();
}

async function resume(port, { welcome, conversation }) {
  for (const untilMs = performance.now() + welcome.timeoutMs; performance.now() < untilMs; await sleep(reconnectMs)) {
    // A server without a leader closes the connection.
    const [attempt] = await Promise.allSettled([connectZooKeeper({ port, session: welcome, lastZxid: conversation.lastZxid })]);
    if (attempt.value?.welcome.timeoutMs > 0) return attempt.value;
  }
  throw new Error('the session could not be resumed');
}
