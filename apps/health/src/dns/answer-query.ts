import { AUTHORITATIVE_ANSWER, decode, encode, encodingLength, RECURSION_DESIRED, TRUNCATED_RESPONSE } from 'dns-packet';
import type { Answer, OptAnswer, Packet, Question } from 'dns-packet';
import { lookUp, startOfAuthority, type RecordGroup, type Zone } from './zone.ts';

/** The size of the largest query. One question with EDNS options and padding is far below it. */
export const maxQueryBytes = 4096;

const headerBytes = 12;
const responseBit = 0x8000;
const opcodeBits = 0x7800;
const rcodes = { formatError: 1, serverFailure: 2, unknownName: 3, notImplemented: 4, refused: 5 };
/** The largest EDNS answer over UDP. It avoids fragmentation, and limits what a forged sender address can amplify. */
const maxUdpBytes = 1232;

/**
 * Returns the response to a message, or undefined if it must get none. Without a zone, the member does not know the catalog yet and
 * answers SERVFAIL, so that the resolver asks another one.
 */
export function answerQuery(message: Buffer, transport: 'udp' | 'tcp', zone: Zone | undefined): Buffer | undefined {
  // Answering a response could start an endless exchange with another server.
  if (message.length < headerBytes || message.readUInt16BE(2) & responseBit) return undefined;
  const flags = message.readUInt16BE(2) & (opcodeBits | RECURSION_DESIRED);
  const header = { type: 'response', id: message.readUInt16BE(0) } as const;
  if (flags & opcodeBits) return encode({ ...header, flags: flags | rcodes.notImplemented });
  const query = parse(message);
  if (!query) return encode({ ...header, flags: flags | rcodes.formatError });
  const { question, edns } = query;
  const empty = { ...header, flags, questions: [question], additionals: edns ? [ednsRecord(edns)] : [] };
  if (edns && edns.ednsVersion !== 0) return encode(empty);
  if (question.class !== 'IN' || /^[AI]XFR$/u.test(question.type)) return encode({ ...empty, flags: flags | rcodes.refused });
  const found = zone && lookUp(zone, question.name, question.type);
  if (found === 'other-zone') return encode({ ...empty, flags: flags | rcodes.refused });
  if (found === undefined || found === 'other-datacenter') return encode({ ...empty, flags: flags | rcodes.serverFailure });
  const authoritative = flags | AUTHORITATIVE_ANSWER | (found === 'unknown-name' ? rcodes.unknownName : 0);
  if (found === 'unknown-name' || found.length === 0)
    return encode({ ...empty, flags: authoritative, authorities: [startOfAuthority] });
  const maxBytes = transport === 'tcp' ? 65_535 : Math.min(Math.max(edns?.udpPayloadSize ?? 0, 512), maxUdpBytes);
  return encode(filled({ ...empty, flags: authoritative }, found, maxBytes));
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

function ednsRecord({ ednsVersion }: OptAnswer): OptAnswer {
  // The extended code 1 is BADVERS (RFC 6891).
  const extendedRcode = ednsVersion === 0 ? 0 : 1;
  return {
    type: 'OPT',
    name: '.',
    udpPayloadSize: maxUdpBytes,
    extendedRcode,
    ednsVersion: 0,
    flags: 0,
    flag_do: false,
    options: [],
  };
}

/** Adds as many records as fit, and sets TC if some are left out. */
function filled(
  empty: Packet & { flags: number; additionals: Answer[] },
  groups: readonly RecordGroup[],
  maxBytes: number,
): Packet {
  const answers: Answer[] = [];
  const extras = new Map<string, Answer>();
  let bytes = encodingLength(empty);
  for (const [answer, ...additionals] of groups) {
    const added = additionals.filter(({ name }) => !extras.has(name));
    bytes += encodingLength({ answers: [answer, ...added] }) - headerBytes;
    if (bytes > maxBytes) break;
    answers.push(answer);
    for (const record of added) extras.set(record.name, record);
  }
  const flags = empty.flags | (answers.length < groups.length ? TRUNCATED_RESPONSE : 0);
  return { ...empty, flags, answers, additionals: [...extras.values(), ...empty.additionals] };
}
