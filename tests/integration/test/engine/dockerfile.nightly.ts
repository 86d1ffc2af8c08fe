import { execFile, execFileSync } from 'node:child_process';
import { cpSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { scratch } from '../../../../apps/table/test/server/client.ts';
import { root } from '../../../../tooling/setup/repository.mjs';
import { eventually, planned, small } from '../contract/cells.ts';
import { table } from '../contract/subjects/table.ts';

test("the Dockerfile's steps install a table service that runs on RocksDB", { timeout: 900_000 }, async () => {
  const image = scratch();
  const [source, prefix] = [join(image, 'source'), join(image, 'opt/quorate')];
  const text = readFileSync(join(root, 'deploy/Dockerfile'), 'utf8').replaceAll('\\\n', '');
  const [, major, buildStage = ''] = /^FROM node:(\d+)\S* AS build$(.*?)^FROM/msu.exec(text) ?? [];
  const node = process.execPath;
  expect(major).toBe('26');
  const path = [join(prefix, 'bin'), dirname(node), process.env['PATH']].join(delimiter);

  for (const file of execFileSync('git', ['ls-files'], { cwd: root, encoding: 'utf8' }).trim().split('\n'))
    cpSync(join(root, file), join(source, file));
  // npm's variables describe the script that runs this test.
  const inherited = Object.entries(process.env).filter(([name]) => !/^npm_(?!config_registry)|^INIT_CWD$/u.test(name));
  const env = { ...Object.fromEntries(inherited), PATH: path };
  for (const step of buildStage.match(/(?<=^RUN ).+/gmu) ?? [])
    await promisify(execFile)('sh', ['-c', step.replaceAll(/\/packed|\/opt\/quorate/gu, `${image}$&`)], { cwd: source, env });
  // The second stage has only the prefix.
  rmSync(source, { recursive: true });

  const entry = ['env', `PATH=${path}`, join(root, 'deploy/entrypoint.sh'), 'table', '--engine=rocksdb'];
  const launch = { ...table.launch, command: (): string[] => [...entry, ...first.flags()] };
  const { first } = await planned({ subject: { ...table, launch }, protocol: 'raft' });
  await first.serve();
  await table.prepare?.(first);
  await table.write(first, small('a', 'b'));
  expect(await first.end('SIGTERM')).toBe('exit code 0');
  expect(readdirSync(join(first.plan.directory, 'engine'))).toHaveLength(1);
  await first.serve();
  expect(await eventually(() => table.count(first))).toBe(2);
});
