import type { ShapeChange } from '../mutations/patches/patch-format.ts';
import type { Write } from '../mutations/patches/writes.ts';
import type { StateShape } from './state-shape.ts';

/** A command that runs no mutation. Its patch has only the prelude. No JSON begins like this. */
export const preludeCommand: Uint8Array = Uint8Array.of(0, 0x46);

/** What the first patch of a chain does before its mutation: it stores a blank state, or the defaults of new fields. */
export interface Prelude {
  readonly shape: ShapeChange;
  readonly writes: readonly Write[];
  /** True if a patch that is too large may do without it. */
  readonly isOptional: boolean;
}

export function preludeFor(state: object, shape: StateShape): Prelude | undefined {
  const added = shape.additions(state);
  if (added === undefined) return undefined;
  const { known, defaults, isNeeded } = added;
  if (!shape.isBlank) return { shape: known, writes: defaults, isOptional: !isNeeded };
  const writes: Write[] = Array.isArray(state)
    ? [['a', [], [[state]]]]
    : [['a', [], []], ...Object.entries(state).map(([key, value]): Write => ['s', [key], value])];
  return { shape: { ...known, isFirst: true }, writes, isOptional: !isNeeded };
}

export function isPreludeCommand(bytes: Uint8Array): boolean {
  return bytes.length === 2 && bytes[0] === preludeCommand[0] && bytes[1] === preludeCommand[1];
}
