import { decodeText, isBytes } from '@quorate/interface';

/** Formats a command, reply or state on one line of at most `maxLength` characters, even if it is not plain data. */
export function valueText(value: unknown, maxLength = 200): string {
  const text = wholeText(value);
  return text.length > maxLength ? `${text.slice(0, maxLength - 1)}…` : text;
}

function wholeText(value: unknown): string {
  if (isBytes(value)) return bytesText(value);
  try {
    return value === undefined ? 'undefined' : JSON.stringify(value, (_, part: unknown) => printable(part));
  } catch {
    return '(a value that contains itself)';
  }
}

function printable(value: unknown): unknown {
  if (typeof value === 'function' || typeof value === 'symbol') return `(a ${typeof value})`;
  if (typeof value === 'bigint') return `${value}n`;
  if (typeof value === 'number' && !Number.isFinite(value)) return String(value);
  if (value instanceof Map || value instanceof Set) return [...value];
  return isBytes(value) ? bytesText(value) : value;
}

function bytesText(bytes: Uint8Array): string {
  const text = decodeText(bytes);
  if (text !== undefined && !/\p{C}/u.test(text)) return `<${text}>`;
  return `0x${Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('')}`;
}

/** Describes the first place at which two different JSON values differ. */
export function firstDifference(one: unknown, other: unknown, path: string): string {
  if (!isObject(one) || !isObject(other)) return `${path} is ${valueText(one)} in one and ${valueText(other)} in the other`;
  const key = [...Object.keys(one), ...Object.keys(other)].find(
    (name) => JSON.stringify(one[name]) !== JSON.stringify(other[name]),
  );
  if (key === undefined) return `the keys of ${path} are in a different order`;
  return firstDifference(one[key], other[key], Array.isArray(one) ? `${path}[${key}]` : `${path}.${key}`);
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}
