import { onTestFinished } from 'vitest';
import { TestCluster } from '../../../../tests/support/node-cluster.ts';
import { startWith } from '../../../../tests/support/shard-cluster.ts';
import { startTableApi } from '../../src/api.ts';
import { commandBytes, recordKinds } from '../../src/storage/record-kinds.ts';
import { tableTerms } from '../../src/server/table-terms.ts';

export { protocols } from '../../../../tests/support/node-cluster.ts';
export { isSettled } from '../../../../tests/support/shard-cluster.ts';

/** Starts the API on nodes in virtual time. It takes the options of `TestCluster`. An unexpected error of the API fails the test. */
export async function startTables({ options = {}, ...rest } = {}) {
  const limits = { commandBytes, peerQueueBytes: 4 * commandBytes };
  const cluster = await TestCluster.start({
    ...rest,
    start: startWith({ audience: 'operator', terms: tableTerms }),
    machines: {},
    options: { records: recordKinds, limits, ...options },
  });
  const apis = new WeakMap();
  const defects = [];
  onTestFinished(() => {
    if (defects.length > 0) throw defects[0];
  });
  /** Returns the API of a node. That of a restarted node starts with its first use. */
  const api = (name = [...cluster.running.keys()][0]) => {
    const { node, context, shards } = cluster.get(name);
    if (!apis.has(node))
      apis.set(node, startTableApi({ node, shards, host: context.host, onError: (error) => defects.push(error) }));
    return apis.get(node);
  };
  for (const name of cluster.running.keys()) api(name);
  const overTheWire = (value) => JSON.parse(JSON.stringify(value));
  /** Starts a call, which proceeds only while the cluster runs. */
  const send = async (operation: string, json: unknown, name?: string) =>
    overTheWire(await api(name).call(operation, overTheWire(json)));
  const call = (operation: string, json: unknown, name?: string) => cluster.run(send(operation, json, name));
  return { cluster, api, send, call };
}
