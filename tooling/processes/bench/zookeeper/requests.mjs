import { connectZooKeeper } from '@quorate/lock';
import { cpuUsOf } from '../process-usage.mjs';

const sessions = 64;
/** The requests that each session has in flight. */
const window = 10;
const roundMs = 3000;
export const data = new Uint8Array(100);

/** Writes at all members, and reads at one. */
export async function requests(contest) {
  await contest.medians(`setData, ${sessions} sessions with ${window} in flight`, (cluster) => writes(cluster, roundMs));
  await contest.warm('getData at one follower, the same sessions', async (cluster) => {
    const port = cluster.ports[((await cluster.leaderPlace()) + 1) % 3];
    return flood(cluster, [port], 'getData', roundMs);
  });
}

export function writes(cluster, durationMs) {
  return flood(cluster, cluster.ports, 'setData', durationMs);
}

/** Each session has a node of its own. */
async function flood(cluster, ports, op, durationMs) {
  const links = await Promise.all(
    Array.from({ length: sessions }, (_, place) => connectZooKeeper({ port: ports[place % ports.length] })),
  );
  const nodes = await Promise.all(links.map((link) => must(link, { op: 'create', path: '/flood-', data, flags: 3 })));
  const cpuUs = () => cluster.pids().reduce((sum, pid) => sum + cpuUsOf(pid), 0);
  const [fromUs, fromMs] = [cpuUs(), performance.now()];
  let count = 0;
  const lane = ({ conversation }, operation) =>
    new Promise((resolve, reject) => {
      const answered = ({ error }) => {
        if (error !== 0) return reject(new Error(`${op} failed with ${error}`));
        count += 1;
        return performance.now() < fromMs + durationMs ? conversation.call(operation, answered) : resolve();
      };
      conversation.call(operation, answered);
    });
  await Promise.all(
    links.flatMap((link, place) => Array.from({ length: window }, () => lane(link, { op, path: nodes[place].path, data }))),
  );
  const figures = { 'per second': (1000 * count) / (performance.now() - fromMs), 'CPU µs': (cpuUs() - fromUs) / count };
  await Promise.all(links.map((link) => link.close()));
  return figures;
}

export async function must(link, operation) {
  const result = await link.call(operation);
  if (result.error !== 0) throw new Error(`${operation.op} failed with ${result.error}`);
  return result;
}
