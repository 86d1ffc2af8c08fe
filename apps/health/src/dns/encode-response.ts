import { encode, TRUNCATED_RESPONSE, type Answer, type Packet } from 'dns-packet';
import type { RecordGroup } from './zone.ts';

const headerBytes = 12;
/** A pointer has 14 bits for its offset (RFC 1035, section 4.1.4), and must also reach the second label of a name. */
const maxOffset = 0x3fff - 64;

/** A response without answers. Its only additional record is that of EDNS. */
export type EmptyResponse = Packet & { readonly flags: number; readonly additionals: Answer[] };

/** How much a response may hold. */
export interface Limits {
  readonly maxBytes: number;
  readonly maxGroups: number;
}

/**
 * Encodes a response with as many groups as the limits allow. If some are left out and `setsTc` is true, it sets the TC flag.
 *
 * `dns-packet` cannot compress names, so this replaces the name of each record with a pointer to the question, or to the data of the
 * answer that introduced it. Names within data stay whole, as RFC 2782 demands for SRV.
 */
export function encodeResponse(empty: EmptyResponse, groups: readonly RecordGroup[], limits: Limits, setsTc: boolean): Buffer {
  const head = encode({ ...empty, additionals: [] });
  const tail = empty.additionals.map((record) => encodeRecord(record, new Map()));
  const offsets = new Map(empty.questions?.map(({ name }) => [name, headerBytes]));
  const answers: Buffer[] = [];
  const extras = new Map<string, Buffer[]>();
  let answersEnd = head.length;
  let bytes = head.length + lengthOf(tail);
  for (const [record, ...additionals] of groups.slice(0, limits.maxGroups)) {
    const answer = encodeRecord(record, offsets);
    const target = targetOf(record);
    // The target ends the record. It has a length byte for each label instead of the dots, and a final zero.
    const offset = answersEnd + answer.length - (target?.length ?? 0) - 2;
    if (target !== undefined && offset <= maxOffset && !offsets.has(target)) {
      const parentStart = target.indexOf('.') + 1;
      offsets.set(target, offset).set(target.slice(parentStart), offset + parentStart);
    }
    const added = additionals.filter(({ name }) => !extras.has(name));
    const encoded = added.map((one) => [one.name, encodeRecord(one, offsets)] as const);
    bytes += answer.length + lengthOf(encoded.map(([, one]) => one));
    if (bytes > limits.maxBytes) break;
    answers.push(answer);
    answersEnd += answer.length;
    for (const [name, one] of encoded) extras.set(name, [...(extras.get(name) ?? []), one]);
  }
  if (setsTc && answers.length < groups.length) head.writeUInt16BE(head.readUInt16BE(2) | TRUNCATED_RESPONSE, 2);
  // The name servers that follow an SOA record belong to the authority section.
  const answerCount = groups[0]?.[0].type === 'SOA' ? 1 : answers.length;
  const additionals = [...extras.values(), tail].flat();
  head.writeUInt16BE(answerCount, 6);
  head.writeUInt16BE(answers.length - answerCount, 8);
  head.writeUInt16BE(additionals.length, 10);
  return Buffer.concat([head, ...answers, ...additionals]);
}

/** Replaces the record's name with a pointer or, failing that, all of it but the first label. */
function encodeRecord(record: Answer, offsets: ReadonlyMap<string, number>): Buffer {
  const keptBytes = offsets.has(record.name) ? 0 : record.name.indexOf('.') + 1;
  const offset = offsets.get(record.name.slice(keptBytes));
  if (offset === undefined) return encode({ answers: [record] }).subarray(headerBytes);
  // The pointer is one byte longer than the zero that ends a name, so the name moves into the last byte of the discarded header.
  const bytes = encode({ answers: [{ ...record, name: record.name.slice(0, keptBytes) }] }).subarray(headerBytes - 1);
  bytes.copyWithin(0, 1, keptBytes + 1).writeUInt16BE(0xc000 | offset, keptBytes);
  return bytes;
}

function targetOf(record: Answer): string | undefined {
  if (record.type === 'SRV') return record.data.target.replace(/\.$/u, '');
  return record.type === 'CNAME' || record.type === 'NS' ? record.data : undefined;
}

function lengthOf(records: readonly Buffer[]): number {
  return records.reduce((bytes, record) => bytes + record.length, 0);
}
