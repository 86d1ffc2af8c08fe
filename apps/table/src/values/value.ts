/**
 * An attribute value as DynamoDB's JSON has it, in canonical form: numbers have no exponent and no leading or trailing zeros, and binary
 * values are padded base64. Equal scalars therefore have equal strings. Values are never modified, so they can be shared.
 */
export type Value =
  | { readonly S: string }
  | { readonly N: string }
  | { readonly B: string }
  | { readonly BOOL: boolean }
  | { readonly NULL: true }
  | { readonly L: readonly Value[] }
  | { readonly M: Item }
  | { readonly SS: readonly string[] }
  | { readonly NS: readonly string[] }
  | { readonly BS: readonly string[] };

export type ValueType = 'S' | 'N' | 'B' | 'BOOL' | 'NULL' | 'L' | 'M' | 'SS' | 'NS' | 'BS';

/** The types that keys can have, and that have an order. */
export type ScalarType = 'S' | 'N' | 'B';

/** Attributes by name. It comes from {@link newItem}, so `__proto__` and `constructor` are names like any other. */
export type Item = Readonly<Record<string, Value>>;

/** A prototype without properties. V8 would keep an object that has no prototype at all in its slow dictionary mode. */
const noProperties = Object.freeze(Object.create(null) as object);

/** Returns an item that inherits nothing, with the attributes of another one if that is given. */
export function newItem(from?: Item): Record<string, Value> {
  return Object.assign(Object.create(noProperties) as Record<string, Value>, from);
}

export function typeOf(value: Value): ValueType {
  for (const type in value) return type as ValueType;
  throw new TypeError('an attribute value has no type');
}
