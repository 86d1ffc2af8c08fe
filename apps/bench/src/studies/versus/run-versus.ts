import { etcdVersion, startEtcdCluster } from '../../systems/cluster/etcd-cluster.ts';
import { startQuorate } from '../../systems/cluster/quorate-cluster.ts';
import type { BenchRun } from '../../measure/bench-run.ts';
import { runContest, secondsOfMeasurement } from '../../measure/contest.ts';
import { underLoad, warmUp } from '../../measure/under-load.ts';
import type { Contestant, Load } from '../../measure/under-load.ts';

/** The Quorate system that is measured against etcd, and the load on both. */
export interface VersusOptions {
  readonly protocol: string;
  readonly transport: string;
  readonly inFlight: number;
  readonly program: string;
  readonly version: string;
}

type Server = Omit<Contestant, 'connection'>;

/** The sizes for comparisons with etcd. Many keys model a busy store better than overwriting a single one. */
export const versusSizes = { keyBytes: 256, valueBytes: 1024, keys: 100_000 } as const;

/**
 * Measures Quorate with the native client, Quorate with gRPC, and etcd in alternation. Both gRPC servers get their fastest client
 * setup.
 */
export async function runVersus(run: BenchRun, options: VersusOptions): Promise<void> {
  const { progress, settings } = run;
  const { etcd, native, grpc } = versusServers(run, options);
  const load = { workload: 'put', sizes: versusSizes, loop: { kind: 'closed', inFlight: options.inFlight } } as const;
  progress.expect(2 * clientTrials(settings.quick).length, 8);
  progress.expect(3 * settings.repeats, secondsOfMeasurement(settings));
  const contestants: readonly Contestant[] = [
    await withFastestClient(run, etcd, load),
    { ...native, connection: async (cluster) => ({ kind: 'native', endpoints: await cluster.leaderFirst() }) },
    await withFastestClient(run, grpc, load),
  ];
  const text = `puts of 1 KiB under keys of 256 bytes, ${options.inFlight} in flight, synced`;
  await runContest(run, { id: 'versus', text, ...load, contestants });
}

/** How gRPC calls can be spread over connections. The fastest setup differs between servers. */
const grpcClients = [
  { text: '1 connection to the leader', connections: 1, members: 1 },
  { text: '8 connections to the leader', connections: 8, members: 1 },
  { text: '1 connection to each member', connections: 3, members: Infinity },
];

const clientTrials = (quick: boolean): typeof grpcClients => (quick ? grpcClients.slice(0, 2) : [...grpcClients, ...grpcClients]);

/** Tries each client setup briefly on a fresh cluster and takes the best, so that a poor setup does not penalize a server. */
async function withFastestClient(run: BenchRun, server: Server, load: Load): Promise<Contestant> {
  const { settings, progress, children } = run;
  const brief = { ...settings, warmUp: { ...settings.warmUp, mostSeconds: Math.min(4, settings.warmUp.mostSeconds) } };
  const trials = [];
  for (const { text, connections, members } of clientTrials(settings.quick)) {
    progress.begin(`looking for the fastest client of ${server.system.label}: ${text}`);
    const contestant: Contestant = {
      ...server,
      system: { ...server.system, client: `lean HTTP/2 client of quorate-bench, ${text}` },
      connection: async (cluster) => ({ kind: 'grpc', endpoints: (await cluster.leaderFirst()).slice(0, members), connections }),
    };
    const { succeeded, seconds } = await underLoad(children, contestant, async (stage) => {
      await warmUp(brief, stage, load);
      return stage.generator.ask('measure', { seconds: 2 });
    });
    progress.done();
    progress.note(`${server.system.label}, ${text}: ${(succeeded / seconds).toFixed(0)} puts per second`);
    trials.push({ contestant, rate: succeeded / seconds });
  }
  return trials.reduce((best, trial) => (trial.rate > best.rate ? trial : best)).contestant;
}

/** Describes the three systems: Quorate with the native client, Quorate with gRPC, and etcd. */
export function versusServers(run: BenchRun, options: VersusOptions): Readonly<Record<'native' | 'grpc' | 'etcd', Server>> {
  const { settings: timing, directory } = run;
  const { protocol, transport, version, program } = options;
  const shared = { storage: 'file', durability: 'synced', members: timing.members, door: 'grpc', client: '' } as const;
  const ours = (door: 'native' | 'grpc', text: string, client: string): Server => {
    const label = `quorate ${protocol}, ${text}`;
    const system = { ...shared, product: 'quorate', label, version, protocol, transport, door, client } as const;
    return { key: `quorate-${door}`, system, start: () => startQuorate({ system, program, directory, timing }) };
  };
  const etcd = { ...shared, product: 'etcd', label: 'etcd', protocol: 'raft', transport: 'http' } as const;
  const start = () => startEtcdCluster({ size: timing.members, parent: directory });
  return {
    native: ours('native', 'native', '@quorate/client, one connection'),
    grpc: ours('grpc', 'gRPC server', ''),
    etcd: { key: 'etcd', system: { ...etcd, version: etcdVersion() ?? 'unknown' }, start },
  };
}
