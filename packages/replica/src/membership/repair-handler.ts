import type { Config, MemberId } from '@quorate/interface';
import type { Hello } from '@quorate/runtime';
import type { MemberRequest } from './member-calls.ts';
import type { Refusal } from './plan-change.ts';

/** What a member knows about another one from its own links. */
export interface Contacts {
  /** True if the member has ever connected, so that it has had a storage. */
  hasRun(id: MemberId): boolean;
  isLinked(id: MemberId): boolean;
  /** True if the member's pending change has lasted for `overdueMs`. */
  isOverdue(id: MemberId): boolean;
  readonly overdueMs: number;
}

/** The repairs that a member has had, and has served. */
export interface RepairStatus {
  /** How often this member has been replaced, according to its storage. */
  readonly own: number;
  /** The wall-clock time of the last of those in milliseconds, or 0. */
  readonly lastAtMs: number;
  /** The replacements that this process has granted to other members. */
  readonly granted: number;
  /** The requests that it has refused or put off. A waiting member asks about once a second. */
  readonly refused: number;
  /** The members whose last request this one has refused or put off, with the wall-clock time of the first. Absent if there are none. */
  readonly waiting?: readonly { readonly name: string; readonly sinceMs: number; readonly reason: string }[];
}

/** Decides on the requests of damaged members to be replaced. `@quorate/member` implements it for the option `selfRepair`. */
export interface RepairHandler {
  /** The cluster token that a request must carry. */
  readonly token: string;
  /** If true, this member fails with `E_MEMBER_WIPED` instead of withdrawing, so that it can be replaced. */
  readonly replacesWiped: boolean;
  status(): RepairStatus;
  /** Is told whether this member has caught up. Returns true while its own repair is unfinished, so that it wants to be told again. */
  noteProgress(hasCaughtUp: boolean): boolean;
  /** False while this member could not be repaired if it stopped now. It is asked about damage that nothing has needed yet. */
  mayStop(): boolean;
  /** Returns a refusal that needs no quorum, if there is one. `config` may be outdated. */
  screen(hello: Hello, config: Config, contacts: Contacts): Refusal | undefined;
  /** Calls `done` with a membership change, a refusal, or nothing if the current configuration has a new id for the asker. */
  decide(hello: Hello, config: Config, contacts: Contacts, done: (step: MemberRequest | Refusal | undefined) => void): void;
  /** Is told of each refusal that is sent, including those of the leader. */
  refused(hello: Hello, refusal: Refusal): void;
}

/** Calls `done` with the reason why the data of this member of a directory must not be given up now, if there is one. */
export interface RepairCheck {
  (member: MemberId, done: (refusal: Refusal | undefined) => void): void;
  /** True once no group counts on a replica of a node that was replaced. */
  readonly isHealed?: () => boolean;
}
