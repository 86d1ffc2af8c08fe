import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { lacks } from '../../../tests/support/posix.ts';
import { isOwnCommand, linkCommands } from '../own-commands.mjs';

const file = './dist/kv/bin/quorate-kv.mjs';
let tree = '';

beforeEach(() => {
  tree = realpathSync(mkdtempSync(join(tmpdir(), 'quorate-commands-')));
  for (const folder of ['apps/kv/bin', 'apps/kv/dist', 'dist/kv/bin']) mkdirSync(join(tree, folder), { recursive: true });
  writeFileSync(join(tree, 'apps/kv/bin/quorate-kv.mjs'), "import '../dist/main.js';\n");
  // A copy of an earlier build.
  writeFileSync(join(tree, file), "console.log('old');\n");
});
afterEach(() => rmSync(tree, { recursive: true, force: true }));

test('a command of npx starts what was built last', () => {
  expect(linkCommands(tree, { 'quorate-kv': file })).toBe(false);
  for (const build of ['first', 'second']) {
    writeFileSync(join(tree, 'apps/kv/dist/main.js'), `console.log('${build}');\n`);
    expect(linkCommands(tree, { 'quorate-kv': file })).toBe(true);
    const output = lacks.shebangs ? execFileSync(process.execPath, [join(tree, file)]) : execFileSync(join(tree, file));
    expect(output.toString()).toBe(`${build}\n`);
  }
});

test('npx in another folder gets a package that stands alone', () => {
  expect(isOwnCommand(tree, { npm_command: 'exec', npm_config_local_prefix: tree })).toBe(true);
  expect(isOwnCommand(tree, { npm_command: 'exec', npm_config_local_prefix: tmpdir() })).toBe(false);
  expect(isOwnCommand(tree, { npm_command: 'install', npm_config_local_prefix: tree })).toBe(false);
});
