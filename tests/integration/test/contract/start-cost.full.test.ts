import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { preload } from './calls.ts';
import { row, small, started } from './cells.ts';

// An import of node:http reads all its exports, and the getter of WebSocket loads undici.
row(
  'serves a write without loading undici',
  (subject) => subject,
  async (cell) => {
    const folder = mkdtempSync(join(tmpdir(), 'quorate-loaded-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const file = join(folder, 'loaded');
    const { first } = await started(cell, { nodeFlags: [preload('loaded-builtins', { file })] });
    await cell.subject.write(first, small('key'));
    await first.end('SIGTERM');
    const loaded = readFileSync(file, 'utf8').split('\n');
    expect(loaded).toContain('NativeModule http');
    expect(loaded.filter((name) => name.includes('undici'))).toEqual([]);
  },
);
