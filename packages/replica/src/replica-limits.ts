import type { CoreLimits } from '@quorate/interface';

/** All limits of a member. Each field says what happens at the limit. */
export interface ReplicaLimits {
  /** Bytes of unanswered commands of this member's callers; above it `submit` fails with `E_OVERLOADED`. Default 64 MiB. */
  readonly inFlightBytes: number;
  /**
   * Number of unanswered commands of this member's callers, a power of two; above it `submit` fails with `E_OVERLOADED`. Default 65 536.
   */
  readonly inFlightCommands: number;
  /**
   * How long commands may wait for their turn under load, in milliseconds. Once waits are long, commands that could not be done within this
   * time are refused with `E_OVERLOADED`, unless less than 128 KiB are in flight, or fewer than 1 024 commands of up to 2 KiB on average.
   * Default 500. Choose more than a commit takes between distant members, and less than clients are willing to wait.
   */
  readonly waitMs: number;
  /** The largest command; above it `submit` fails with `E_TOO_LARGE`. Default 2 MiB. */
  readonly commandBytes: number;
  /** Payload in one frame of forwarded commands; a larger command travels alone. Default 1 MiB. */
  readonly forwardBytes: number;
  /** Entries committed and not yet applied; above it new commands are refused with `E_OVERLOADED`. Default 65 536. */
  readonly unappliedEntries: number;
  /** Linearizable reads without an answer; above it `query` fails with `E_OVERLOADED`. Default 65 536. */
  readonly pendingReads: number;
  /** Reads that take more than a turn and are not complete; above it such reads fail with `E_OVERLOADED`. Default 1 024. */
  readonly longReads: number;
  /** Bytes per link that wait for the disk before they may leave; above it the link ends. Default 64 MiB. */
  readonly gatedBytes: number;
  /** Bytes of frames held while a peer's disk id is made durable; above it the link ends. Default 12 MiB. */
  readonly heldBytes: number;
  /** Links of native clients; above it new ones are refused. Default 1 024. */
  readonly clientLinks: number;
  /**
   * Bytes of unanswered commands and reads of one client link; above it they fail with `E_OVERLOADED`. An answer of more fails with `E_TOO_LARGE`.
   * Default 16 MiB.
   */
  readonly clientBytes: number;
  /** Bytes of answers that clients have not read, of all links together; above it the link with the most of them ends. Default 64 MiB. */
  readonly clientQueueBytes: number;
  /** The longest time for which apply, snapshots and restores work before messages are handled again. Default 2 ms. */
  readonly sliceMs: number;
  /** Bytes of a snapshot in one frame. Default 1 MiB. */
  readonly snapshotChunkBytes: number;
  /** Requests for snapshot bytes that are being answered; above it a peer's request is dropped, and the peer asks again. Default 8. */
  readonly snapshotReads: number;
  /** The smallest growth of the journal before the next snapshot. Default 0. */
  readonly snapshotGrowthBytes: number;
  /** How long an unanswered request for snapshot bytes waits before another member is asked. Default 5 000 ms. */
  readonly snapshotPatienceMs: number;
  /**
   * Bytes of snapshots and old entries that all learners together get in a second while commands are committed, on top of four times what
   * those commands write; above it learners wait. Voters never do. Default 16 MiB.
   */
  readonly learnerBytesPerSecond?: number;
  /** The delay before a refused command or a failed read is tried again, unless the leader changes. Default 20 ms. */
  readonly retryMs: number;
  /** The default timeout of `execute` and `read`. Default 5 000 ms. */
  readonly requestTimeoutMs: number;
  /** The core's own bounds. */
  readonly core: CoreLimits;
}

/** The capacity that a transport between members needs. */
export interface LinkBounds {
  /** The largest frame. */
  readonly maxFrameBytes: number;
  /** The largest queue of a link, in bytes. */
  readonly queueBytes: number;
}

/** Limits that a caller gave. They are checked together with the other options. */
type GivenLimits = (Partial<Omit<ReplicaLimits, 'core'>> & { readonly core?: Partial<CoreLimits> }) | null | undefined;

const mib = 1024 * 1024;
/** The usual amount of data in one frame, where no single command is larger. */
const pieceBytes = mib;
/** The default for limits that count commands. */
const commands = 65_536;
export const defaultLearnerBytesPerSecond: number = 16 * mib;

/**
 * Fills in limits that fit the given ones. All queues along the path of a command follow from the largest command and from the window,
 * which is the amount that may be on the way to one member: changing one of them changes the others too.
 */
export function fittingLimits(given?: GivenLimits): ReplicaLimits {
  const commandBytes = larger(2 * mib, given?.commandBytes);
  // A smaller window would save no memory elsewhere, and members would refuse commands that they can handle.
  const windowBytes = larger(Math.max(8 * pieceBytes, commandBytes), given?.core?.windowBytes);
  // The leader accepts as much as one member may have in flight, which fills the windows of all members.
  const inFlightBytes = 8 * windowBytes;
  return {
    inFlightBytes,
    inFlightCommands: commands,
    waitMs: 500,
    commandBytes,
    forwardBytes: pieceBytes,
    // Otherwise the leader would refuse a burst that a member accepted.
    unappliedEntries: larger(commands, given?.inFlightCommands),
    pendingReads: commands,
    longReads: 1024,
    gatedBytes: inFlightBytes,
    // The amount that a peer sends before it gets an answer.
    heldBytes: windowBytes + frameOf(commandBytes),
    clientLinks: 1024,
    clientBytes: 2 * windowBytes,
    clientQueueBytes: inFlightBytes,
    sliceMs: 2,
    snapshotChunkBytes: pieceBytes,
    snapshotReads: 8,
    snapshotGrowthBytes: 0,
    snapshotPatienceMs: 5000,
    learnerBytesPerSecond: defaultLearnerBytesPerSecond,
    retryMs: 20,
    requestTimeoutMs: 5000,
    core: {
      uncommittedBytes: inFlightBytes,
      windowBytes,
      windowMessages: 512,
      memoryBytes: 2 * windowBytes,
      // A caller who sets `memoryBytes` gets that much.
      appliedBytes: larger(2 * mib, given?.core?.memoryBytes),
      messageBytes: pieceBytes,
      tailBytes: 2 * windowBytes,
    },
  };
}

/** The defaults: see each field of {@link ReplicaLimits}. */
export const defaultReplicaLimits: ReplicaLimits = fittingLimits();

/**
 * The capacity that links between members with these limits need: a window of forwarded commands and one of the leader's own, each with a
 * frame that was begun before the window was full, and pieces of snapshots.
 */
export function linkBounds(given?: GivenLimits): LinkBounds {
  const fitting = fittingLimits(given);
  const { commandBytes, core, snapshotReads } = fitting;
  const snapshotChunkBytes = larger(fitting.snapshotChunkBytes, given?.snapshotChunkBytes);
  const pieces = [given?.forwardBytes, given?.core?.messageBytes, snapshotChunkBytes];
  const maxFrameBytes = frameOf(pieces.reduce<number>(larger, commandBytes));
  const snapshots = larger(snapshotReads, given?.snapshotReads) * snapshotChunkBytes;
  return { maxFrameBytes, queueBytes: 2 * (core.windowBytes + maxFrameBytes) + snapshots };
}

/** The capacity that links to native clients need: the largest answer in one frame, while the client still reads the one before. */
export function clientLinkBounds(given?: GivenLimits): LinkBounds {
  const { maxFrameBytes, queueBytes } = linkBounds(given);
  const answerBytes = larger(fittingLimits(given).clientBytes, given?.clientBytes) + pieceBytes;
  return { maxFrameBytes: larger(maxFrameBytes, answerBytes), queueBytes: larger(queueBytes, 2 * answerBytes) };
}

/** The largest frame for this payload: the overhead of many small commands is as large as the commands. */
function frameOf(payloadBytes: number): number {
  return 2 * payloadBytes;
}

/** The larger of two limits. An invalid value is ignored here and reported where options are checked. */
function larger(one: number, other: number | undefined): number {
  return typeof other === 'number' && other > one ? other : one;
}
