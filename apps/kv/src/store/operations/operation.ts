import type { MessageType } from '@quorate/codec-protobuf/etcd';
import type { Stamp } from '@quorate/interface';
import { encodeReply, encodeReplyBody } from '../encoding/reply.ts';
import type { MvccStore } from '../mvcc/mvcc-store.ts';
import { Status } from '../status.ts';
import type { Steps } from '../step-size.ts';

/** A status, or the response without its header. */
export type Outcome = Status | Uint8Array;

/** A query that does not read keys, but a side table such as leases or users. `message` is the request after the method byte. */
export type TableQuery = (store: MvccStore, message: Uint8Array) => Outcome | Steps<Outcome>;

/** A command that does not write keys, such as a compaction or a change to leases, users or alarms. */
export type TableCommand = (store: MvccStore, message: Uint8Array, stamp: Stamp) => Outcome;

/** Wraps an operation so that it receives its request decoded. An undecodable request gets `Status.malformed`. */
export function decoding<Request, Rest extends unknown[]>(
  type: MessageType<Request>,
  run: (store: MvccStore, request: Request, ...rest: Rest) => Outcome,
): (store: MvccStore, message: Uint8Array, ...rest: Rest) => Outcome {
  return (store, message, ...rest) => {
    const request = type.decode(message);
    return request === undefined ? Status.malformed : run(store, request, ...rest);
  };
}

/** Encodes a message of which only some fields are given. */
export function encoded<Message>(type: MessageType<Message>, fields: Partial<NoInfer<Message>>): Uint8Array {
  return type.encode(type.create(fields));
}

export function isOutcome(result: Outcome | object): result is Outcome {
  return typeof result === 'number' || result instanceof Uint8Array;
}

export function encodeOutcome(revision: number, outcome: Outcome): Uint8Array {
  return typeof outcome === 'number' ? encodeReply(outcome, revision) : encodeReplyBody(revision, outcome);
}
