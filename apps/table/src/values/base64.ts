// `Buffer` belongs to Node, and `atob` and `btoa` work on strings and are slow in Node 20.
const alphabet = Uint8Array.from('ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/', (letter) =>
  letter.charCodeAt(0),
);
const sextets = new Uint8Array(128);
for (const [sextet, code] of alphabet.entries()) sextets[code] = sextet;
const paddingCode = 61;
const decoder = new TextDecoder();

/** Returns how many bytes a padded base64 text stands for. */
export function base64Length(text: string): number {
  return (text.length / 4) * 3 - (text.endsWith('==') ? 2 : text.endsWith('=') ? 1 : 0);
}

/** Whether a text is padded base64 whose unused last bits are zero, so that no other text stands for the same bytes. */
export function isCanonicalBase64(text: string): boolean {
  if (text.length % 4 !== 0 || /[^A-Za-z0-9+/=]/.test(text)) return false;
  const padding = text.indexOf('=');
  return padding < 0 || /^(?:[AQgw]==|[AEIMQUYcgkosw048]=)$/.test(text.slice(Math.max(padding - 1, 0)));
}

/** Decodes canonical base64. */
export function bytesOfBase64(text: string): Uint8Array {
  const bytes = new Uint8Array(base64Length(text));
  for (let from = 0, to = 0; from < text.length; from += 4, to += 3) {
    const bits =
      (sextetAt(text, from) << 18) |
      (sextetAt(text, from + 1) << 12) |
      (sextetAt(text, from + 2) << 6) |
      sextetAt(text, from + 3);
    bytes[to] = bits >> 16;
    if (to + 1 < bytes.length) bytes[to + 1] = bits >> 8;
    if (to + 2 < bytes.length) bytes[to + 2] = bits;
  }
  return bytes;
}

export function base64OfBytes(bytes: Uint8Array): string {
  const codes = new Uint8Array(Math.ceil(bytes.length / 3) * 4);
  for (let from = 0, to = 0; from < bytes.length; from += 3, to += 4) {
    const bits = ((bytes[from] ?? 0) << 16) | ((bytes[from + 1] ?? 0) << 8) | (bytes[from + 2] ?? 0);
    codes[to] = codeOf(bits >> 18);
    codes[to + 1] = codeOf(bits >> 12);
    codes[to + 2] = from + 1 < bytes.length ? codeOf(bits >> 6) : paddingCode;
    codes[to + 3] = from + 2 < bytes.length ? codeOf(bits) : paddingCode;
  }
  return decoder.decode(codes);
}

function sextetAt(text: string, index: number): number {
  return sextets[text.charCodeAt(index)] ?? 0;
}

function codeOf(bits: number): number {
  return alphabet[bits & 63] ?? 0;
}
