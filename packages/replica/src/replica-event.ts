import type { Config, Failure, Index, LinkId, MemberId, RoleChange, SnapshotMeta } from '@quorate/interface';

/**
 * An event that a member passes to {@link ReplicaOptions.onEvent}. Events are plain data, and arrive in the order in which they
 * happened.
 */
export type ReplicaEvent =
  /** The role, leader or epoch has changed, or the leader has become ready or settled. */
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
      /** The reason why the link closed. Undefined for `up`. */
      readonly reason: string | undefined;
    }
  /**
   * A log line. For a problem, `text` usually begins with an error code. `peer` is the other member that the line is about, if
   * any.
   */
  | {
      readonly type: 'log';
      readonly level: 'info' | 'warn' | 'error';
      readonly text: string;
      readonly peer: MemberId | undefined;
      /** Set in the warning about a blocked event loop: by how many milliseconds a timer was late. */
      readonly lateMs?: number;
    }
  /** The core's trace events. They are reported only if the option `tracing` is set. */
  | { readonly type: 'trace'; readonly events: readonly object[] }
  /**
   * The member has failed and acknowledges nothing more, so the process should exit with `failure.exit`. This is reported at most
   * once.
   */
  | { readonly type: 'fatal'; readonly failure: Failure }
  /** A call of `stop` has completed. */
  | { readonly type: 'stopped' };
