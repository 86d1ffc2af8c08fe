/**
 * The replicated state of the key-value store: a deterministic state machine without any I/O.
 *
 * @packageDocumentation
 */

// To embed the store in another program, or to test against it.
export { kvStateMachine } from './kv-state-machine.ts';
export type { KvStateMachine } from './kv-state-machine.ts';
export type { KvEvent } from './mvcc/version.ts';

// To build your own server in front of the store.
export { Method, withMethod } from './method.ts';
export type { MemberAttributes } from './mvcc/mvcc-store.ts';
export { replyRevision, replyStatus } from './encoding/reply.ts';
export { Status } from './status.ts';
export { WatchHub } from './watch/watch-hub.ts';
export type { WatchHubOptions } from './watch/watch-hub.ts';
export type { WatchOutput, WatchStream } from './watch/watch-stream.ts';
