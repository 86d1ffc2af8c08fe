import { at } from '@quorate/interface';
import { median } from '../../measure/statistics/median.ts';
import { whyNoQuotient } from '../quotients.ts';
import { minRounds, typicalRatio } from '../../measure/statistics/paired-ratio.ts';
import { threeRegions } from '../../studies/simulated/regions.ts';
import { prose } from '../document.ts';
import type { ReportDocument, Section } from '../document.ts';
import { byteSize, counted, duration, exactMs, figure, listed, rate, whole } from '../format.ts';
import type { BenchResult } from '../result/bench-result.ts';
import type { Calls, ShardStudy } from '../result/shard-study.ts';
import { studyDocument } from './groups-document.ts';
import { cpuPerWrite } from './process-section.ts';
import { boundsColumn } from '../sections/bounds.ts';
import { protocolTable } from './by-protocol.ts';

/** Builds the report of `quorate-bench shards`. */
export function shardsDocument(result: BenchResult, study: ShardStudy): ReportDocument {
  const { plan, regions } = study;
  const processes = study.processes.filter(({ rounds }) => rounds.length > 0);
  return studyDocument(result, study, {
    subject: 'partitions and transactions',
    subtitle: 'Each partition has three replicas, and its records are accounts of plain data.',
    processes: processes.length === 0 ? undefined : processSection({ ...study, processes }),
    regions: regions.length === 0 ? undefined : regionSection(study),
    method: [
      {
        name: 'processes',
        value: 'One node in each, with synced files, an election timeout of 1 s, no TLS and no splits by load.',
      },
      {
        name: 'load',
        value: `${counted(plan.inFlight, 'call')} in flight on random accounts, in all processes alike. A write has 256 bytes.`,
      },
      {
        name: 'rounds',
        value: `${counted(plan.rounds, 'round')} of ${exactMs(plan.sliceMs)} after a warm-up, the loads in random order.`,
      },
    ],
  });
}

function processSection({ plan, processes }: ShardStudy): Section {
  const loads = [
    ['single', 'write'],
    ['spread', 'write'],
    ['transfers', 'transfer'],
  ] as const;
  const bounds = boundsColumn(processes.map(({ rounds }) => rounds.length >= minRounds));
  const blocks = [
    ...protocolTable(
      'CPU of all three processes',
      ['call', '>partitions', '>CPU per call', '>ratio', `>${bounds.name}`, '>calls', '>failed'],
      processes,
      ({ rounds, partitions = 0 }) =>
        loads.map(([load, call]) => {
          const usages = rounds.map((round) => round[load]);
          const ratio = typicalRatio(rounds.map((round) => cpuPerWrite.of(round[load]) / cpuPerWrite.of(round.single)));
          const ends = bounds.text(figure(ratio.low, 2), figure(ratio.high, 2), rounds.length >= minRounds);
          return [
            call,
            whole(load === 'single' ? 1 : partitions),
            duration(median(usages.map(cpuPerWrite.of))),
            ...(load === 'single' ? ['', ''] : [figure(ratio.median), ends]),
            rate(median(usages.map(({ writes, seconds }) => writes / seconds))),
            whole(usages.reduce((sum, { failed }) => sum + failed, 0)),
          ];
        }),
    ),
    prose(`Figures are medians of the rounds, and ratios are to a write into one partition. ${whyNoQuotient}`),
    ...protocolTable('SIGKILL of a node during transfers, one trial', callColumns, processes, ({ kill }) =>
      kill ? [callCells(kill)] : [],
    ),
    ...protocolTable(
      `Heap and buffers of a node, with ${byteSize(plan.dataBytes)} in notes of 4 KiB`,
      ['>nodes', '>empty', '>with the records', '>ratio to 3 nodes', '>of the difference'],
      processes,
      ({ memory }) =>
        memory.map(({ nodes, emptyBytes, bytes }) => [
          whole(nodes),
          byteSize(emptyBytes),
          byteSize(bytes),
          figure(bytes / at(memory, 0).bytes),
          figure((bytes - emptyBytes) / (at(memory, 0).bytes - at(memory, 0).emptyBytes)),
        ]),
    ),
  ];
  return { id: 'processes', heading: 'Real processes', brief: true, blocks };
}

function regionSection({ plan, regions }: ShardStudy): Section {
  const callers = counted(plan.virtualCallers, 'caller');
  const compared = (ms: number, to: number): string[] => [exactMs(to, 0), exactMs(ms, 0), figure(ms / to)];
  const blocks = [
    prose(
      `There is a node in each of ${listed(threeRegions.names)} (${threeRegions.source}), and each leads one of three spaces. The election timeout is 1 s.`,
    ),
    ...protocolTable(
      'Latency over three partitions, without conflicts',
      ['caller', '>slowest write', '>transact', '>ratio', '>slowest read', '>readTogether', '>ratio'],
      regions,
      ({ latencies }) =>
        latencies.map((ms) => [ms.caller, ...compared(ms.transact, ms.write), ...compared(ms.readTogether, ms.read)]),
    ),
    ...protocolTable(
      `Transfers between random accounts, with ${callers} that wait up to two minutes`,
      ['>accounts', '>transfers', '>commands for each', ...callColumns],
      regions,
      ({ contention }) =>
        contention.map((one) => [
          whole(one.accounts),
          `${figure(one.perSecond)}/s`,
          figure(one.commands / one.succeeded),
          ...callCells(one),
        ]),
    ),
    ...protocolTable('Splits under writes, reads and transfers', ['>splits', ...callColumns], regions, ({ growth }) => [
      [whole(growth.splits), ...callCells(growth)],
    ]),
    ...protocolTable("A transaction's router falls silent", ['>its locks are gone after'], regions, ({ orphanedMs }) => [
      [duration(orphanedMs)],
    ]),
  ];
  return { id: 'regions', heading: 'Across regions, in virtual time', brief: true, blocks };
}

const callColumns = ['>succeeded', '>failed', '>longest pause of a caller'];

function callCells({ succeeded, failed, longestMs }: Calls): string[] {
  return [whole(succeeded), whole(failed), duration(longestMs)];
}
