import type { Index } from '@quorate/interface';

/** More numbers than a cluster issues in a millisecond. At this rate they stay below the ceiling until the year 2250. */
const numbersPerMs = 1000;
/** Keeps a wrong clock from exhausting the safe integers. */
const ceiling = 2 ** 53 - 2 ** 47;
const offsetBytes = 8;

/** The body of a `beginTenure` command that no leader proposed: it ends the last tenure of a lost cluster. */
export const recoveryMarker: Uint8Array = Uint8Array.of(1);

/**
 * Returns the value at which a counter continues after a recovery, in place of `next`. The numbers that the lost cluster issued are
 * unknown, and a fixed margin would repeat them if one backup is restored twice, so the counter jumps to the clock in microseconds.
 * `margin` applies only if the clock is behind the counter. `wallMs` must come from the log, so that all members agree.
 */
export function counterAfterRecovery(next: number, wallMs: number, margin = 1e9): number {
  const clock = Math.min(Math.floor(wallMs) * numbersPerMs, ceiling);
  return clock > next ? clock : next + margin;
}

/** The replicated state from which a tenure gets its fencing token. */
export interface TokenState {
  /** Added to the ordinal of a tenure's `beginTenure` command. It is 0 in a cluster that was never recovered. */
  readonly offset: number;
  /** The first tenure that begins at or after this index raises the offset. It is 0 if no jump is due. */
  readonly jumpFrom: Index;
}

export const initialTokens: TokenState = { offset: 0, jumpFrom: 0 };

/** Returns the body of a leader's `beginTenure` command. It repeats the offset for members that lost it under an older release. */
export function tenureBody({ offset }: TokenState): Uint8Array {
  const body = new Uint8Array(offset === 0 ? 0 : offsetBytes);
  if (offset !== 0) new DataView(body.buffer).setFloat64(0, offset, true);
  return body;
}

/** Returns the state after a `beginTenure` command with this body. */
export function tokensAfter(
  tokens: TokenState,
  body: Uint8Array,
  { index, ordinal, wallMs }: { readonly index: Index; readonly ordinal: number; readonly wallMs: number },
): TokenState {
  if (body.length === recoveryMarker.length) return { ...tokens, jumpFrom: index + 1 };
  // A revived group first replays tenures of the group that it replaces.
  if (index < tokens.jumpFrom) return tokens;
  const leaderOffset = body.length === offsetBytes ? new DataView(body.buffer, body.byteOffset).getFloat64(0, true) : 0;
  if (tokens.jumpFrom === 0 || leaderOffset > tokens.offset)
    return { offset: Math.max(tokens.offset, leaderOffset), jumpFrom: 0 };
  return { offset: counterAfterRecovery(ordinal + tokens.offset, wallMs) - ordinal, jumpFrom: 0 };
}
