import type { CallLimit } from '../memory/call-limit.ts';
import type { FailingTimer } from '../replica-status.ts';
import type { RecordCall } from '../user-code/call-times.ts';

/** The key under which a state machine has its {@link Application}. */
export const applicationKey: unique symbol = Symbol.for('quorate.application');

/** What the replica needs from a state machine whose code may change at any deploy. Only plain states have it. */
export interface Application {
  /** The name without the initial state, which the state machine's name includes. */
  readonly name: string;
  /** Undefined if the commands have no types that the state declares. */
  readonly commandTypes: readonly string[] | undefined;
  /** The declared types of commands and queries. */
  readonly callTypes: readonly string[];
  /** Upgrades a copy of the current state in steps. With `isWatched`, a further run checks which missing fields `upgrade` reads. */
  tryUpgrade(version: number, isWatched?: boolean): Iterator<TrialStep, TrialResult>;
  /** Returns the form of a reply that a client's session stores. */
  readonly storedReply: (reply: Uint8Array) => Uint8Array;
  /** Returns the reply to a command that was not run. */
  readonly refusalReply: (reason: RefusalReason) => Uint8Array;
  failingTimers(): readonly FailingTimer[];
  readonly patches: Patches;
  readonly shape: Shape;
  /** Called once, before the replica starts. */
  attach(context: ApplicationContext): void;
}

/** After a step that yields `copying`, no entry may be applied until the next step. */
export type TrialStep = 'copying' | undefined;

/** Has neither field if there was nothing to run. */
export interface TrialResult {
  readonly problem?: string;
  /** The hashes of the state before and after the upgrade. */
  readonly hashes?: readonly [before: number, after: number];
}

/** The memory that the trial of an upgrade may take. Sizes of states are those that `memoryUse` reports. */
export interface UpgradeRoom {
  readonly usedBytes: number;
  /** The size at which the state would fill the limit of the member or node `name`. */
  readonly maxBytes: number;
  readonly name: string;
  /** True if this process can allocate so much more heap. */
  readonly canAllocate: (bytes: number) => boolean;
  /** Keeps the upgrades of a node's other groups from counting on the room that this one will take. */
  readonly reserve: (growthBytes: number) => void;
}

/** How the program's `initial` relates to the stored state. Only a program with mutations may have edited it. */
export interface Shape {
  /** True until the first command. Each member then has its own program's `initial`. */
  readonly isBlank: boolean;
  readonly initialVersion: number;
  /** The version whose shape the state has. */
  readonly version: number;
  /** Changes whenever the known fields may have. */
  readonly revision: number;
  /** The known fields, which the groups of a node may share, and the heap that they need. */
  readonly shared: { readonly bytes: number } | undefined;
  /** True if this member has taken a snapshot without the known fields, and no patch has told them since. */
  readonly isGuess: boolean;
  /** True if no entry in this member's log builds on the initial state of the data. */
  isSelfContained: boolean;
  readonly needsSnapshot: boolean;
  /** True if this program has fields that no patch has stored. */
  readonly needsPatch: boolean;
  /** True if the name of another state machine differs from this one's only in an initial state that may be edited. */
  isAlike(name: string): boolean;
  /** Like `isAlike`, for a peer, which may replay this member's log onto its own initial state. */
  admits(name: string): boolean;
  /** Describes the edits of `initial` that do not have the effect that they seem to have. Each is returned once in a process. */
  warnings(): readonly string[];
  /** Says why this program's functions must not see the state, if its version is below `minVersion`, or it needs a new version. */
  versionProblem(): string | undefined;
}

/** Lets the log hold what a command did on the leader, instead of the command. The state machine's `apply` gets the patches. */
export interface Patches {
  /** True if this program has mutations. Other programs only apply patches. */
  readonly areMade: boolean;
  /** What has changed the state last. */
  readonly history: 'empty' | 'commands' | 'patches';
  /** True once this process has applied a command that is no patch. */
  readonly hasRunCommands: boolean;
  /** True if the snapshot that is being restored is collected, joined, and parsed as one text. */
  readonly restoresOneText: boolean;
  /** True while `prepare` returns patches, each on top of those that were proposed. Any other change of the state ends such a chain. */
  readonly isOpen: boolean;
  /** Set once a patch did not fit the state, until the state is replaced or imposed on the others. It is the text for callers. */
  failure: string | undefined;
  /** The command whose patch runs no mutation, and only stores new fields. */
  readonly preludeCommand: Uint8Array;
  readonly isPrelude: (command: Uint8Array) => boolean;
  readonly pendingBytes: number;
  /** The heap that the chain holds for its pending patches. */
  readonly heldBytes: number;
  /** Limits the memory of each mutation and read. It is set before the replica starts, if the platform knows its memory. */
  callLimit: CallLimit | undefined;
  /** Begins a chain under a name that no other chain has. */
  open(name: string, maxPatchBytes: number): void;
  close(): void;
  /** While a reason is set, `prepare` runs no mutation, and returns a patch that fails the call. */
  refuse(reason: RefusalReason | undefined): void;
  /** Adds the patch that `prepare` has returned last to the chain. */
  proposed(onApplied: (() => void) | undefined): void;
  /** True if a patch was made on the current state. Either `apply` or `close` must be called next. */
  follows(patch: Uint8Array, ordinal: number): boolean;
  /** Takes a step of the upgrade that the next entry activates, without changing the state. Returns true once it has taken all. */
  prepareUpgrade(version: number): boolean;
  /** Begins to hash the current state, if `history` is `patches`. */
  hash(): FrozenHash | undefined;
}

/** Why a leader does not run a command or a mutation. */
export interface RefusalReason {
  readonly code: 'E_STATE_MACHINE' | 'E_TIMEOUT';
  readonly text: string;
}

/** Has the result of `stateHashInSteps`, although patches are applied between its steps. */
export interface FrozenHash {
  /** True once a command or an upgrade has changed the state. No further step may be taken. */
  readonly isLost: boolean;
  readonly step: () => number | undefined;
  close(): void;
}

/** What an {@link Application} may ask of its replica. */
export interface ApplicationContext {
  readonly isInGroup: boolean;
  now(): number;
  /** Returns the cluster time as this member counts it, also between entries, and this member's wall-clock time. */
  readonly time: () => { readonly clusterMs: number; readonly wallMs: number };
  warn(text: string): void;
  readonly recordCall: RecordCall;
  /** Returns the error with which `apply` stops this member, because its code cannot follow the log. */
  versionError(text: string): Error;
  /** The same for data that this program's `initial` does not fit. */
  serviceError(text: string): Error;
  patchFailed(text: string): void;
  /** Says what the activation of this program's version waits for. */
  versionWait(): string;
  /** Called when a trial begins. Undefined if the platform does not know its memory. */
  upgradeRoom(): UpgradeRoom | undefined;
  /** Called when the known fields have changed. */
  wake(): void;
  /** Returns the name of a member whose program is known to lack a type of command. */
  memberLacking(type: string): string | undefined;
  /** True if no member runs a release up to Preview 8. */
  allAreAfterPreview8(): boolean;
  /** True if a release before Preview 5 may have applied the current entry on this member. */
  mayPredatePreview5(): boolean;
}

export function applicationOf(machine: object): Application | undefined {
  return (machine as { readonly [applicationKey]?: Application })[applicationKey];
}

/** True if a state machine can take the snapshots that were written under a name. */
export function readsDataOf(machine: { readonly name: string }, name: string): boolean {
  return name === machine.name || applicationOf(machine)?.shape.isAlike(name) === true;
}
