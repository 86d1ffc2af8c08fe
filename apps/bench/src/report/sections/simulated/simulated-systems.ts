import { median } from '../../../measure/statistics/median.ts';
import type { Block, Section } from '../../document.ts';
import { columns, prose } from '../../document.ts';
import { byteSize, counted, exactMs, interval, plain } from '../../format.ts';
import type { SimulatedSystems } from '../../result/simulated-systems.ts';

/** Builds the section with a config's systems in virtual time, which also says what was left out there. */
export function simulatedSystemsSection({ rows, leftOut, members, delayMs }: SimulatedSystems, hasHeatMap: boolean): Section {
  const method = prose(
    `${counted(members, 'member')} in a simulator where a message takes ${exactMs(delayMs)}, and code and disks take no time; the figures are the same on every machine. The leader serves one operation at a time.${hasHeatMap ? '' : ' The pauses are medians and ranges, from the runs of quorate-bench faults.'}`,
  );
  const table: Block = {
    kind: 'table',
    caption: hasHeatMap ? 'Per operation' : 'Per operation, and after the leader fails',
    columns: columns('system', 'workload', '>latency', '>messages', '>bytes', '>syncs', '>pause if killed', '>pause if silent'),
    keys: 2,
    rows: rows.map((row) => ({
      cells: [
        row.system,
        row.workload,
        exactMs(row.latencyMs),
        plain(row.messages),
        byteSize(row.bytes),
        plain(row.syncs),
        ...(hasHeatMap ? [] : [row.killedPausesMs, row.silentPausesMs].map(pause)),
      ],
    })),
  };
  const items = leftOut.flatMap(({ what, why, fault }) =>
    fault === undefined ? [{ text: `Left out: the ${what}.`, confidence: why }] : [],
  );
  const blocks: Block[] = [
    ...(rows.length === 0 ? [] : [method, table]),
    ...(items.length === 0 ? [] : [{ kind: 'statements', items } as const]),
  ];
  return {
    id: 'virtual-time',
    heading: 'In virtual time',
    brief: true,
    blocks: blocks.length === 0 ? [prose('Nothing was measured.')] : blocks,
  };
}

function pause(pausesMs: readonly number[]): string {
  if (pausesMs.length === 0) return '';
  const [least, most] = [plain(Math.min(...pausesMs), 0), plain(Math.max(...pausesMs), 0)];
  return `${exactMs(median(pausesMs), 0)}${least === most ? '' : `, ${interval(least, most)}`}`;
}
