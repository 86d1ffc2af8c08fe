import type { BenchResult } from '../result/bench-result.ts';
import type { Cell, CommitCost } from '../result/cell.ts';
import type { Block, Section } from '../document.ts';
import { columns } from '../document.ts';
import { byteSize, duration, figure } from '../format.ts';
import { cellNamed, isFlawed, systemNames } from '../systems.ts';
import { intervalChart } from './bounds.ts';
import { styleOf } from './throughput.ts';

/** Section on the CPU time and messages that one operation costs the members. */
export function costSection(result: BenchResult): Section | undefined {
  const blocks = result.groups.flatMap((group): Block[] => {
    const cells = group.cells.flatMap((id) => cellNamed(result, id) ?? []).filter(({ cost }) => cost !== undefined);
    const samples = cells.map((cell) => ({ ...styleOf(result, cell), values: cell.repeats.flatMap(cpuMs) }));
    const charts = intervalChart({ title: `CPU per operation: ${group.text}`, unit: 'milliseconds', format: duration }, samples);
    return cells.length === 0 ? [] : [costTable(result, cells, group.text), { kind: 'figures', charts }];
  });
  return blocks.length === 0 ? undefined : { id: 'cost', heading: 'Cost per operation', brief: false, blocks };
}

const cpuMs = ({ cost }: Cell['repeats'][number]): number[] => (cost?.memberCpuSeconds ? [1000 * cost.memberCpuSeconds] : []);
const cpuOf = ({ cpuSeconds }: CommitCost, role: string): number =>
  cpuSeconds.filter((process) => process.role === role).reduce((sum, { seconds }) => sum + seconds, 0);

function costTable(result: BenchResult, cells: readonly Cell[], caption: string): Block {
  const rows = cells.map(({ system, cost, verdict }) => ({
    cells: [
      systemNames(result)(system),
      figure(cost?.messages ?? Number.NaN),
      Object.entries(cost?.messagesByKind ?? {})
        .map(([kind, count]) => `${kind} ${figure(count)}`)
        .join(', '),
      byteSize(cost?.bytes ?? Number.NaN),
      figure(cost?.syncs ?? Number.NaN),
      duration((cost?.memberCpuSeconds ?? Number.NaN) * 1000),
      ...['leader', 'load'].map((role) => (cost === undefined ? '–' : duration(cpuOf(cost, role) * 1000))),
    ],
    unranked: isFlawed(verdict.reasons),
  }));
  const cpu = ['>CPU of members', '>of the leader', '>of the load'];
  const names = columns('system', '>messages', 'by kind', '>bytes', '>syncs of all members', ...cpu);
  return { kind: 'table', caption: `Per operation: ${caption}`, columns: names, rows };
}
