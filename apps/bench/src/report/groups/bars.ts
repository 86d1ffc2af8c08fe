import type { BarGroup } from '../document.ts';
import { protocolName, protocolSlot } from '../systems.ts';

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
