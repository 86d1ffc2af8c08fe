import { pipeline, Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { decodeFile, notUtf8 } from '@quorate/server/internal';
import { CommandError } from '@quorate/server/service';

type Chunks = AsyncIterable<Buffer>;

/** That of the largest request. */
const maxLineBytes = 16 * 1024 * 1024;
const newline = 10;

export function badLine(name: string, line: number, problem: string): CommandError {
  return new CommandError('E_FORMAT', `${name}, line ${line}: ${problem.replace(/\.?$/u, '.')}`, 65);
}

/** Yields the parsed lines that are not blank, with their numbers. The input may be gzipped. */
export async function* readJsonLines(
  name: string,
  input: Chunks,
): AsyncIterable<{ readonly json: unknown; readonly line: number; readonly bytes: number }> {
  let line = 0;
  try {
    for await (const bytes of splitLines(await decompressed(input))) {
      line++;
      if (bytes.length > maxLineBytes) throw badLine(name, line, 'it is longer than 16 MiB. Give each item a line of its own');
      // Trimming also removes a carriage return.
      const text = decodeFile(bytes)?.trim();
      if (text === undefined) throw badLine(name, line, `the file ${notUtf8}`);
      if (text.startsWith('$ion_')) throw badLine(name, line, 'Amazon Ion is not supported. Export the table as DYNAMODB_JSON');
      if (text !== '') yield { json: JSON.parse(text), line, bytes: bytes.length };
    }
  } catch (error) {
    if (error instanceof SyntaxError)
      throw badLine(name, line, `it is not JSON (${error.message}). Each line must be one whole object`);
    if (!String((error as NodeJS.ErrnoException).code).startsWith('Z_')) throw error;
    throw new CommandError(
      'E_BACKUP_DAMAGED',
      `${name} is truncated or corrupt (${(error as Error).message}). Copy it again.`,
      65,
    );
  }
}

async function decompressed(input: Chunks): Promise<Chunks> {
  const { magic, chunks } = await peek(input);
  // The pipeline destroys its last stream with any error, so the reader gets it and the callback has nothing to do.
  return magic === '1f8b' ? pipeline(Readable.from(chunks, { highWaterMark: 1 }), createGunzip(), () => undefined) : chunks;
}

/** Returns the first two bytes in hexadecimal, and the whole input. */
async function peek(input: Chunks): Promise<{ readonly magic: string; readonly chunks: Chunks }> {
  const iterator = input[Symbol.asyncIterator]();
  let head = Buffer.alloc(0);
  while (head.length < 2) {
    const next = await iterator.next();
    if (next.done === true) break;
    head = Buffer.concat([head, next.value]);
  }
  async function* chunks(): Chunks {
    try {
      yield head;
      yield* { [Symbol.asyncIterator]: () => iterator };
    } finally {
      // A reader that stops within the first chunk would otherwise leave the file open.
      await iterator.return?.();
    }
  }
  return { magic: head.toString('hex', 0, 2), chunks: chunks() };
}

/** It ends after the start of a line that is too long. */
async function* splitLines(chunks: Chunks): Chunks {
  let parts: Buffer[] = [];
  let length = 0;
  for await (const chunk of chunks) {
    let start = 0;
    for (let end = chunk.indexOf(newline); end >= 0; end = chunk.indexOf(newline, start)) {
      yield Buffer.concat([...parts, chunk.subarray(start, end)]);
      [parts, length, start] = [[], 0, end + 1];
    }
    parts.push(chunk.subarray(start));
    length += chunk.length - start;
    if (length > maxLineBytes) break;
  }
  yield Buffer.concat(parts);
}
