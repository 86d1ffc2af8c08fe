import { type ConsensusErrorCode, consensusErrorCodes, invariant, type MessageCodec } from '@quorate/interface';
import { type ClientQueries, type RuntimeMessage } from '@quorate/runtime';
import { readRuntimeHead, writeRuntimeHead, type ClientCommandsHead, type RuntimeHead } from './generated/runtime.ts';
import { decodeWith } from './message-type.ts';
import { encodeWith } from './protobuf-writer.ts';

/**
 * The codec for the replica's own messages, as defined in proto/runtime.proto. Enumerations and error codes are encoded as small
 * numbers, and a message with an unknown one is malformed.
 */
export const runtimeCodec: MessageCodec<RuntimeMessage> = {
  protocol: 'runtime',
  version: 1,
  encode: (message) => encodeWith(writeRuntimeHead, headOf(message)),
  decode(bytes) {
    const head = decodeWith(readRuntimeHead, bytes);
    return head === undefined ? undefined : messageOf(head);
  },
};

function headOf(message: RuntimeMessage): RuntimeHead {
  switch (message.kind) {
    case 'hello':
      return { ...message, role: message.role === 'member' ? 1 : 2, keepsLives: message.keepsLives === true };
    case 'progress':
      return { ...message, hasSlowDisk: message.hasSlowDisk === true };
    case 'forward':
      return { ...message, hearsUnprepared: message.hearsUnprepared === true, timeoutsMs: message.timeoutsMs ?? [] };
    case 'forward-refused': {
      const { part = { from: 0, to: 0 }, ...refusal } = message;
      return { ...refusal, ...part, code: numberOf(message.code), forGood: message.forGood === true };
    }
    case 'change-refused':
    case 'transfer-refused':
    case 'client-logged-in':
    case 'session-opened':
      return { ...message, code: numberOf(message.code) };
    case 'snapshot-read':
      return { ...message, aheadBytes: message.aheadBytes };
    case 'client-commands': {
      const { kind, session, first, lowestUnanswered, deadlineMs, lengths, id, slacksMs = [] } = message;
      // The writer leaves out a field that is undefined.
      return { kind, session, first, lowestUnanswered, deadlineMs, lengths, id, slacksMs } as ClientCommandsHead;
    }
    case 'client-queries': {
      const { kind, first, deadlineMs, lengths, slacksMs = [] } = message;
      const head = { kind, consistency: message.consistency === 'linearizable' ? 1 : 2, first, deadlineMs, lengths, slacksMs };
      return isPlain(message) ? head : { ...message, ...head };
    }
    case 'client-results': {
      const { kind, session, numbers, codes, lengths, leader } = message;
      const of = message.of === 'commands' ? 1 : 2;
      return message.served === undefined && message.history === undefined
        ? { kind, session, numbers, codes, lengths, leader, of }
        : { ...message, of };
    }
    default:
      return message; // All other messages have the same shape in memory and on the wire.
  }
}

function messageOf(head: RuntimeHead): RuntimeMessage | undefined {
  switch (head.kind) {
    case 'hello': {
      if (!isOneOrTwo(head.role)) return undefined;
      const { keepsLives, ...hello } = head;
      return { ...hello, role: head.role === 1 ? 'member' : 'client', ...(keepsLives ? { keepsLives } : {}) };
    }
    case 'progress': {
      const { hasSlowDisk, ...progress } = head;
      return hasSlowDisk ? head : progress;
    }
    case 'forward': {
      if (head.hearsUnprepared && head.timeoutsMs.length > 0) return head;
      const { hearsUnprepared, timeoutsMs, ...forward } = head;
      return { ...forward, ...(hearsUnprepared && { hearsUnprepared }), ...(timeoutsMs.length > 0 && { timeoutsMs }) };
    }
    case 'forward-refused': {
      const { forGood, from, to, ...refusal } = head;
      const code = nameOf(head.code);
      return code && { ...refusal, code, ...(forGood && { forGood }), ...(to > 0 && { part: { from, to } }) };
    }
    case 'change-refused':
    case 'transfer-refused': {
      const code = nameOf(head.code);
      return code === undefined ? undefined : { ...head, code };
    }
    case 'client-logged-in':
    case 'session-opened':
      return head.code > consensusErrorCodes.length ? undefined : { ...head, code: nameOf(head.code) };
    case 'snapshot-read': {
      const { aheadBytes, ...read } = head;
      return aheadBytes === undefined ? read : { ...read, aheadBytes };
    }
    case 'client-commands': {
      const { kind, session, first, lowestUnanswered, deadlineMs, lengths, id, slacksMs } = head;
      const message = { kind, session, first, lowestUnanswered, deadlineMs, lengths };
      if (id === undefined && slacksMs.length === 0) return message;
      return { ...message, ...(id !== undefined && { id }), ...(slacksMs.length > 0 && { slacksMs }) };
    }
    case 'client-queries': {
      if (!isOneOrTwo(head.consistency)) return undefined;
      const { kind, first, deadlineMs, lengths, after, wantsReports, slacksMs } = head;
      const consistency = head.consistency === 1 ? 'linearizable' : 'local';
      const message = { kind, consistency, first, deadlineMs, lengths } as const;
      if (isPlain(head) && slacksMs.length === 0) return message;
      const reports = { ...(after !== undefined && { after }), ...(wantsReports !== undefined && { wantsReports }) };
      return { ...message, ...reports, ...(slacksMs.length > 0 && { slacksMs }) };
    }
    case 'client-results': {
      const { kind, session, numbers, codes, lengths, leader } = head;
      const cut = numbers.length === codes.length && numbers.length === lengths.length;
      if (!cut || !isOneOrTwo(head.of)) return undefined;
      const of = head.of === 1 ? 'commands' : 'queries';
      return head.served === undefined && head.history === undefined
        ? { kind, session, numbers, codes, lengths, leader, of }
        : { ...head, of };
    }
    default:
      return head; // All other messages have the same shape in memory and on the wire.
  }
}

// True if a read has none of the optional fields, as most do. It can then be built as a literal, which is faster than a spread.
function isPlain({ after, wantsReports }: Pick<ClientQueries, 'after' | 'wantsReports'>): boolean {
  return after === undefined && wantsReports === undefined;
}

function isOneOrTwo(value: number): boolean {
  return value === 1 || value === 2;
}

function numberOf(code: ConsensusErrorCode | undefined): number {
  if (code === undefined) return 0;
  const position = consensusErrorCodes.indexOf(code);
  invariant(position >= 0, 'every error code must be listed in consensusErrorCodes');
  return position + 1;
}

function nameOf(number: number): ConsensusErrorCode | undefined {
  return number === 0 ? undefined : consensusErrorCodes[number - 1];
}
