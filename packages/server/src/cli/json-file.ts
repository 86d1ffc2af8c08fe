import { readFileSync } from 'node:fs';
import { decodeFile, notUtf8 } from './decode-file.ts';

/**
 * The parsed content of a JSON file, or why there is none. `problem` continues a sentence that begins with the file's name.
 * `exit` is 74 if the file cannot be read, and 65 if it is not JSON.
 */
export type JsonFile = { readonly value: unknown } | { readonly problem: string; readonly exit: 65 | 74 };

/** Reads a JSON file that the user named. It must be UTF-8, with or without a byte-order mark. */
export function readJsonFile(path: string): JsonFile {
  let bytes: Uint8Array;
  try {
    bytes = readFileSync(path);
  } catch (error) {
    return { problem: `cannot be read (${(error as Error).message})`, exit: 74 };
  }
  if (bytes.length === 0) return { problem: 'is empty', exit: 65 };
  const text = decodeFile(bytes);
  if (text === undefined) return { problem: notUtf8, exit: 65 };
  try {
    return { value: JSON.parse(text) as unknown };
  } catch (error) {
    return { problem: `is not JSON (${(error as Error).message})`, exit: 65 };
  }
}
