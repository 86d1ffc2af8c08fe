import type { ProtocolContext } from '../../config/bench-config.ts';
import type { SystemDescription, WorkloadDescription } from '../../config/describe-config.ts';
import type { RequestChild } from '../../measure/child/request-child.ts';
import type { ProtocolOptions } from '../../report/result/cell.ts';

/** The round trip from a member to each peer URL. */
export type PeerRoundTrips = Readonly<Record<string, number>>;

/** Everything that a member of `compare` is started with. */
export interface MemberStart extends WorkloadDescription, ProtocolContext {
  readonly system: SystemDescription;
  /** The flags of the service. */
  readonly argv: readonly string[];
  readonly url: string;
  readonly directory: string;
  /** True if the member must add no command of its own to the log: it opens no listeners and runs no leader tasks. */
  readonly isQuiet: boolean;
  /** Present at a distance. */
  readonly roundTripsMs: PeerRoundTrips | undefined;
  /** The options that `argv` gives to a built-in protocol. */
  readonly protocolOptions: ProtocolOptions | undefined;
}

/** How far a member has come. */
export interface MemberReport {
  /** Why the member is not healthy, or what it is doing during its start. Absent if it is healthy. */
  readonly problem?: string;
  /** True if it leads, and has applied everything that earlier leaders committed. */
  readonly isSettled: boolean;
  /** The last index in its log. */
  readonly last: number;
  readonly applied: number;
  /** The number of commands that it has applied. */
  readonly ordinal: number;
  /** The number of frames from its peers that it could not decode. */
  readonly malformed: number;
}

/** The requests that a member's process accepts. */
export interface MemberRequests {
  /** Begins to start the member, without waiting for it. */
  start: { readonly plan: MemberStart; readonly answer: null };
  /** Replaces the round trips of the start. */
  place: { readonly plan: PeerRoundTrips; readonly answer: null };
  /** Transfers leadership to the named member, if the core can. */
  transfer: { readonly plan: string; readonly answer: null };
  report: { readonly plan: undefined; readonly answer: MemberReport };
  /** Returns why the core of a running member cannot replace its leader, or an empty string if it can. */
  whyNoFailover: { readonly plan: undefined; readonly answer: string };
  /** Returns the member's metrics, in the Prometheus text format. */
  metrics: { readonly plan: undefined; readonly answer: string };
  /** Returns a last report of the process's most advanced member, and kills the process with SIGKILL. */
  crash: { readonly plan: undefined; readonly answer: MemberReport };
}

/** Adds the request that addresses one of several members in a process. */
export interface ProcessRequests extends MemberRequests {
  forMember: {
    readonly plan: { readonly name: string; readonly what: keyof MemberRequests; readonly plan: unknown };
    readonly answer: unknown;
  };
}

/** A member's process. On another host, its `pid` is 0. */
export type Member = Pick<RequestChild<MemberRequests>, 'pid' | 'ended' | 'ask' | 'signal' | 'logSuffix' | 'close'>;
