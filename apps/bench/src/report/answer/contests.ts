import { placeOf } from '../document.ts';
import type { FigureSource } from '../document.ts';
import { byteSize, counted, rate } from '../format.ts';
import type { BenchResult } from '../result/bench-result.ts';
import type { Cell } from '../result/cell.ts';
import type { Group } from '../result/group.ts';
import { marksOf, partsOf, protocolName, protocolSlot, systemNames, systemSlots } from '../systems.ts';

/** The cells of one group, which the summary shows as one set of bars. */
export interface Contest {
  readonly group: Group;
  readonly source: FigureSource;
  readonly cells: readonly Cell[];
  /** The name of the operation in singular and plural, such as `put` and `puts`. */
  readonly operation: string;
  readonly operations: string;
  /** What sets the contest apart from the others, in parentheses after a space. Empty if nothing does. */
  readonly setting: string;
  readonly nameOf: (cell: Cell) => string;
  readonly slotOf: (cell: Cell) => number;
}

/** Returns a contest for each group, by default only for those that measure throughput. */
export function contestsOf(result: BenchResult, isWanted: (cell: Cell) => boolean = isFast): readonly Contest[] {
  return result.groups.flatMap((group) => {
    const cells = result.cells.filter((cell) => group.cells.includes(cell.id) && isWanted(cell));
    const one = cells.find(({ system }) => system.product === 'quorate');
    if (one === undefined) return [];
    const setting = settingOf(result, cells, one);
    return [{ group, cells, setting, source: placeOf(result), ...operationNames(one.workload), ...styles(result, cells) }];
  });
}

/** What a run can vary between its contests. The systems of a config are told apart by their names. */
const axes: readonly ((cell: Cell) => string | false)[] = [
  ({ system }) => system.name === undefined && system.transport,
  ({ system }) => system.name === undefined && `${partsOf(system).storage} storage`,
  ({ system }) => counted(system.members, 'member'),
  ({ system, workload }) => system.service === undefined && workload.valueBytes > 0 && byteSize(workload.valueBytes),
];

function settingOf(result: BenchResult, cells: readonly Cell[], one: Cell): string {
  const count = (some: readonly Cell[], axis: (typeof axes)[number]): number =>
    new Set(
      some
        .filter(({ system }) => system.product === 'quorate')
        .map(axis)
        .filter(Boolean),
    ).size;
  const words = [
    ...axes.filter((axis) => count(result.cells, axis) > 1 && count(cells, axis) === 1).map((axis) => axis(one)),
    ...marksOf(one.system),
    ...(one.loop.kind === 'open' ? [`open loop at ${rate(one.loop.ratePerSecond)}`] : []),
  ];
  return words.length === 0 ? '' : ` (${words.join(', ')})`;
}

function isFast({ loop, handOver }: Cell): boolean {
  return loop.kind === 'closed' && handOver === undefined;
}

function operationNames({ name, own }: Cell['workload']): Pick<Contest, 'operation' | 'operations'> {
  const operation = own === true || name.startsWith('ycsb') ? `${name} operation` : name === 'mixed' ? 'operation' : name;
  return { operation, operations: `${operation}s` };
}

/** Chooses names and colors. If the systems differ only in their protocol, they take the protocol's name and color. */
function styles(result: BenchResult, cells: readonly Cell[]): Pick<Contest, 'nameOf' | 'slotOf'> {
  const protocols = new Set(cells.map(({ system }) => system.protocol));
  if (
    protocols.size === cells.length &&
    cells.every(({ system }) => system.name === undefined) &&
    new Set(cells.map(({ system }) => system.transport)).size === 1
  )
    return {
      nameOf: ({ system }) => protocolName(system.protocol),
      slotOf: ({ system }) => protocolSlot(system.protocol),
    };
  const [name, slot] = [systemNames(result), systemSlots(result)];
  return { nameOf: ({ system }) => name(system), slotOf: ({ system }) => slot(system) };
}
