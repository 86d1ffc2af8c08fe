import { readdirSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { runNodeService } from '@quorate/server/service';
import type { MemberFlags } from '@quorate/server/service';
import { expect, test } from 'vitest';
import { tableService } from '../../src/index.ts';
import { settingsOf } from '../../src/server/table-flags.ts';
import { scratch } from './client.ts';

/** Runs a command line that must not start a node, and returns its exit code and output. */
async function run(argv: readonly string[], env: Record<string, string> = {}): Promise<string> {
  const folder = scratch();
  let output = '';
  const print = (text: string): void => void (output += text);
  const code = await runNodeService(tableService(), {
    argv: [...argv, '--data-dir', join(folder, 'data')],
    env,
    stdout: print,
    stderr: print,
  });
  expect(readdirSync(folder)).toEqual([]);
  return `${code} ${output}`;
}

test('the help has the flags of a node, and none that it refuses', async () => {
  const help = await run(['--help']);
  expect(help).toMatch(
    /^0 .*--listen-client-urls \S+ +http:\/\/127.0.0.1:8000 .*--max-request-bytes N +16777216 .*--region .*--access-keys-file/su,
  );
  expect(help).not.toMatch(/standbys|native-urls/u);
  expect(await run(['--version'])).toMatch(/^0 quorate-table \d+\.\d+\.\d+\n$/u);
});

test("members' flags that do not apply are refused by name", async () => {
  expect(await run(['--standbys', 'n4'])).toMatch(/^64 E_FLAG_UNKNOWN: --standbys does not apply/u);
  expect(await run([], { QUORATE_LISTEN_NATIVE_URLS: 'tcp://127.0.0.1:1' })).toMatch(
    /^64 \S+ QUORATE_LISTEN_NATIVE_URLS does not apply/u,
  );
});

test('its own flags are checked', async () => {
  expect(await run(['--partition-bytes', '65535'])).toMatch(/^78 E_FLAG_RANGE: --partition-bytes/u);
  expect(await run(['--engine', 'sqlite'])).toMatch(/^78 \S+ --engine must be one of memory, rocksdb/u);
  expect(await run(['--engine=rocksdb', '--storage=memory'])).toMatch(/^78 E_FLAG_VALUE: --engine rocksdb .*--storage file/mu);
  expect(await run(['--zone', 'z'.repeat(256)])).toMatch(/^78 E_FLAG_VALUE: --zone has 256 characters/u);
});

test('nodes on one host count as one machine, unless --machine says otherwise', () => {
  const machineWith = (flag: string): string =>
    settingsOf({ extra: new Map([['machine', flag]]) } as unknown as MemberFlags).place.machine;
  expect([machineWith(''), machineWith('rack-1')]).toEqual([hostname(), 'rack-1']);
});

test.each([
  ['# nobody\n', 'has no key'],
  ['ann hunter2\nhunter2\n', 'in line 2'],
  ['ann/1 hunter2\n', 'in line 1'],
  ['ann hunter2\r\n\r\nann other\r\n', 'repeats an id in line 3'],
])('the keys file %j is refused without being quoted', async (text, reason) => {
  const file = join(scratch(), 'keys');
  writeFileSync(file, text);
  const output = await run(['--access-keys-file', file]);
  expect(output).toMatch(new RegExp(`^78 E_FLAG_VALUE: --access-keys-file .*${reason}`, 'u'));
  expect(output).not.toContain('hunter2');
});
