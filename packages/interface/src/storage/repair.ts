import type { Config } from '../core/config.ts';
import type { MemberId } from '../identifiers.ts';

/** What a member with the option `selfRepair` keeps beside its data. It is plain data, which a storage may store as JSON. */
export interface RepairRecord {
  /** How often the member has been replaced. */
  readonly count: number;
  /** The wall-clock time of the last replacement in milliseconds, or 0. */
  readonly lastAtMs: number;
  /** The URLs of the other members, because a corrupt log cannot tell whom to ask. */
  readonly peerUrls: readonly string[];
  /** A copy of `Identity.history`, for when the identity is the damaged part. */
  readonly history?: string | undefined;
  /** The label of the data that a repair has set aside, until the member has copied everything. A further repair must not delete it. */
  readonly lastCopy?: number;
  /** The failure that calls for a repair, until the old data has been set aside. `member` is 0 and `clusterId` empty if unknown. */
  readonly pending?: {
    readonly code: string;
    readonly text: string;
    readonly atMs: number;
    readonly member: MemberId;
    readonly clusterId: string;
  };
  /** The member's new identity, from when the old data has been set aside until the member has started. */
  readonly assigned?: {
    readonly self: MemberId;
    readonly clusterId: string;
    readonly genesis: Config;
  };
}
