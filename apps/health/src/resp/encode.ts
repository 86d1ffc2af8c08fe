/** The version of the protocol that a connection speaks. */
export type RespVersion = 2 | 3;

/** What can be sent. A string is a bulk string, and a number is an integer. RESP2 writes a map and a push as flat arrays. */
export type RespValue =
  | string
  | number
  | null
  | readonly RespValue[]
  | { readonly status: string }
  | { readonly error: string }
  | { readonly map: Readonly<Record<string, RespValue>> }
  | { readonly push: readonly RespValue[] }
  | { readonly nullArray: true };

/** Encodes a value as text that is sent as UTF-8. A request is an array of strings, which is the same in both versions. */
export function encodeResp(value: RespValue, version: RespVersion = 2): string {
  const aggregate = (type: string, length: number, items: readonly RespValue[]): string =>
    `${type}${length}\r\n${items.map((item) => encodeResp(item, version)).join('')}`;
  if (typeof value === 'string') return `$${Buffer.byteLength(value)}\r\n${value}\r\n`;
  if (typeof value === 'number') return `:${value}\r\n`;
  if (value === null) return version === 3 ? '_\r\n' : '$-1\r\n';
  if ('length' in value) return aggregate('*', value.length, value);
  if ('nullArray' in value) return version === 3 ? '_\r\n' : '*-1\r\n';
  if ('status' in value) return `+${oneLine(value.status)}\r\n`;
  if ('error' in value) return `-${oneLine(value.error)}\r\n`;
  if ('push' in value) return aggregate(version === 3 ? '>' : '*', value.push.length, value.push);
  const items = Object.entries(value.map).flat();
  return version === 3 ? aggregate('%', items.length / 2, items) : aggregate('*', items.length, items);
}

/** An error may quote a client's text, in which a line break would begin another reply. */
function oneLine(text: string): string {
  return text.replaceAll(/[\r\n]/gu, ' ');
}
