import type { GivenOptions, CoreLimits } from '@quorate/interface';
import { scaledWaitMs } from '@quorate/runtime/internal';

/**
 * The resource limits of a member. The defaults of most byte limits are derived from `commandBytes` and `core.windowBytes`, and
 * grow with them.
 */
export interface ReplicaLimits {
  /**
   * The maximum total size of this member's unanswered commands. Beyond it, `submit` fails with `E_OVERLOADED`. Default: 64 MiB.
   */
  readonly inFlightBytes: number;
  /**
   * The maximum number of this member's unanswered commands, which must be a power of two. Beyond it, `submit` fails with
   * `E_OVERLOADED`. Default: 65 536.
   */
  readonly inFlightCommands: number;
  /**
   * The target queueing delay for load shedding, in milliseconds. Under overload, commands that could not complete within this
   * time fail with `E_OVERLOADED`. Nothing is shed while less than 128 KiB is in flight, or fewer than 1 024 commands that
   * average at most 2 KiB. Choose more than the commit latency and less than the clients' timeout. Default: 500.
   */
  readonly waitMs: number;
  /**
   * The maximum size of a command of this member's callers. For a larger one, `submit` fails with `E_TOO_LARGE`. Whatever its own
   * limit, a member replicates every command of up to 64 MiB that another member or an earlier run has admitted. Default: 2 MiB.
   */
  readonly commandBytes: number;
  /** The maximum payload of one frame of forwarded commands. A larger command is sent in a frame of its own. Default: 1 MiB. */
  readonly forwardBytes: number;
  /**
   * The maximum number of entries that are committed but not applied. Beyond it, new commands fail with `E_OVERLOADED`. Default:
   * 65 536.
   */
  readonly unappliedEntries: number;
  /** The maximum number of reads that wait to be served. Beyond it, `query` fails with `E_OVERLOADED`. Default: 65 536. */
  readonly pendingReads: number;
  /** The maximum number of streamed responses in progress. Beyond it, such reads fail with `E_OVERLOADED`. Default: 1 024. */
  readonly longReads: number;
  /** The maximum size of the messages on one link that wait for a disk sync. Beyond it, the link is closed. Default: 64 MiB. */
  readonly gatedBytes: number;
  /**
   * The maximum size of the frames that are buffered during a new link's handshake. Beyond it, the link is closed. Default: 12
   * MiB.
   */
  readonly heldBytes: number;
  /** The maximum number of connected native clients. Further ones are refused with `E_OVERLOADED`. Default: 1 024. */
  readonly clientLinks: number;
  /**
   * The maximum size of one native client's unanswered requests; further ones fail with `E_OVERLOADED`. It also limits a single
   * response, which otherwise fails with `E_TOO_LARGE`. Default: 16 MiB.
   */
  readonly clientBytes: number;
  /**
   * The maximum size of unread responses and slowly arriving requests over all native clients. Beyond it, the client with the
   * most is disconnected. Default: 64 MiB.
   */
  readonly clientQueueBytes: number;
  /**
   * The time slice for each kind of users' code, such as applying entries or serving reads, and for snapshots. After it, messages are
   * handled again. On a busy event loop, the slices of users' code grow to 50 ms together. Default: 2 ms.
   */
  readonly sliceMs: number;
  /** The maximum size of the snapshot data in one frame. Default: 1 MiB. */
  readonly snapshotChunkBytes: number;
  /**
   * The maximum number of peers' snapshot requests that are served at once. Further ones are dropped, and the peers retry.
   * Default: 8.
   */
  readonly snapshotReads: number;
  /** The minimum growth of the journal between two snapshots, in bytes. Default: 0. */
  readonly snapshotGrowthBytes: number;
  /** How long a snapshot chunk may make no progress before it is requested from another member. Default: 5 000 ms. */
  readonly snapshotPatienceMs: number;
  /**
   * The rate at which all learners together may receive snapshots and old entries while commands are being committed. Four times
   * the journal's write rate is added, so that learners always catch up. Voters are never throttled. Default: 16 MiB.
   */
  readonly learnerBytesPerSecond?: number;
  /** The delay before a refused command or a failed read is retried, unless the leader changes first. Default: 20 ms. */
  readonly retryMs: number;
  /** The default timeout of `execute` and `read`. Default: 5 000 ms. */
  readonly requestTimeoutMs: number;
  /** The limits of the consensus core. */
  readonly core: CoreLimits;
}

/** The frame and queue sizes that a transport must support for a given set of {@link ReplicaLimits}. */
export interface LinkBounds {
  /** The maximum size of a frame. */
  readonly maxFrameBytes: number;
  /** The maximum size of one link's send queue. */
  readonly queueBytes: number;
}

/** The limits as a caller passed them. They are validated later, together with the other options. */
export type GivenLimits =
  | GivenOptions<Partial<Omit<ReplicaLimits, 'core'>> & { readonly core?: Partial<CoreLimits> }>
  | null
  | undefined;

const mib = 1024 * 1024;
/** The default payload size of one frame, unless a single command is larger. */
const chunkBytes = mib;
/** Every member carries frames of this size, because the log may hold commands that were admitted under a higher limit. */
const peerFrameBytes = 65 * mib;
/** The default for limits that count commands. */
const commands = 65_536;
export const defaultLearnerBytesPerSecond: number = 16 * mib;

/**
 * Returns default limits that are consistent with the given ones. Every queue on a command's path is sized from the maximum
 * command and the flow-control window, so raising either of them raises the others.
 */
export function derivedLimits(given?: GivenLimits): ReplicaLimits {
  const commandBytes = larger(2 * mib, given?.commandBytes);
  // The derived limits never shrink with a smaller window. That would save no memory, and members would refuse commands that they
  // can handle.
  const windowBytes = larger(Math.max(8 * chunkBytes, commandBytes), given?.core?.windowBytes);
  // Eight windows let the commands of one member keep the windows of all followers full. The leader's `uncommittedBytes` is the
  // same, so that it accepts all of them.
  const inFlightBytes = 8 * windowBytes;
  return {
    inFlightBytes,
    inFlightCommands: commands,
    waitMs: 500,
    commandBytes,
    forwardBytes: chunkBytes,
    // This must be at least `inFlightCommands`, or the leader would refuse a burst that a follower has accepted.
    unappliedEntries: larger(commands, given?.inFlightCommands),
    pendingReads: commands,
    longReads: 1024,
    gatedBytes: inFlightBytes,
    // This is the most that a peer sends before it waits for an acknowledgement.
    heldBytes: windowBytes + frameOf(commandBytes),
    clientLinks: 1024,
    clientBytes: 2 * windowBytes,
    clientQueueBytes: inFlightBytes,
    sliceMs: 2,
    snapshotChunkBytes: chunkBytes,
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
      // A larger cache outlives minor garbage collections. An explicit `memoryBytes` also applies while all entries are applied.
      appliedBytes: larger(mib / 4, given?.core?.memoryBytes),
      messageBytes: chunkBytes,
      tailBytes: 2 * windowBytes,
    },
  };
}

/** The default limits, which are documented on the fields of {@link ReplicaLimits}. */
export const defaultReplicaLimits: ReplicaLimits = derivedLimits();

/**
 * Returns the sizes that the transport between members must support under these limits. A link's queue must hold a window of
 * forwarded commands and a window of entries, each plus one frame, and the snapshot chunks in flight. A frame has room for a
 * command of 64 MiB even if `commandBytes` is lower.
 */
export function linkBounds(given?: GivenLimits): LinkBounds {
  return boundsOf(given, peerFrameBytes);
}

function boundsOf(given: GivenLimits, minFrameBytes: number): LinkBounds {
  const fitting = derivedLimits(given);
  const { commandBytes, core, snapshotReads } = fitting;
  const snapshotChunkBytes = larger(fitting.snapshotChunkBytes, given?.snapshotChunkBytes);
  const chunks = [given?.forwardBytes, given?.core?.messageBytes, snapshotChunkBytes];
  const maxFrameBytes = Math.max(minFrameBytes, frameOf(chunks.reduce<number>(larger, commandBytes)));
  const snapshots = larger(snapshotReads, given?.snapshotReads) * snapshotChunkBytes;
  return { maxFrameBytes, queueBytes: 2 * (core.windowBytes + maxFrameBytes) + snapshots };
}

/**
 * Returns the sizes that the transport for native clients must support under these limits. A link's queue must hold the largest
 * response while the client is still reading the previous one.
 */
export function clientLinkBounds(given?: GivenLimits): LinkBounds {
  const { maxFrameBytes, queueBytes } = boundsOf(given, 0);
  const answerBytes = larger(derivedLimits(given).clientBytes, given?.clientBytes) + chunkBytes;
  return { maxFrameBytes: larger(maxFrameBytes, answerBytes), queueBytes: larger(queueBytes, 2 * answerBytes) };
}

/**
 * Returns the maximum frame size for a payload. For many small commands, the per-entry overhead can be as large as the payload.
 */
/** Lengthens the default waits for a long election timeout, which indicates distant members whose commands take longer even without load. */
export function timedLimits(limits: ReplicaLimits, electionTimeoutMs: number | undefined): ReplicaLimits {
  return {
    ...limits,
    waitMs: scaledWaitMs(limits.waitMs, electionTimeoutMs),
    snapshotPatienceMs: scaledWaitMs(limits.snapshotPatienceMs, electionTimeoutMs),
    requestTimeoutMs: scaledWaitMs(limits.requestTimeoutMs, electionTimeoutMs),
  };
}

function frameOf(payloadBytes: number): number {
  return 2 * payloadBytes;
}

/** Returns the larger of two limits. An invalid value is ignored here, because option validation reports it. */
function larger(one: number, other: number | undefined): number {
  return typeof other === 'number' && other > one ? other : one;
}
