import type { BenchResult } from '../result/bench-result.ts';
import type { Calibration } from '../result/calibration.ts';
import type { Cell } from '../result/cell.ts';
import type { Block, Section } from '../document.ts';
import { columns, prose } from '../document.ts';
import { byteSize, duration, figure, percentage, rate, ratioText } from '../format.ts';
import { isFlawed, marksOf, systemNames } from '../systems.ts';
import { pointOf } from './distance-sweeps.ts';

/** Section on the speed of the machine itself, and the share of it that the systems use. */
export function calibrationSection(result: BenchResult): Section | undefined {
  const { calibration } = result;
  if (calibration === undefined) return undefined;
  const blocks: Block[] = [
    prose(
      'These figures are measured with plain Node, without a cluster. Results expressed as fractions of them are easier to compare between machines.',
    ),
    syncTable(calibration),
    otherTable(calibration),
  ];
  if (result.cells.length > 0) blocks.push(fractionTable(result, calibration));
  return { id: 'calibration', heading: 'Machine calibration', brief: result.command === 'calibrate', blocks };
}

function syncTable({ sync }: Calibration): Block {
  const rows = sync.map(({ segment, bytes, p50Ms, p99Ms, syncsPerSecond }) => ({
    cells: [segment, byteSize(bytes), duration(p50Ms), duration(p99Ms), rate(syncsPerSecond)],
  }));
  return {
    kind: 'table',
    caption: 'A write and its sync',
    columns: columns('segment', '>bytes', '>p50', '>p99', '>syncs'),
    rows,
  };
}

function otherTable({ loopback, codec, eventLoopTurnUs }: Calibration): Block {
  const rows = [
    ...loopback.flatMap((one) => [
      {
        cells: [
          `loopback ${one.transport}, round trip of ${byteSize(one.roundTripBytes)}`,
          duration(one.roundTripP50Ms),
          `p99 ${duration(one.roundTripP99Ms)}`,
        ],
      },
      { cells: [`loopback ${one.transport}, throughput`, `${byteSize(one.bytesPerSecond)}/s`, ''] },
    ]),
    ...codec.map((one) => ({
      cells: [
        `${one.protocol} codec, message headers`,
        `${figure(one.encodesPerSecond / 1e6)} M/s encoded`,
        `${figure(one.decodesPerSecond / 1e6)} M/s decoded`,
      ],
    })),
    { cells: ['an empty turn of the event loop', duration(eventLoopTurnUs / 1000), ''] },
  ];
  return { kind: 'table', caption: 'Network, codec, event loop', columns: columns('what', '>figure', '>detail'), rows };
}

/** Selects the calibration that best matches the journal, which writes small batches to recycled segments. */
export function journalSync({ sync }: Calibration): Calibration['sync'][number] | undefined {
  const recycled = sync.filter(({ segment }) => segment === 'recycled');
  return recycled.toSorted((a, b) => a.bytes - b.bytes)[0] ?? sync[0];
}

function fractionTable(result: BenchResult, calibration: Calibration): Block {
  const sync = journalSync(calibration);
  const rows = result.cells.map((cell) => ({
    cells: [
      [systemNames(result)(cell.system), ...marksOf(cell.system)].join(', '),
      [cell.workload.name, `${cell.loop.kind} loop`, ...pointOf(result, cell)].join(', '),
      syncShare(cell, sync?.syncsPerSecond),
      loopbackShare(cell, calibration),
      cell.system.durability === 'synced' ? latencyUnits(cell, sync?.p50Ms, calibration) : '–',
    ],
    unranked: isFlawed(cell.verdict.reasons),
  }));
  return {
    kind: 'table',
    caption: 'Results as fractions of the calibration',
    columns: columns('system', 'load', '>a member’s syncs ÷ sync rate', '>bytes ÷ loopback rate', '>p50 ÷ (sync + round trip)'),
    rows,
  };
}

function syncShare({ cost, system, operationsPerSecond }: Cell, syncsPerSecond: number | undefined): string {
  if (cost?.syncs === undefined || syncsPerSecond === undefined || system.durability !== 'synced') return '–';
  return percentage((operationsPerSecond.median * cost.syncs) / system.members / syncsPerSecond);
}

function loopbackShare({ cost, system, operationsPerSecond }: Cell, { loopback }: Calibration): string {
  const own = loopback.find(({ transport }) => transport === system.transport) ?? loopback[0];
  if (cost?.bytes === undefined || own === undefined) return '–';
  return percentage((operationsPerSecond.median * cost.bytes) / own.bytesPerSecond);
}

function latencyUnits({ latency, system }: Cell, syncMs: number | undefined, { loopback }: Calibration): string {
  const own = loopback.find(({ transport }) => transport === system.transport) ?? loopback[0];
  if (syncMs === undefined || own === undefined) return '–';
  return ratioText(latency.p50Ms / (syncMs + own.roundTripP50Ms));
}
