import type { Ensemble } from '../processes/ensemble.ts';
import { startingAt } from './running-cluster.ts';
import type { RunningCluster } from './running-cluster.ts';

/** Presents an ensemble of ZooKeeper or of the lock service as a cluster. It has no counters. */
export function ensembleCluster(ensemble: Ensemble): RunningCluster {
  const endpoints = ensemble.ports.map((port) => `zk://127.0.0.1:${port}`);
  return {
    endpoints,
    leaderFirst: async () => startingAt(endpoints, await ensemble.leaderPlace()),
    counters: () => Promise.resolve([]),
    pids: () => ensemble.pids(),
    close: () => ensemble.close(),
  };
}
