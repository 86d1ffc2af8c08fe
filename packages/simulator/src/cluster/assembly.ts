import type {
  CoreKind,
  DetectorStrategy,
  Disk,
  Failure,
  Host,
  MemberId,
  MessageCodec,
  StateMachine,
  Storage,
  Transport,
} from '@quorate/interface';
import type { RuntimeMessage } from '@quorate/runtime';
import type { HealingOptions, Replica, ReplicaEvent, ReplicaLimits } from '@quorate/replica';

/** The inputs from which one incarnation of a member is assembled. `life` is the number of the incarnation, starting at 1. */
export interface AssemblyContext {
  readonly member: MemberId;
  readonly life: number;
  readonly host: Host;
  readonly disk: Disk;
  /** Receives the log lines that the storage writes while it opens. */
  readonly report: (text: string) => void;
  /** The machine's transport for peers, from which a node builds {@link NodeParts.transport}. */
  readonly transport?: Transport;
}

/** The production components of one member. They are created again for each incarnation. */
export interface MemberParts {
  readonly core: CoreKind<never>;
  readonly codec: MessageCodec<never>;
  readonly runtimeCodec: MessageCodec<RuntimeMessage>;
  readonly storage: Storage;
  readonly stateMachine: StateMachine;
  readonly stateHash: () => number;
  readonly limits: Partial<ReplicaLimits>;
  readonly snapshotCount: number;
  /** Default 0: no scrub. */
  readonly scrubIntervalMs?: number | undefined;
  /** Default: false. */
  readonly keepSlowLeader?: boolean | undefined;
  /** Passed to `createReplica`, whose default applies if it is omitted. */
  readonly graceMs?: number;
  /** The failure detector for self-healing; its timeout should be one election timeout. Without it no voter is replaced. */
  readonly detector?: DetectorStrategy;
  /** Called before the replica starts. */
  readonly onCreated?: (replica: Replica) => void;
  /** Present if the member shares its machine with members of other groups. Default: it has the machine to itself. */
  readonly node?: NodeParts;
}

/** The program that shares a machine's event loop, transport and disk among the members of many groups. */
export interface NodeParts {
  /** The cluster's own member uses this host and this transport instead of the machine's. */
  readonly host: Host;
  readonly transport: Transport;
  /** Receives the events of that member. */
  onEvent(event: ReplicaEvent): void;
  /** Called once that member has started. */
  begin(replica: Replica): void;
  /** Shuts all members down gracefully. */
  stop(deadlineMs: number, done: (failure?: Failure) => void): void;
}

/** How long a voter must be suspected before self-healing replaces it. */
export const healAfterMs = 300;

/** Assembles a member. The simulator itself knows no concrete core, codec, storage or state machine. */
export type Assembly = (context: AssemblyContext) => MemberParts;

/** Returns the URL at which other members connect to a member. */
export function peerUrl(member: MemberId): string {
  return `sim://member-${member}`;
}

/** The URL of a member's listener for native clients. */
export function clientUrl(member: MemberId): string {
  return `sim://door-${member}`;
}

/**
 * Decorators that inject known bugs, to prove that the invariants detect them. Each one wraps a component before the replica gets
 * it. Cores, storage and state machines are wrapped outside the ledger's recording, so the ledger sees what the real component
 * does.
 */
export interface BugInjectors {
  readonly core?: (core: CoreKind<never>, member: MemberId) => CoreKind<never>;
  readonly storage?: (storage: Storage, member: MemberId) => Storage;
  readonly transport?: (transport: Transport, member: MemberId) => Transport;
  readonly machine?: (machine: StateMachine, member: MemberId) => StateMachine;
  readonly healing?: (options: HealingOptions, member: MemberId) => HealingOptions;
  readonly limits?: (limits: Partial<ReplicaLimits>, member: MemberId) => Partial<ReplicaLimits>;
}
