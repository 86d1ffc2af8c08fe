import { etcdctl, startCluster } from '@quorate/processes';
import { scope, serviceProgram } from './harness.mjs';

/** Runs `run` with three healthy members of the store. */
export function withStore(options, run) {
  return scope(async (own) => {
    const cluster = await own(() => startCluster({ ...serviceProgram('kv'), size: 3, ...options }));
    await cluster.untilHealthy();
    await run(cluster);
  });
}

/** Runs etcdctl against one member, and throws if it fails. */
export async function tell(endpoint, ...words) {
  const { code, stderr } = await etcdctl(words, { endpoints: [endpoint] });
  if (code !== 0) throw new Error(stderr);
}
