import { about, ApiError, invalid, invalidParameter } from '../errors.ts';
import { isCanonicalBase64 } from './base64.ts';
import { canonicalNumber } from './numbers.ts';
import { maxDepth } from './size.ts';
import { excerpt, utf8Length } from './text.ts';
import { newItem } from './value.ts';
import type { Item, Value } from './value.ts';

const maxNameBytes = 65_535;
const loneSurrogate = /\p{Surrogate}/u;

/** Returns the canonical form of an attribute value from untrusted JSON. Throws a `ValidationException` or `SerializationException`. */
export function checkValue(json: unknown): Value {
  return valueAt(json, 1);
}

/** Like {@link checkValue}, for attributes by name. It does not check the item's size. */
export function checkItem(json: unknown): Item {
  return attributesAt(json, 1);
}

/** Returns the name if an attribute can have it. Throws a `ValidationException` otherwise. */
export function checkAttributeName(name: string): string {
  if (name === '') throw invalidParameter('Empty attribute name');
  if (utf8Length(textOf(name)) > maxNameBytes)
    throw invalidParameter('Attribute name is too large, must be less than 65536 bytes');
  return name;
}

function attributesAt(json: unknown, depth: number): Item {
  const fields = objectOf(json);
  const item = newItem();
  for (const name of Object.keys(fields)) {
    checkAttributeName(name);
    item[name] = valueAt(fields[name], depth);
  }
  return item;
}

function valueAt(json: unknown, depth: number): Value {
  if (depth > maxDepth) {
    throw invalid(
      'Nesting Levels have exceeded supported limits: Attributes in the item have nested levels beyond supported limit',
    );
  }
  const fields = objectOf(json ?? {});
  let value: Value | undefined;
  for (const type in fields) {
    // As everywhere in a request, a field that is null or unknown counts as absent.
    const found = fields[type] === null ? undefined : typedValue(type, fields[type], depth);
    if (found === undefined) continue;
    if (value !== undefined) {
      throw invalid(
        'Supplied AttributeValue has more than one datatypes set, must contain exactly one of the supported datatypes',
      );
    }
    value = found;
  }
  if (value === undefined) throw invalid('Supplied AttributeValue is empty, must contain exactly one of the supported datatypes');
  return value;
}

function typedValue(type: string, json: unknown, depth: number): Value | undefined {
  switch (type) {
    case 'S':
      return { S: textOf(json) };
    case 'N':
      return { N: numberOf(json) };
    case 'B':
      return { B: binaryOf(json) };
    case 'BOOL':
      return { BOOL: booleanOf(json) };
    case 'NULL':
      if (!booleanOf(json)) throw invalidParameter('Null attribute value types must have the value of true');
      return { NULL: true };
    case 'L':
      return { L: listOf(json).map((element) => valueAt(element, depth + 1)) };
    case 'M':
      return { M: attributesAt(json, depth + 1) };
    case 'SS':
      return { SS: checkSet(type, listOf(json).map(textOf)) };
    case 'NS':
      return { NS: checkSet(type, listOf(json).map(numberOf)) };
    case 'BS':
      return { BS: checkSet(type, listOf(json).map(binaryOf)) };
    default:
      return undefined;
  }
}

/** The odd grammar and spacing of these messages are DynamoDB's. */
function checkSet(type: 'SS' | 'NS' | 'BS', elements: string[]): string[] {
  if (elements.length === 0) {
    throw about(
      type === 'NS' ? 'number' : undefined,
      invalidParameter(
        type === 'BS' ? 'Binary sets should not be empty' : `An ${type === 'SS' ? 'string' : 'number'} set  may not be empty`,
      ),
    );
  }
  if (new Set(elements).size === elements.length) return elements;
  if (type === 'NS') throw about('duplicates', invalid('Input collection contains duplicates'));
  const listed = `[${excerpt(elements.join(', '))}]${type === 'BS' ? 'of type BS' : ''}`;
  throw about('duplicates', invalidParameter(`Input collection ${listed} contains duplicates.`));
}

function textOf(json: unknown): string {
  if (typeof json !== 'string') throw wrongScalar(json, 'String');
  if (loneSurrogate.test(json)) throw invalidParameter('A string contains a lone surrogate, which UTF-8 cannot encode');
  return json;
}

function numberOf(json: unknown): string {
  return canonicalNumber(textOf(json));
}

function binaryOf(json: unknown): string {
  if (typeof json !== 'string') {
    throw typeof json === 'object'
      ? wrongScalar(json, 'ByteBuffer', 'nio')
      : malformed('only base-64-encoded strings are convertible to bytes');
  }
  if (json.length % 4 !== 0) throw malformed(`Base64 encoded length is expected a multiple of 4 bytes but found: ${json.length}`);
  if (!isCanonicalBase64(json)) throw malformed('Invalid last non-pad Base64 character dectected');
  return json;
}

function booleanOf(json: unknown): boolean {
  if (typeof json === 'boolean') return json;
  if (typeof json !== 'string') throw wrongScalar(json, 'Boolean');
  // DynamoDB takes these strings too.
  if (!/^(?:true|yes|1|false|no|0)$/i.test(json)) throw malformed('Unexpected token received from parser');
  return /^[ty1]/i.test(json);
}

function listOf(json: unknown): readonly unknown[] {
  if (Array.isArray(json)) return json;
  throw malformed(typeof json === 'object' ? 'Start of structure or map found where not expected' : 'Unexpected field type');
}

function objectOf(json: unknown): Readonly<Record<string, unknown>> {
  if (Array.isArray(json)) throw malformed('Start of list found where not expected');
  if (typeof json !== 'object' || json === null) throw malformed('Unexpected value type in payload');
  return json as Record<string, unknown>;
}

function wrongScalar(json: unknown, expected: string, javaPackage = 'lang'): ApiError {
  if (Array.isArray(json)) return malformed(`Unrecognized collection type class java.${javaPackage}.${expected}`);
  if (typeof json === 'object' && json !== null) return malformed('Start of structure or map found where not expected');
  const token = typeof json === 'number' ? (Number.isInteger(json) ? 'NUMBER' : 'DECIMAL') : String(json).toUpperCase();
  return malformed(`${token}_VALUE cannot be converted to ${expected}`);
}

function malformed(message: string): ApiError {
  return new ApiError('SerializationException', message);
}
