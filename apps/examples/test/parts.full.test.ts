import { spawnSync } from 'node:child_process';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { createCluster, serviceProgram } from '@quorate/processes';
import { expect, onTestFinished, test } from 'vitest';

const parts = `--parts=${fileURLToPath(new URL('../parts.config.mjs', import.meta.url))}`;

test('the store runs on all three plug-ins, through a restart, a backup and a restore', async () => {
  const cluster = await createCluster(serviceProgram('kv'), { flags: [parts] });
  onTestFinished(() => cluster.close());
  const [first, second, third] = cluster.members;
  if (first === undefined || second === undefined || third === undefined) throw new Error('the cluster has three members');
  const call = async (url: string, method: string, body: object): Promise<unknown> =>
    (await fetch(`${url}/v3/kv/${method}`, { method: 'POST', body: JSON.stringify({ key: 'YQ==', ...body }) })).json();
  const run = (...argv: string[]): void => {
    const { status, stderr } = spawnSync(process.execPath, [cluster.plan.program, ...argv], { encoding: 'utf8' });
    expect(status, stderr).toBe(0);
  };
  const killAll = () => Promise.all(cluster.members.map((member) => member.end('SIGKILL')));

  await cluster.serve();
  expect(readFileSync(join(cluster.directory, 'n1.log'), 'utf8')).toMatch(/fixed-leader.*ws:\/\/127/u);
  await call(first.url, 'put', { value: 'Yg==' });
  await killAll();
  await cluster.serve();
  expect(await call(second.url, 'range', {})).toMatchObject({ kvs: [{ value: 'Yg==' }] });

  const backup = join(cluster.directory, 'store.backup');
  run('backup', backup, '--endpoints', second.url);
  await call(first.url, 'put', { value: 'Yw==' });
  await killAll();
  run('backup', `${backup}.stopped`, '--data-dir', second.plan.directory, parts);
  for (const member of cluster.members) {
    rmSync(member.plan.directory, { recursive: true });
    run('restore', backup, ...member.flags());
  }
  await cluster.serve();
  expect(await call(third.url, 'range', {})).toMatchObject({ kvs: [{ value: 'Yg==' }] });
});
