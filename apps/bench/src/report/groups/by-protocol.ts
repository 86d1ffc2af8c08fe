import type { Block } from '../document.ts';
import { protocolName } from '../systems.ts';
import { columns } from '../document.ts';
import { duration, whole } from '../format.ts';
import type { Outage } from '../result/many-groups.ts';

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
