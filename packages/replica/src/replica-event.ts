import type { Config, Failure, Index, LinkId, MemberId, RoleChange, SnapshotMeta } from '@quorate/interface';

/** An event that a member reports to its owner: plain data, in the order in which events happened. */
export type ReplicaEvent =
  /** Every change of role, leader, readiness or epoch, `settled` included. */
  | { readonly type: 'role'; readonly role: RoleChange }
  | {
      readonly type: 'config';
      readonly stage: 'proposed' | 'committed' | 'active';
      readonly config: Config;
      readonly index: Index;
      /** When the stage was reached here, in monotonic milliseconds. */
      readonly atMs?: number;
    }
  | { readonly type: 'snapshot'; readonly stage: 'taken' | 'received' | 'restored' | 'failed'; readonly meta: SnapshotMeta }
  | {
      readonly type: 'link';
      readonly stage: 'up' | 'down';
      readonly peer: MemberId;
      readonly link: LinkId;
      /** The reason why the link is down. */
      readonly reason: string | undefined;
    }
  /**
   * A line for the log. Where something is wrong, `text` has the form of the error texts. `peer`: the other member that the line is about.
   */
  | {
      readonly type: 'log';
      readonly level: 'info' | 'warn' | 'error';
      readonly text: string;
      readonly peer: MemberId | undefined;
    }
  /** Reported only with `tracing`. */
  | { readonly type: 'trace'; readonly events: readonly object[] }
  /** The member has failed and acknowledges nothing any more: exit with `failure.exit`. Reported at most once. */
  | { readonly type: 'fatal'; readonly failure: Failure }
  /** `stop` is complete. */
  | { readonly type: 'stopped' };
