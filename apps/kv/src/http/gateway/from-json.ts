import { createWriter, etcdSchema, writeInt64Big } from '@quorate/codec-protobuf/etcd';
import type { FieldSchema, ProtobufWriter } from '@quorate/codec-protobuf/etcd';
import { isRecord } from '@quorate/runtime/internal';
import { badRequest } from './json-values.ts';

/**
 * Converts a JSON request to protobuf, following proto3's JSON mapping. As in etcd, unknown field names and enum names are
 * ignored. Throws an `RpcError` for an invalid value.
 */
export function fromJson(message: string, value: unknown): Uint8Array {
  const writer = createWriter();
  writeMessage(writer, message, value);
  return writer.finish();
}

function writeMessage(writer: ProtobufWriter, message: string, object: unknown): void {
  if (!isRecord(object)) throw badRequest(`proto: a ${message} must be an object`);
  let oneof: string | undefined;
  for (const field of etcdSchema[message] ?? []) {
    const value = object[field.name] ?? object[field.camelName];
    if (value === undefined || value === null) continue;
    if (field.name !== field.camelName && field.name in object && field.camelName in object)
      throw badRequest(`proto: duplicate field "${field.name}"`);
    if (oneof !== undefined && field.oneof === oneof)
      throw badRequest(`proto: error parsing "${field.name}", oneof ${oneof} is already set`);
    oneof ??= field.oneof;
    if (!field.repeated) writeField(writer, field, value);
    else if (Array.isArray(value)) for (const item of value) writeField(writer, field, item);
    else throw invalid(field);
  }
}

function writeField(writer: ProtobufWriter, field: FieldSchema, value: unknown): void {
  const tag = field.number << 3;
  if (field.kind === 'message') {
    writeMessage(writer.uint32(tag | 2).fork(), field.message, value);
    writer.ldelim();
  } else if (field.kind === 'bytes' || field.kind === 'string') {
    if (typeof value !== 'string' || (field.kind === 'bytes' && !isBase64(value))) throw invalid(field);
    writer.uint32(tag | 2).bytes(Buffer.from(value, field.kind === 'bytes' ? 'base64' : 'utf8'));
  } else if (field.kind === 'bool') {
    if (typeof value !== 'boolean') throw invalid(field);
    writer.uint32(tag).bool(value);
  } else if (field.kind === 'enum' && typeof value === 'string') {
    if (field.names.includes(value)) writer.uint32(tag).uint32(field.names.indexOf(value));
  } else writeInt64Big(writer.uint32(tag), integerOf(field, value));
}

function integerOf(field: FieldSchema, value: unknown): bigint {
  const number = typeof value === 'string' && /^-?\d+(?:\.\d+)?(?:e[+-]?\d+)?$/iu.test(value) ? Number(value) : value;
  const digits = Number.isSafeInteger(number) ? String(number) : value;
  if (typeof digits !== 'string' || !/^-?(?:0|[1-9]\d{0,19})$/u.test(digits)) throw invalid(field);
  const integer = BigInt(digits);
  const bits = field.kind.endsWith('64') ? 64 : 32;
  if (integer !== (field.kind.startsWith('u') ? BigInt.asUintN(bits, integer) : BigInt.asIntN(bits, integer)))
    throw invalid(field);
  return integer;
}

/**
 * Validates base64. Node's decoder skips invalid characters, which would silently write a different key than the client meant.
 */
function isBase64(text: string): boolean {
  const plain = text.replaceAll(/[\r\n]/gu, '');
  const digits = plain.length % 4 === 0 ? plain.slice(0, -2) + plain.slice(-2).replace(/=+$/u, '') : plain;
  return digits.length % 4 !== 1 && !/[^\w+/-]/u.test(digits);
}

function invalid({ kind, camelName }: FieldSchema): Error {
  return badRequest(`proto: invalid value for ${kind} field ${camelName}`);
}
