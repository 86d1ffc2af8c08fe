import { join } from 'node:path';
import { software } from '../../../../tooling/interop/software.mjs';

const services = 'tests/support/processes/bench';

/** A script's arguments for a tiny run, and how to get the program of its rival, whose path comes before them. */
export interface TinyRun {
  readonly args?: string;
  readonly nodeFlags?: readonly string[];
  readonly rival?: () => Promise<string>;
}

/** Every benchmark script that the manual or a README names. etcd, etcdctl and Redis are those of `.ci/install`. */
export const scripts: Readonly<Record<string, TinyRun>> = {
  'apps/examples/bench/sqlite-state.bench.mjs': { args: '--seconds 0.2 --rows 2000' },
  'apps/health/bench/consul.bench.mjs': { rival: software.consul, args: '--rounds 1 --seconds 0.2 --warm-up 100' },
  'apps/health/bench/redis-failover.bench.mjs': { args: '--trials 1 --systems sentinel,raft --faults kill,requested' },
  'apps/kv/bench/capacity.bench.mjs': { nodeFlags: ['--expose-gc'], args: '--keys 2000' },
  'apps/kv/bench/long-turns.bench.mjs': { args: '--size 1000' },
  'apps/kv/bench/pages.bench.mjs': { args: '--keys 2000 --limit 10 --pages 20' },
  'apps/table/bench/dynalite.bench.mjs': {
    rival: async () => join(await software.dynalite(), 'node_modules/dynalite/cli.js'),
    args: '--rounds 1 --seconds 0.05 --warm-up 100',
  },
  'apps/table/bench/engine.bench.mjs': {
    args: '--megabytes 50 --rounds 1 --seconds 0.2 --checkpoints 1',
  },
  'packages/failure-detector/bench/trade-off.bench.mjs': { args: '--interval 1000' },
  'packages/http2-server/bench/unary.bench.mjs': { args: '1' },
  'packages/linearizability/bench/list-append.bench.mjs': {},
  'packages/raft/bench/core.bench.mjs': {},
  'packages/server/bench/command-ids.bench.mjs': { nodeFlags: ['--expose-gc', '--max-old-space-size=128'] },
  'packages/server/bench/scans.bench.mjs': { args: '1000' },
  'packages/shards/bench/snapshot-pause.bench.mjs': { args: '4' },
  [`${services}/etcd.bench.mjs`]: { args: '--etcd etcd --rounds 1 --keys 1000' },
  [`${services}/features.bench.mjs`]: { args: '--starts 1 --only one-caller|mutex-contended' },
  [`${services}/failover.bench.mjs`]: { args: '--trials 1 --protocols raft' },
  [`${services}/protocol-change.bench.mjs`]: { args: '--mebibytes 1 --trials 1' },
  [`${services}/ranges.bench.mjs`]: { args: '--keys 1000 --seconds 0.2' },
  [`${services}/recovery.bench.mjs`]: { args: '--mebibytes 64' },
  [`${services}/replacement.bench.mjs`]: { args: '--mebibytes 1 --protocols raft --seconds 0.2' },
  [`${services}/transports.bench.mjs`]: { args: '--pairs 1 --seconds 0.1' },
  [`${services}/release.bench.mjs`]: { args: '--release . --starts 1 --trials 1 --scale 0.005' },
  [`${services}/write-path.bench.mjs`]: { args: '--rounds 1 --scale 0.005 --heap tuned --state mutations --baseline .' },
  [`${services}/zookeeper.bench.mjs`]: { args: '--rounds 1 --warm-up 0.2 --pipelined 100 --sessions 10' },
};
