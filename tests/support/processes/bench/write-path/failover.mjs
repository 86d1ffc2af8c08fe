// Measures one failover on a new cluster, so that the trials are independent.
import { openEmbedded } from './subjects.mjs';

/** A link that is younger than a second reconnects only after a backoff. */
const warmUpMs = 1500;

/** The program, its writes in flight, and the signal that its victim gets. A frozen process stands for a machine that falls silent. */
export const failovers = {
  'member-killed': { kind: 'member', inFlight: 1, signal: 'SIGKILL' },
  'member-frozen': { kind: 'member', inFlight: 1, signal: 'SIGSTOP' },
  'groups-killed': { kind: 'groups', inFlight: 300, signal: 'SIGKILL' },
};

/**
 * Returns the time from the loss of a leader until a follower has written. With groups, a node is lost, and another node writes into each
 * group. `scale` multiplies the number of groups.
 */
export async function failoverMs(own, name, checkout, scale) {
  const { kind, signal } = failovers[name];
  const count = Math.ceil(failovers[name].inFlight * scale);
  const { members, callers, call } = await openEmbedded(own, { checkout, nodeFlags: [] }, kind, count);
  await call(count);
  for (const endMs = performance.now() + warmUpMs; performance.now() < endMs;) await call(count);
  const other = members.findLast((member) => member !== callers[0]);
  const [victim, writer] = kind === 'member' ? [callers[0], other] : [other, callers[0]];
  const write = () => fetch(`${writer.url}/?inFlight=${count}&count=${count}&retry`, { signal: AbortSignal.timeout(60_000) });
  await write();
  const startMs = performance.now();
  // A write that reaches a dying leader has an unknown outcome, which takes a timeout to learn.
  await (signal === 'SIGKILL' ? victim.end(signal) : victim.process.kill(signal));
  await write();
  return performance.now() - startMs;
}
