import { closeSync, openSync, readSync } from 'node:fs';
import { checkOptionNames } from '@quorate/interface';
import { decodeFile, notUtf8 } from './decode-file.ts';

/** The content of a text file, or why it cannot be read. `bad` continues a sentence that begins with the file's name. */
export type TextFile = { readonly text: string } | { readonly bad: string; readonly missing?: true };

/** The options of {@link readTextFile}. */
export interface TextFileOptions {
  /** The encoding of a file that is not valid UTF-8. By default such a file is refused. */
  readonly fallback?: 'latin1';
}

const maxBytes = 1024 * 1024;

/**
 * Reads a configuration file of at most 1 MiB. It removes a byte-order mark and converts all line endings to LF. It does not
 * throw, but returns errors in `bad`.
 */
export function readTextFile(path: string, options: TextFileOptions = {}): TextFile {
  const { fallback } = checkOptionNames('readTextFile', options, ['fallback']);
  let bytes: Buffer;
  try {
    bytes = readAtMost(path, maxBytes + 1);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ENOTDIR') return { bad: 'does not exist', missing: true };
    return { bad: code === 'EISDIR' ? 'is a directory' : `cannot be read (${message})` };
  }
  if (bytes.length > maxBytes) return { bad: 'is larger than 1 MiB' };
  let text = decodeFile(bytes);
  // The fallback would turn a byte-order mark into letters.
  if (fallback !== undefined && !bytes.includes(0)) text ??= bytes.toString(fallback).replace(/^\xEF\xBB\xBF/u, '');
  if (text === undefined) return { bad: notUtf8 };
  return { text: text.replaceAll(/\r\n?/gu, '\n') };
}

// The path may name a pipe or a device, whose size is unknown.
function readAtMost(path: string, limit: number): Buffer {
  const buffer = Buffer.allocUnsafe(limit);
  const file = openSync(path, 'r');
  try {
    let length = 0;
    for (let count = -1; count !== 0 && length < limit; length += count)
      count = readSync(file, buffer, length, limit - length, null);
    return buffer.subarray(0, length);
  } finally {
    closeSync(file);
  }
}
