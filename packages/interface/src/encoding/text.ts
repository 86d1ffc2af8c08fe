// This package compiles without DOM and Node types, so it declares these two globals itself. Every supported runtime has them.
declare const TextEncoder: new () => { encode(text: string): Uint8Array };
declare const TextDecoder: new (
  label: string,
  options: { fatal: boolean; ignoreBOM: boolean },
) => { decode(bytes: Uint8Array): string };

// This must fail before a dependency does so without advice. It is a plain error, because the package's own errors may not be loaded yet.
if (typeof TextEncoder !== 'function' || typeof TextDecoder !== 'function')
  throw new Error(
    "Quorate needs the globals TextEncoder and TextDecoder, which Jest's jsdom environment hides. Begin the test file with the comment /** @jest-environment node */.",
  );

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

// Up to this length, copying ASCII characters in a loop is faster than calling TextEncoder.
const maxShortLength = 32;

/** Encodes a string as UTF-8. The caller owns the result. */
export function encodeText(text: string): Uint8Array {
  const { length } = text;
  if (length > maxShortLength) return encoder.encode(text);
  const bytes = new Uint8Array(length);
  for (let i = 0; i < length; i++) {
    const code = text.charCodeAt(i);
    if (code > 0x7f) return encoder.encode(text);
    bytes[i] = code;
  }
  return bytes;
}

/** Decodes UTF-8 bytes. Returns undefined if they are not valid UTF-8. */
export function decodeText(bytes: Uint8Array): string | undefined {
  try {
    return decoder.decode(bytes);
  } catch {
    return undefined; // The only possible error is invalid UTF-8.
  }
}
