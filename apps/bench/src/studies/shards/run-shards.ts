import { setTimeout as pause } from 'node:timers/promises';
import type { BenchRun } from '../../measure/bench-run.ts';
import type { ShardPlan, ShardsOnProcesses, ShardStudy } from '../../report/result/shard-study.ts';
import type { HostCluster } from '../groups/host-cluster.ts';
import { alternate } from '../groups/measure-processes.ts';
import { runParts } from '../groups/run-groups.ts';
import type { Choice } from '../groups/run-groups.ts';
import { measureRegions } from './measure-regions.ts';
import { withCluster } from '../groups/host-cluster.ts';

const accountsPerPartition = 400;
/** The size of the notes under load, and of those whose memory is measured. */
const noteBytes = { load: 256, memory: 4096 };

/** Measures each protocol with a space. */
export function runShards(run: BenchRun, choice: Choice<ShardPlan>): Promise<void> {
  const { plan } = choice;
  const result: ShardStudy = { plan, processes: [], regions: [] };
  run.shards = result;
  const onProcesses = (protocol: string): Promise<void> => {
    const measured: ShardsOnProcesses = { protocol, rounds: [], memory: [] };
    result.processes.push(measured);
    return measureProcesses(run, plan, measured);
  };
  return runParts(
    run,
    choice,
    { stages: 3, secondsEach: 12 + ((plan.rounds + 3) * plan.sliceMs) / 1000, measure: onProcesses },
    { secondsEach: plan.virtualMs / 1000, measure: async (setup) => void result.regions.push(await measureRegions(setup, plan)) },
  );
}

async function measureProcesses(run: BenchRun, plan: ShardPlan, result: ShardsOnProcesses): Promise<void> {
  const { protocol } = result;
  const { partitions, inFlight } = plan;
  const loaded = {
    groups: partitions,
    commandBytes: noteBytes.load,
    space: { accounts: partitions * accountsPerPartition, nodes: 3 },
  };
  const using = (sizes: typeof loaded, use: (cluster: HostCluster) => Promise<void>): Promise<void> =>
    withCluster(run, { kind: 'nodes', protocol, ...sizes }, use);
  run.progress.begin(`${protocol}: writes and transfers`);
  await using(loaded, async (many) => {
    const transfers = { isTransfer: true, inFlight };
    result.partitions = await many.fill();
    await using({ ...loaded, groups: 1 }, async (one) => {
      await one.fill();
      const loads = {
        single: (ms: number) => one.loadSpace({ inFlight, ms }),
        spread: (ms: number) => many.loadSpace({ inFlight, ms }),
        transfers: (ms: number) => many.loadSpace({ ...transfers, ms }),
      };
      await alternate(run, plan, loads, result.rounds);
    });
    result.kill = await many.killUnder({ ...transfers, ms: 4 * plan.sliceMs });
  });
  run.progress.done();
  for (const nodes of [3, 6]) {
    run.progress.begin(`${protocol}: memory of ${nodes} nodes`);
    const space = { accounts: Math.ceil(plan.dataBytes / noteBytes.memory), nodes };
    await using({ groups: Math.min(partitions, 16), commandBytes: noteBytes.memory, space }, async (cluster) => {
      const empty = await cluster.footprint();
      await cluster.fill();
      await pause(plan.settleMs);
      result.memory.push({ nodes, emptyBytes: empty.bytes, bytes: (await cluster.footprint()).bytes });
    });
    run.progress.done();
  }
}
