import { median } from '../../measure/statistics/median.ts';
import { minRounds, typicalRatio } from '../../measure/statistics/paired-ratio.ts';
import { columns, prose } from '../document.ts';
import type { Block, Row, Section } from '../document.ts';
import { counted, duration, figure, percentage, rate, whole } from '../format.ts';
import type { Footprint, GroupsOnProcesses, ManyGroups, Usage } from '../result/many-groups.ts';
import { protocolName, protocolSlot } from '../systems.ts';
import { outageTable } from './by-protocol.ts';
import { boundsColumn, intervalChart } from '../sections/bounds.ts';

/** A quantity that is compared between nodes and plain members. */
export interface Quantity {
  readonly name: string;
  readonly of: (usage: Usage) => number;
  readonly format: (value: number) => string;
}

type Rounds = 'idle' | 'single' | 'busy';

const coreShare: Quantity = {
  name: 'share of a core, per process',
  of: (usage) => usage.cpuSeconds / usage.seconds / 3,
  format: percentage,
};
export const cpuPerWrite: Quantity = {
  name: 'CPU per write',
  of: (usage) => (1000 * usage.cpuSeconds) / usage.writes,
  format: duration,
};
const underLoad: readonly Quantity[] = [
  cpuPerWrite,
  { name: 'syncs per write', of: (usage) => usage.syncs / usage.writes, format: figure },
  { name: 'writes', of: (usage) => usage.writes / usage.seconds, format: rate },
];

/** Builds the section on real processes. */
export function processSection({ plan, processes }: ManyGroups): Section {
  const [all, busy] = [counted(plan.groups, 'group'), counted(plan.busyGroups, 'busy group')];
  const members = counted(plan.busyGroups, 'plain member');
  const cpuChart = (title: string, rounds: Rounds) =>
    intervalChart(
      { title, unit: 'milliseconds', format: duration },
      processes.map(({ protocol, [rounds]: pairs }) => ({
        label: protocolName(protocol),
        slot: protocolSlot(protocol),
        unranked: false,
        values: pairs.map(({ nodes }) => cpuPerWrite.of(nodes)),
      })),
    );
  const charts = [...cpuChart('CPU per write into one group', 'single'), ...cpuChart(`CPU per write into ${busy}`, 'busy')];
  const note = 'The protocols run one after the other, so small differences between them mean nothing.';
  const tables = [
    comparison(`Idle: ${all} against one plain member`, processes, 'idle', [coreShare]),
    footprints({ plan, processes }),
    comparison(`${busy} against ${members}`, processes, 'busy', underLoad),
    comparison('One group on a node against a plain member', processes, 'single', underLoad),
  ];
  const blocks: Block[] = [
    ...(charts.length === 0 ? [] : [{ kind: 'figures', charts, note } as const]),
    ...tables.filter(({ rows }) => rows.length > 0),
    ...outageTable('SIGKILL of a node', processes),
    prose(
      `Figures are medians of the rounds, and a ratio is the typical one of a round. CPU and syncs per write are those of all three processes. With fewer than ${minRounds} rounds, parentheses show the range from the lowest to the highest ratio.`,
    ),
  ];
  return { id: 'processes', heading: 'Real processes', brief: true, blocks };
}

type Table = Extract<Block, { kind: 'table' }>;

function comparison(
  caption: string,
  processes: readonly GroupsOnProcesses[],
  rounds: Rounds,
  quantities: readonly Quantity[],
): Table {
  const bounds = boundsColumn(processes.map((one) => one[rounds].length >= minRounds));
  const rows = quantities.flatMap(({ name, of, format }) =>
    processes.flatMap(({ protocol, [rounds]: pairs }): Row[] => {
      if (pairs.length === 0) return [];
      const ratio = typicalRatio(pairs.map(({ nodes, members }) => of(nodes) / of(members)));
      const ends = bounds.text(figure(ratio.low, 2), figure(ratio.high, 2), pairs.length >= minRounds);
      const figures = (['nodes', 'members'] as const).map((kind) => format(median(pairs.map((pair) => of(pair[kind])))));
      const range = pairs.length < minRounds ? { text: ends, flag: 'unranked' as const } : ends;
      const hasLosses = pairs.some(({ nodes, members }) => nodes.failed + members.failed > 0);
      return [
        { cells: [name, protocolName(protocol), ...figures, figure(ratio.median), range, hasLosses ? 'writes failed' : ''] },
      ];
    }),
  );
  const names = columns('figure', 'protocol', '>nodes', '>plain', '>ratio', `>${bounds.name}`, 'warning');
  return { kind: 'table', caption, columns: names, rows, keys: 2 };
}

function footprints({ plan, processes }: Pick<ManyGroups, 'plan' | 'processes'>): Table {
  const row = (protocol: string, what: string, count: number, one?: Footprint, many?: Footprint): Row[] => {
    if (one === undefined || many === undefined) return [];
    const files = [one, many].map(({ openFiles }) => (openFiles === undefined ? '' : whole(openFiles)));
    const each = `${figure((many.bytes - one.bytes) / (count - 1) / 1024)}\u00A0KiB`;
    return [{ cells: [counted(count, what), protocolName(protocol), each, ...files] }];
  };
  const rows = [
    ...processes.flatMap(({ protocol, footprints: held }) => row(protocol, 'group', plan.groups, held.oneGroup, held.manyGroups)),
    ...processes.flatMap(({ protocol, footprints: held }) =>
      row(protocol, 'plain member', plan.busyGroups, held.oneMember, held.manyMembers),
    ),
  ];
  const names = columns('a process with', 'protocol', '>heap and buffers of each', '>open files with one', '>with all');
  return { kind: 'table', caption: 'Idle: memory and open files', columns: names, rows, keys: 2 };
}
