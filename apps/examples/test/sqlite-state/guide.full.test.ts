import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts } from '@quorate/processes';
import Sqlite from 'better-sqlite3';
import { expect, onTestFinished, test } from 'vitest';
import { example, scratch } from '../sqlite-storage/example.ts';

const root = join(example, '../../..');
const guide = readFileSync(join(root, 'docs/guides/state-on-disk.md'), 'utf8');
const commands = [...guide.matchAll(/^node (\S+)(.*)$/gmu)].map(([, program = '', words = '']) => [
  join(root, program),
  ...words.split(' ').slice(1),
]);
const [order = [], importing = []] = commands;
const run = (cwd: string, ...words: string[]): string => execFileSync(process.execPath, words, { cwd, encoding: 'utf8' });

test("the guide's program keeps its orders across a restart", async () => {
  const [folder, [port]] = [scratch(), await freePorts(1)];
  for (const output of ['1 tea\n', '2 tea\n1 tea\n'])
    expect(run(folder, ...order, '--url', `tcp://127.0.0.1:${port}`)).toBe(output);
}, 120_000);

test("the guide's program starts from an existing database, with the rows in its WAL", async () => {
  const [folder, [port]] = [scratch(), await freePorts(1)];
  const existing = new Sqlite(join(folder, 'orders.db')).exec(`PRAGMA journal_mode = WAL;
    CREATE TABLE orders (id INTEGER PRIMARY KEY, item TEXT, placed INTEGER); INSERT INTO orders VALUES (7, 'cocoa', 0)`);
  onTestFinished(() => void existing.close());
  expect(run(folder, ...importing, '--url', `tcp://127.0.0.1:${port}`)).toBe('8 coffee\n7 cocoa\n');
  expect(readdirSync(join(folder, 'shop.quorate/state'))).toEqual(['member']);
}, 120_000);

test('the example has the types of the published contract', () => {
  expect(run(join(example, '../sqlite-state'), join(root, 'node_modules/typescript/bin/tsc'))).toBe('');
}, 120_000);
