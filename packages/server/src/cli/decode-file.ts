const utf8 = new TextDecoder('utf-8', { fatal: true });

/** Why {@link decodeFile} has refused a file. It continues a sentence that begins with the file's name. */
export const notUtf8: string =
  'is not UTF-8 text; save it as UTF-8 (in a spreadsheet: as CSV UTF-8; in Windows PowerShell: with Out-File -Encoding utf8)';

/** Returns the text of a file without its byte-order mark, or undefined if it is not UTF-8 text. */
export function decodeFile(bytes: Uint8Array): string | undefined {
  try {
    // The zero bytes of UTF-16 and of binary files are valid UTF-8.
    return bytes.includes(0) ? undefined : utf8.decode(bytes);
  } catch {
    return undefined;
  }
}
