import { decodeText, encodeText } from '@quorate/interface';

/** Encodes a command or a reply. Undefined becomes no bytes. */
export function encodeJson(value: unknown): Uint8Array {
  return encodeText(JSON.stringify(value) ?? '');
}

/** Decodes what {@link encodeJson} has encoded. Returns undefined for anything else. */
export function decodeJson(bytes: Uint8Array): unknown {
  if (bytes.length === 0) return undefined;
  try {
    return JSON.parse(decodeText(bytes) ?? '');
  } catch {
    return undefined;
  }
}
