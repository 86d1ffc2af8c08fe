import { etcdVersion, startEtcdCluster } from '../../systems/cluster/etcd-cluster.ts';
import { startQuorate } from '../../systems/cluster/quorate-cluster.ts';
import type { RunningCluster } from '../../systems/cluster/running-cluster.ts';
import type { ConnectionPlan } from '../../measure/load/load-plan.ts';
import type { BenchRun } from '../../measure/bench-run.ts';
import { runContest, secondsOfMeasurement } from '../../measure/contest.ts';
import type { Contestant } from '../../measure/contest.ts';
import type { SystemUnderTest } from '../../report/result/cell.ts';
import { chooseClient, clientTrials } from './choose-client.ts';
import type { GrpcClient } from './choose-client.ts';

/** The Quorate system that is measured against etcd, and the load on both. */
export interface VersusOptions {
  readonly protocol: string;
  readonly transport: string;
  readonly inFlight: number;
  readonly program: string;
  readonly version: string;
}

/** The sizes for comparisons with etcd. Many keys model a busy store better than overwriting a single one. */
export const versusSizes = { keyBytes: 256, valueBytes: 1024, keys: 100_000 } as const;

/**
 * Measures Quorate with the native client, Quorate with gRPC, and etcd in alternation. Both gRPC servers get their fastest client
 * setup.
 */
export async function runVersus(run: BenchRun, options: VersusOptions): Promise<void> {
  const { progress, settings } = run;
  const systems = versusSystems(options, settings.members);
  const loop = { kind: 'closed', inFlight: options.inFlight } as const;
  progress.expect(2 * grpcClients(settings.quick).length * clientTrials(settings.quick), 8);
  progress.expect(3 * settings.repeats, secondsOfMeasurement(settings));
  const choose = (system: SystemUnderTest, start: () => Promise<RunningCluster>): Promise<GrpcClient> =>
    chooseClient(run, { system, start, sizes: versusSizes, loop, clients: grpcClients(settings.quick) });
  const startOurs = (system: SystemUnderTest) => () =>
    startQuorate({ system, program: options.program, directory: run.directory, timing: settings });
  const startEtcd = () => startEtcdCluster({ size: settings.members, parent: run.directory });
  const etcdClient = await choose(systems.etcd, startEtcd);
  const quorateClient = await choose(systems.grpc, startOurs(systems.grpc));
  const contestants: readonly Contestant[] = [
    { key: 'etcd', system: named(systems.etcd, etcdClient), start: startEtcd, connection: connectionOf(etcdClient) },
    {
      key: 'quorate-native',
      system: systems.native,
      start: startOurs(systems.native),
      connection: async (cluster) => ({ kind: 'native', endpoints: await cluster.leaderFirst() }),
    },
    {
      key: 'quorate-grpc',
      system: named(systems.grpc, quorateClient),
      start: startOurs(systems.grpc),
      connection: connectionOf(quorateClient),
    },
  ];
  const text = `puts of 1 KiB under keys of 256 bytes, ${options.inFlight} in flight, synced`;
  await runContest(run, { id: 'versus', text, workload: 'put', sizes: versusSizes, loop, contestants });
}

/** Returns the connection setups to try. The fastest one differs between servers. */
function grpcClients(quick: boolean): readonly GrpcClient[] {
  const clients: readonly GrpcClient[] = [
    { text: '1 connection to the leader', connections: 1, leaderOnly: true },
    { text: '8 connections to the leader', connections: 8, leaderOnly: true },
    { text: '1 connection to each member', connections: 3, leaderOnly: false },
  ];
  return quick ? clients.slice(0, 2) : clients;
}

function connectionOf({ connections, leaderOnly }: GrpcClient): (cluster: RunningCluster) => Promise<ConnectionPlan> {
  return async (cluster) => {
    const endpoints = await cluster.leaderFirst();
    return { kind: 'grpc', endpoints: leaderOnly ? endpoints.slice(0, 1) : endpoints, connections };
  };
}

function named(system: SystemUnderTest, { text }: GrpcClient): SystemUnderTest {
  return { ...system, client: `lean HTTP/2 client of quorate-bench, ${text}` };
}

/** Describes the three systems: Quorate with the native client, Quorate with gRPC, and etcd. */
export function versusSystems(
  { protocol, transport, version }: VersusOptions,
  members: number,
): Readonly<Record<'native' | 'grpc' | 'etcd', SystemUnderTest>> {
  const ours = {
    product: 'quorate',
    version,
    protocol,
    transport,
    storage: 'file',
    durability: 'synced',
    members,
  } as const;
  return {
    native: { ...ours, label: `quorate ${protocol}, native`, door: 'native', client: '@quorate/client, one connection' },
    grpc: { ...ours, label: `quorate ${protocol}, gRPC server`, door: 'grpc', client: '' },
    etcd: {
      ...ours,
      product: 'etcd',
      label: 'etcd',
      version: etcdVersion() ?? 'unknown',
      protocol: 'raft',
      transport: 'http',
      door: 'grpc',
      client: '',
    },
  };
}
