import { placeOf } from '../document.ts';
import type { FigureSource } from '../document.ts';
import type { BenchResult } from '../result/bench-result.ts';
import type { Cell } from '../result/cell.ts';
import type { Group } from '../result/group.ts';
import { protocolName, protocolSlot, systemNames, systemSlots } from '../systems.ts';

/** The closed-loop cells of one group, which the summary shows as one set of bars. */
export interface Contest {
  readonly group: Group;
  readonly source: FigureSource;
  readonly cells: readonly Cell[];
  /** The name of the operation in singular and plural, such as `put` and `puts`. */
  readonly operation: string;
  readonly operations: string;
  readonly nameOf: (cell: Cell) => string;
  readonly slotOf: (cell: Cell) => number;
}

/**
 * Selects the contests with the first kind of durability, and of built-in systems those with the first transport. The others appear
 * only in the detailed tables.
 */
export function contestsOf(result: BenchResult): readonly Contest[] {
  const fast = result.cells.filter(isFast);
  const first = fast.find(({ system }) => system.product === 'quorate');
  if (first === undefined) return [];
  const { transport, durability } = first.system;
  const isShown = ({ system }: Cell): boolean =>
    system.name !== undefined || system.transport === transport || system.product !== 'quorate';
  return result.groups.flatMap((group) => {
    const cells = fast.filter((cell) => group.cells.includes(cell.id) && isShown(cell));
    const [one] = cells;
    if (one === undefined || group.durability !== durability) return [];
    return [{ group, cells, source: placeOf(result), ...operationNames(one.workload), ...styles(result, cells) }];
  });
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
  if (protocols.size === cells.length && cells.every(({ system }) => system.name === undefined))
    return {
      nameOf: ({ system }) => protocolName(system.protocol),
      slotOf: ({ system }) => protocolSlot(system.protocol),
    };
  const [name, slot] = [systemNames(result), systemSlots(result)];
  return { nameOf: ({ system }) => name(system), slotOf: ({ system }) => slot(system) };
}
