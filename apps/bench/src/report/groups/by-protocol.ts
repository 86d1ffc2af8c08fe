import type { BarGroup, Block } from '../document.ts';
import { protocolName, protocolSlot } from '../systems.ts';
import { columns } from '../document.ts';
import { duration, whole } from '../format.ts';
import type { Outage } from '../result/many-groups.ts';

/** Builds a group with one bar for each protocol that has a value, or no group if none has. */
export function protocolBars<T extends { readonly protocol: string }>(
  head: Omit<BarGroup, 'bars'>,
  results: readonly T[],
  valueOf: (result: T) => number | undefined,
  format: (value: number) => string,
): readonly BarGroup[] {
  const bars = results.flatMap((result) => {
    const value = valueOf(result);
    if (value === undefined || !Number.isFinite(value)) return [];
    return [{ label: protocolName(result.protocol), slot: protocolSlot(result.protocol), value, text: format(value) }];
  });
  return bars.length === 0 ? [] : [{ ...head, bars }];
}

/** Builds a table whose rows begin with their protocol, or none if it would be empty. */
export function protocolTable<T extends { readonly protocol: string }>(
  caption: string,
  names: readonly string[],
  results: readonly T[],
  rowsOf: (result: T) => readonly (readonly string[])[],
): Block[] {
  const rows = results.flatMap((result) => rowsOf(result).map((cells) => ({ cells: [protocolName(result.protocol), ...cells] })));
  return rows.length === 0 ? [] : [{ kind: 'table', caption, columns: columns('protocol', ...names), rows }];
}

/** Builds the table of how long the loss of a node stopped writes. */
export function outageTable(caption: string, results: readonly { readonly protocol: string; readonly kill?: Outage }[]): Block[] {
  return protocolTable(caption, ['>leaders lost', '>half write again', '>all write again'], results, ({ kill }) =>
    kill === undefined ? [] : [[whole(kill.led), duration(kill.medianMs), duration(kill.lastMs)]],
  );
}
