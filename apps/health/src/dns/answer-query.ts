import { AUTHORITATIVE_ANSWER, CHECKING_DISABLED, decode, encode, RECURSION_DESIRED } from 'dns-packet';
import type { OptAnswer, Question } from 'dns-packet';
import { encodeResponse, type Limits } from './encode-response.ts';
import { lookUp, startOfAuthority, type Zone } from './zone.ts';

/** The size of the largest query. One question with EDNS options and padding is far below it. */
export const maxQueryBytes = 4096;

const headerBytes = 12;
const responseBit = 0x8000;
const opcodeBits = 0x7800;
const rcodes = { formatError: 1, serverFailure: 2, unknownName: 3, notImplemented: 4, refused: 5 };
const minUdpBytes = 512;
/** An IPv4 packet has at most 65,535 bytes, of which the IP and UDP headers take 28. */
const maxUdpBytes = 65_507;
/** Consul's limit for a client that accepts only the smallest size. */
const maxShortAnswers = 3;
const minRecordBytes = 16;

/**
 * Returns the response to a message, or undefined if it must get none. Without a zone, the member does not know the catalog yet and
 * answers SERVFAIL, so that the resolver asks another one. An answer that lacks records has the TC flag only if `setsTc` is true.
 */
export function answerQuery(
  message: Buffer,
  transport: 'udp' | 'tcp',
  zone: Zone | undefined,
  setsTc = false,
): Buffer | undefined {
  // Answering a response could start an endless exchange with another server.
  if (message.length < headerBytes || message.readUInt16BE(2) & responseBit) return undefined;
  const flags = message.readUInt16BE(2) & (opcodeBits | RECURSION_DESIRED | CHECKING_DISABLED);
  const header = { type: 'response', id: message.readUInt16BE(0) } as const;
  if (flags & opcodeBits) return encode({ ...header, flags: flags | rcodes.notImplemented });
  const query = parse(message);
  if (!query) return encode({ ...header, flags: flags | rcodes.formatError });
  const { question, edns } = query;
  const empty = { ...header, flags, questions: [question], additionals: edns ? [ednsRecord(edns)] : [] };
  if (edns && edns.ednsVersion !== 0) return encode(empty);
  if (question.class !== 'IN' && question.class !== 'ANY') return encode({ ...empty, flags: flags | rcodes.refused });
  const authoritative = flags | AUTHORITATIVE_ANSWER;
  if (/^[AI]XFR$/u.test(question.type)) return encode({ ...empty, flags: authoritative | rcodes.notImplemented });
  if (!zone) return encode({ ...empty, flags: flags | rcodes.serverFailure });
  const limits = limitsOf(transport, question, edns);
  // One record beyond the limit shows that the answer is incomplete.
  const found = lookUp(zone, question.name, question.type, limits.maxGroups + 1);
  if (found === 'other-zone') return encode({ ...empty, flags: flags | rcodes.refused });
  if (found === 'other-datacenter') return encode({ ...empty, flags: authoritative | rcodes.serverFailure });
  const authorities = [startOfAuthority];
  if (found === 'unknown-name') return encode({ ...empty, flags: authoritative | rcodes.unknownName, authorities });
  if (found.length === 0) return encode({ ...empty, flags: authoritative, authorities });
  return encodeResponse({ ...empty, flags: authoritative }, found, limits, setsTc);
}

function limitsOf(transport: 'udp' | 'tcp', { type }: Question, edns: OptAnswer | undefined): Limits {
  const maxBytes = transport === 'tcp' ? 65_535 : Math.min(Math.max(edns?.udpPayloadSize ?? 0, minUdpBytes), maxUdpBytes);
  const isShort = maxBytes === minUdpBytes && type !== 'SOA' && type !== 'NS';
  return { maxBytes, maxGroups: isShort ? maxShortAnswers : Math.floor(maxBytes / minRecordBytes) };
}

function parse(message: Buffer): { readonly question: Question; readonly edns: OptAnswer | undefined } | undefined {
  // The decoder allocates by the counts in the header, so check them first: one question, and at most EDNS and a signature.
  const hasOneQuestion = message.readUInt16BE(4) === 1 && message.readUInt32BE(6) === 0 && message.readUInt16BE(10) <= 2;
  if (!hasOneQuestion || message.length > maxQueryBytes) return undefined;
  try {
    const { questions = [], additionals = [] } = decode(message);
    // A label with a dot, or one that is not UTF-8, does not survive decoding, and could not be repeated in the response.
    const repeated = encode({ questions }).subarray(headerBytes);
    const question = repeated.equals(message.subarray(headerBytes, headerBytes + repeated.length)) ? questions[0] : undefined;
    return question && { question, edns: additionals.find((record) => record.type === 'OPT') };
  } catch {
    return undefined;
  }
}

function ednsRecord({ ednsVersion, udpPayloadSize }: OptAnswer): OptAnswer {
  // The extended code 1 is BADVERS (RFC 6891).
  const extendedRcode = ednsVersion === 0 ? 0 : 1;
  return { type: 'OPT', name: '.', udpPayloadSize, extendedRcode, ednsVersion: 0, flags: 0, flag_do: false, options: [] };
}
