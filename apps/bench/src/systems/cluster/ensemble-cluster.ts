import type { Ensemble } from '../processes/ensemble.ts';
import { startingAt } from './running-cluster.ts';
import type { RunningCluster } from './running-cluster.ts';

/** Presents an ensemble of ZooKeeper or of the lock service as a cluster with the members n1, n2 and so on. It has no counters. */
export function ensembleCluster(ensemble: Ensemble): RunningCluster {
  const endpoints = ensemble.ports.map((port) => `zk://127.0.0.1:${port}`);
  const positionOf = (member: string): number => Number(member.slice(1)) - 1;
  return {
    endpoints,
    leaderFirst: async () => startingAt(endpoints, await ensemble.leaderPlace()),
    counters: () => Promise.resolve([]),
    pids: () => ensemble.pids(),
    leadership: () => Promise.resolve(undefined),
    kill: (member) => ensemble.kill(positionOf(member)),
    restart: (member) => ensemble.restart(positionOf(member)),
    close: () => ensemble.close(),
  };
}
