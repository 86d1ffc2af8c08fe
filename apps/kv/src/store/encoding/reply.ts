import { invariant } from '@quorate/interface';
import { storeLimits } from '../limits.ts';
import { putResultBody, type OpResult } from '../operations/op-result.ts';
import { Status } from '../status.ts';
import type { Steps, StepSize } from '../step-size.ts';
import type { ReplySlab } from './reply-slab.ts';
import { ResultWriter } from './result-writer.ts';

/** The size of a reply's header: a status byte followed by an eight-byte big-endian revision. */
export const replyHeadBytes = 9;

/**
 * Encodes a reply in one step: the status, the revision, and etcd's response without the ResponseHeader, which the server adds.
 * Use it only for small results.
 */
export function encodeReply(status: Status, revision: number, result?: OpResult, slab?: ReplySlab): Uint8Array {
  const bytes = replyHeadBytes + (result === undefined ? 0 : result.bytes);
  const reply = slab === undefined ? new Uint8Array(bytes) : slab.take(bytes);
  putReplyHead(reply, status, revision);
  if (result !== undefined) putResultBody(reply, replyHeadBytes, result);
  return reply;
}

/**
 * Encodes a reply of any size in chunks, which the caller must not modify. Yields undefined for a step that completed no chunk.
 */
export function* replyChunks(
  stepSize: StepSize,
  revision: number,
  result: OpResult,
): Generator<Uint8Array | undefined, void, undefined> {
  yield encodeReply(Status.ok, revision);
  const writer = new ResultWriter(stepSize);
  const steps = writer.write(result);
  for (let isOver = false; !isOver;) {
    isOver = steps.next().done === true;
    if (isOver) writer.flush();
    const chunks = writer.take();
    if (chunks.length === 0) yield;
    else yield* chunks;
  }
}

/** Encodes a reply into a single buffer, in as many steps as needed. One that is too large gets `Status.answerTooLarge`. */
export function* wholeReply(stepSize: StepSize, revision: number, result: OpResult): Steps<Uint8Array> {
  if (result.bytes <= stepSize.bytes) return encodeReply(Status.ok, revision, result);
  if (result.bytes > storeLimits.replyBytes) return encodeReply(Status.answerTooLarge, revision);
  const reply = new Uint8Array(replyHeadBytes + result.bytes);
  let end = 0;
  for (const chunk of replyChunks(stepSize, revision, result)) {
    if (chunk !== undefined) reply.set(chunk, end);
    end += chunk?.length ?? 0;
    yield;
  }
  invariant(end === reply.length, 'a reply has exactly its computed length');
  return reply;
}

/** Encodes a reply with a body that is encoded already. */
export function encodeReplyBody(revision: number, body: Uint8Array): Uint8Array {
  const reply = new Uint8Array(replyHeadBytes + body.length);
  putReplyHead(reply, Status.ok, revision);
  reply.set(body, replyHeadBytes);
  return reply;
}

/** Returns the status of a reply, or `Status.malformed` if the reply is shorter than its header. */
export function replyStatus(reply: Uint8Array): Status {
  return reply.length < replyHeadBytes ? Status.malformed : (reply[0] as Status);
}

/** Returns the store revision in a reply's header. */
export function replyRevision(reply: Uint8Array): number {
  let revision = 0;
  for (let i = 1; i < replyHeadBytes; i++) revision = revision * 256 + (reply[i] ?? 0);
  return revision;
}

function putReplyHead(reply: Uint8Array, status: Status, revision: number): void {
  reply[0] = status;
  const high = Math.floor(revision / 2 ** 32);
  for (let i = 0; i < 4; i++) {
    reply[4 - i] = high >>> (8 * i);
    reply[8 - i] = revision >>> (8 * i);
  }
}
