/** Every kind of fault that a plan can contain. The names appear in plan files and reports. */
export const faultKinds = [
  'kill',
  'kill-all',
  'power-loss',
  'power-loss-all',
  'crash-at-boundary',
  'crash-loop',
  'stop',
  'pause',
  'stall',
  'wipe',
  'clock-jump',
  'clock-rate',
  'wall-jump',
  'wall-strobe',
  'isolate',
  'split',
  'one-way',
  'bridge',
  'ring',
  'flap',
  'break-links',
  'delay',
  'loss',
  'duplicate',
  'reorder',
  'replay',
  'corrupt',
  'bandwidth',
  'disk-slow',
  'disk-stuck',
  'disk-full',
  'sync-error',
  'read-error',
  'short-write',
  'no-descriptors',
  'bit-rot',
  'transfer',
  'client-cut',
  'client-pause',
  'overload',
  'older-copy',
  'large-reads',
  'reconfigure',
  'late-member',
  'cut-off-leader',
  'dead-voter',
] as const;

/** One of {@link faultKinds}. */
export type FaultKind = (typeof faultKinds)[number];

/**
 * One fault of a plan. It begins at `atMs` and lasts `forMs`. `member` is the target; 0 means the leader at that time or, if
 * there is none, the first running member.
 */
export interface Action {
  readonly atMs: number;
  readonly kind: FaultKind;
  readonly member: number;
  /** A second member, for faults that need two. */
  readonly peer: number;
  readonly forMs: number;
  /** A probability, a rate, or a number of bytes or calls, depending on the kind. */
  readonly amount: number;
  /**
   * Turns a `stall`, `delay` or `disk-slow` into a slow member: each of its repeated pauses, each frame that it sends or each of its
   * syncs takes `amount` ms. With `role`, the fault moves on to whoever leads. Default: the ordinary fault of that kind.
   */
  readonly slows?: 'member' | 'role';
}

/** Faults that happen only on `datagram` links. */
export const datagramKinds: ReadonlySet<FaultKind> = new Set(['duplicate', 'reorder', 'replay']);

/** Faults that damage a disk permanently. They target only the members in `Plan.atlas`. */
export const diskDamagingKinds: ReadonlySet<FaultKind> = new Set(['wipe', 'bit-rot']);
