import { expect, test, vi } from 'vitest';
import { Podman } from './podman.ts';

const members = ['n1', 'n2', 'n3'];
const publishedPorts = [2379, 22_379, 32_379];

test('the members of compose.yaml become healthy, keep their data, and take a backup', { timeout: 1_800_000 }, async () => {
  const podman = new Podman();
  await podman.importBase();
  await podman.build(members.map((name) => `quorate-${name}`));
  await podman.serve();
  // Podman leaves the schedule of health checks to systemd, which its namespace lacks.
  const checkHealth = (name: string) => podman.command('healthcheck', 'run', `quorate-${name}-1`);
  const up = (...names: string[]) => podman.compose('up', '--detach', '--no-build', '--pull=never', ...names);
  const startAll = async (): Promise<void> => {
    await up();
    for (const name of members) await vi.waitFor(() => checkHealth(name), { timeout: 120_000, interval: 500 });
  };
  const etcdctl = (port: number, ...words: string[]) =>
    podman.onHost('etcdctl', `--endpoints=127.0.0.1:${port}`, '--dial-timeout=30s', '--command-timeout=30s', ...words);

  await up('n1');
  await vi.waitFor(() => podman.onHost('curl', '--fail', 'http://127.0.0.1:2379/livez'), { timeout: 120_000, interval: 500 });
  await expect(checkHealth('n1'), 'a member without a quorum').rejects.toMatchObject({ stdout: 'unhealthy\n' });
  await startAll();

  for (const [ending, exitCode] of [
    ['stop', '0'],
    ['kill', '137'],
  ] as const) {
    await etcdctl(2379, 'put', ending, 'kept');
    await podman.compose(ending);
    for (const name of members) expect(await podman.command('wait', `quorate-${name}-1`)).toBe(exitCode);
    // New containers have only the volumes of the old ones.
    await podman.compose('down');
    await startAll();
    for (const port of publishedPorts) expect(await etcdctl(port, 'get', ending)).toBe(`${ending}\nkept`);
  }

  const backup = (path: string) => podman.compose('exec', '-T', 'n1', 'quorate-kv', 'backup', path);
  const refusal = { code: 74, stderr: expect.stringContaining('This user can write in /var/lib/quorate.') };
  await expect(backup('kv.backup')).rejects.toMatchObject(refusal);
  await backup('/var/lib/quorate/kv.backup');
  expect(await podman.compose('cp', 'n1:/var/lib/quorate/kv.backup', '-')).toContain('kept');
  const restore = ['quorate-kv', 'restore', '/var/lib/quorate/kv.backup', '--name=n1', '--data-dir=/var/lib/quorate/restored'];
  await podman.compose('exec', '-T', 'n1', ...restore, '--initial-advertise-peer-urls=tcp://n1:2380');
  // Without Compose the root is not read-only, so the system reports another error.
  const inImage = (line: string) => podman.command('run', '--network=none', 'quorate-n1', ...line.split(' '));
  for (const line of ['kv backup kv.backup', 'bench calibrate --json result.json', 'sim campaign --out campaign'])
    await expect(inImage(line), line).rejects.toMatchObject(refusal);
});
