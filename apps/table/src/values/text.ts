const notAscii = /[\u0080-\uffff]/;
const maxExcerptLength = 1000;

/** Returns the length in UTF-8 of a string without lone surrogates. */
export function utf8Length(text: string): number {
  let bytes = text.length;
  // For all but short strings, the regular expression is faster than the loop.
  if (bytes > 16 && !notAscii.test(text)) return bytes;
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    if (code >= 0x80) bytes += code < 0x800 || isSurrogate(code) ? 1 : 2;
  }
  return bytes;
}

/** Compares strings as their UTF-8 bytes compare. JavaScript's own order differs: it puts surrogates below U+E000. */
export function compareTexts(a: string, b: string): number {
  const length = Math.min(a.length, b.length);
  for (let i = 0; i < length; i++) {
    const x = a.charCodeAt(i);
    const y = b.charCodeAt(i);
    if (x !== y) return Math.sign((isSurrogate(x) ? x + 0x10000 : x) - (isSurrogate(y) ? y + 0x10000 : y));
  }
  return Math.sign(a.length - b.length);
}

/** Shortens input that an error message repeats. */
export function excerpt(text: string): string {
  if (text.length <= maxExcerptLength) return text;
  return `${text.slice(0, maxExcerptLength).replace(/\p{Surrogate}$/u, '')}...`;
}

function isSurrogate(code: number): boolean {
  return (code & 0xf800) === 0xd800;
}
