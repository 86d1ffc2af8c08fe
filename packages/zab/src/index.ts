/**
 * The ZAB consensus core (Zab 1.0, as in ZooKeeper): a pure, deterministic state machine for `@quorate/interface`.
 *
 * @packageDocumentation
 */

// For users.
export type { ZabOptions } from './options.ts';
export { zab } from './zab.ts';

// For implementers of codecs and tools.
export type {
  Ack,
  AckEpoch,
  AckLeader,
  Commit,
  Designate,
  Diff,
  FollowerInfo,
  Inform,
  NewEpoch,
  NewLeader,
  Notification,
  Ping,
  Pong,
  Propose,
  Snap,
  Stored,
  Sync,
  SyncResponse,
  Truncate,
  UpToDate,
  ZabMessage,
} from './messages.ts';
