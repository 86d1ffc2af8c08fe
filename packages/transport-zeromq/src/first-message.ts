import { encodeText, type Crc32 } from '@quorate/interface';
import { frameKinds, frameSizeProblem, maxHelloBytes, readU32 } from '@quorate/links';
import { frameHeadBytes, headBytes, positionAt } from './frame-format.ts';
import { layOut, readHead, startProblem, type MessageTools } from './message.ts';

const maxBytes = headBytes + frameHeadBytes + maxHelloBytes;

/**
 * The error for a first message from the middle of a link, as a socket sends it that has reconnected by itself. It is not worth a line in
 * this end's log.
 */
export const linkIsOver = 'E_LINK_OVER: the link of this connection has ended at the other end. The link starts anew.';

/**
 * Checks whether the first message of a connection can be a hello. Returns `E_NAME: text` or undefined. Reads no more bytes than a hello
 * has.
 */
export function firstProblem(message: Uint8Array, crc32: Crc32): string | undefined {
  const wrongSize = (length: number): string => frameSizeProblem(length, { most: maxHelloBytes, linked: false });
  if (message.length > maxBytes) return startProblem(message) ?? (isFirst(message) ? wrongSize(message.length) : linkIsOver);
  const head = readHead(message, crc32);
  if (typeof head === 'string') return head;
  if (head.position !== 0) return linkIsOver;
  const kind = message[headBytes];
  if (kind !== frameKinds.hello) {
    return `E_FRAME_KIND: a connection begins with a hello (kind, got=${kind ?? 'nothing'}, allowed=${frameKinds.hello}). The link starts anew.`;
  }
  const length = message.length < headBytes + frameHeadBytes ? 0 : readU32(message, headBytes + 1);
  return length > 0 && length <= maxHelloBytes ? undefined : wrongSize(length);
}

/**
 * The answer to a peer of our own protocol whose first message was refused. The peer logs the reason and cuts the
 * connection. Undefined for other protocols.
 */
export function refusalTo(problem: string, tools: MessageTools): Uint8Array | undefined {
  if (problem.startsWith('E_PROTO_MAGIC')) return undefined;
  const text = encodeText(problem);
  const frame = { kind: frameKinds.refusal, chunks: [text], length: text.length };
  return layOut([frame], { position: 0, acknowledged: 0 }, tools);
}

/** True where the message claims to be the first one of its link; its checksum was not checked yet. */
function isFirst(message: Uint8Array): boolean {
  return readU32(message, positionAt) === 0;
}
