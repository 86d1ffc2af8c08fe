import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { readJsonFile } from '../../src/cli/json-file.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-json-file-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function read(bytes: Uint8Array | string): ReturnType<typeof readJsonFile> {
  const path = join(folder, 'file.json');
  writeFileSync(path, bytes);
  return readJsonFile(path);
}

const value = { machine: 'größer als µ', rows: [1, 2] };
const text = JSON.stringify(value, undefined, 2);
const littleEndian = (written: string): Buffer => Buffer.from(written, 'utf16le');

describe('a JSON file that a user names', () => {
  test.each([
    ['UTF-8', Buffer.from(text)],
    ['UTF-8 with a byte-order mark', Buffer.from(`\uFEFF${text}`)],
    ['lines that end with CRLF', Buffer.from(text.replaceAll('\n', '\r\n'))],
  ])('is read where it was saved as %s', (_how, bytes) => {
    expect(read(bytes)).toEqual({ value });
  });

  test.each([
    ['an empty file', '', /^is empty$/],
    ['no JSON', 'no JSON', /^is not JSON \(Unexpected token/],
    ['half a file', text.slice(0, 20), /^is not JSON \(/],
    ['a legacy code page', Buffer.from(text, 'latin1'), /^is not UTF-8 text; save it as UTF-8/],
    ['UTF-16', littleEndian(`\uFEFF${text}`), /^is not UTF-8 text; .*PowerShell/],
    ['UTF-16 without a byte-order mark', littleEndian('[1]'), /^is not UTF-8 text/],
  ])('is refused with the cause: %s', (_what, bytes, problem) => {
    expect(read(bytes)).toEqual({ problem: expect.stringMatching(problem), exit: 65 });
  });

  test('is refused with exit code 74 where it cannot be read', () => {
    const missing = readJsonFile(join(folder, 'missing.json'));
    expect(missing).toEqual({ problem: expect.stringMatching(/^cannot be read \(ENOENT/), exit: 74 });
  });
});
