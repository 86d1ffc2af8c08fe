/** The faults of the network, as probabilities per message, and as milliseconds. A fault schedule changes them during a run. */
export interface NetworkFaults {
  /** The shortest delay of a frame. */
  delayMs: number;
  /** The mean of an additional random delay, which is exponentially distributed. */
  jitterMs: number;
  /**
   * The probability that a frame is lost. A loss closes a `fifo` link at both ends, and a numbered `datagram` link when the next
   * frame arrives. A plain `datagram` link stays up.
   */
  loss: number;
  /**
   * The probability that TCP loses a frame and sends it again, which may be lost too. The frame and all behind it arrive late by the
   * retransmission timeout: 200 ms plus a round trip, doubled for each further loss. Default: 0.
   */
  retransmit?: number;
  /** The probability that a frame is delivered twice. Applies only to `datagram` links. */
  duplicate: number;
  /** The probability that a frame takes up to ten times as long; `datagram` only. */
  reorder: number;
  /** The probability that a byte of the encoded frame is changed, which the link's checksum detects. */
  corrupt: number;
  /**
   * The probability that a frame is accompanied by an old frame between the same machines, possibly from before a restart.
   * Applies only to `datagram` links.
   */
  replay: number;
  /** The bytes per millisecond that each link carries in each direction. */
  bandwidth: number;
}

/** A limit on the bandwidth of some links. If several apply to a link, the lowest counts. */
export interface BandwidthLimit {
  readonly bytesPerMs: number;
  /** The sending machine. Default: each one. */
  readonly from?: number | undefined;
  /** The receiving machine. Default: each one. It is ignored if the limit is `shared`. */
  readonly to?: number | undefined;
  /** If true, all links of a sender share the bandwidth, as behind one uplink. Default: each link has it for itself. */
  readonly shared?: boolean | undefined;
}

/** The bandwidth of a link without a limit. JSON cannot represent Infinity, and plans are saved as JSON. */
export const unlimited: number = Number.MAX_SAFE_INTEGER;

/** A network without faults and with a delay of half a millisecond. */
export function calmNetwork(): NetworkFaults {
  return {
    delayMs: 0.5,
    jitterMs: 0,
    loss: 0,
    duplicate: 0,
    reorder: 0,
    corrupt: 0,
    replay: 0,
    bandwidth: unlimited,
  };
}

/** The number of times that each fault took effect. */
export interface NetworkCounters {
  frames: number;
  bytes: number;
  lost: number;
  duplicated: number;
  reordered: number;
  corrupted: number;
  replayed: number;
  /** Frames that a partition delayed or dropped. */
  blocked: number;
  linksUp: number;
  linksLost: number;
  /** Links with sequence-numbered frames that closed because a frame was missing. */
  gaps: number;
  overflows: number;
  collisions: number;
  refusals: number;
}

/** Creates counters that are all zero. */
export function newNetworkCounters(): NetworkCounters {
  return {
    frames: 0,
    bytes: 0,
    lost: 0,
    duplicated: 0,
    reordered: 0,
    corrupted: 0,
    replayed: 0,
    blocked: 0,
    linksUp: 0,
    linksLost: 0,
    gaps: 0,
    overflows: 0,
    collisions: 0,
    refusals: 0,
  };
}
