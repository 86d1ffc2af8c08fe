import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';

/** Returns a new directory, which is deleted after the test. */
export function scratch(): string {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-rocksdb-'));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  return directory;
}

/** Lists the files below a directory whose names match, in order. */
export function filesIn(directory: string, pattern = /./u): string[] {
  const entries = readdirSync(directory, { recursive: true, withFileTypes: true });
  return entries
    .filter((entry) => entry.isFile() && pattern.test(entry.name))
    .map((entry) => join(entry.parentPath, entry.name))
    .toSorted();
}

/** Flips the bit that `choose` picks, given the number of bits in the file. */
export function flip(path: string, choose: (bits: number) => number): void {
  const bytes = readFileSync(path);
  const bit = Math.floor(choose(8 * bytes.length));
  bytes.writeUInt8(bytes.readUInt8(bit >> 3) ^ (1 << (bit & 7)), bit >> 3);
  writeFileSync(path, bytes);
}
