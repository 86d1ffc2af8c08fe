import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { afterAll, describe, expect, test } from 'vitest';
import { root } from '../repository.mjs';

const lacksNamespaces = process.env['CI'] !== 'true' && spawnSync('unshare', ['--map-root-user', '--mount', 'true']).status !== 0;
const folder = mkdtempSync(join(tmpdir(), 'quorate-bare-'));
afterAll(() => rmSync(folder, { recursive: true }));

function bare(script: string) {
  const settings = { NPM_CONFIG_USERCONFIG: join(folder, 'npmrc'), HTTPS_PROXY: 'proxy' };
  const env = { ...process.env, ...settings, ETCD_NAME: 'n1', PATH: `${process.env['PATH']}:${folder}` };
  writeFileSync(settings.NPM_CONFIG_USERCONFIG, 'fund=false\n');
  const { status, stdout, stderr } = spawnSync('bash', ['.ci/bare', 'sh', '-c', script], { cwd: root, env, encoding: 'utf8' });
  return { status, lines: `${stdout}${stderr}`.trim().split('\n') };
}

describe.skipIf(lacksNamespaces)('the bare machine of CI', () => {
  test('lacks every program that .ci/install lists, on the path and in /usr/sbin, and has the others', () => {
    const programs = execFileSync('bash', ['.ci/install', '--list'], { cwd: root, encoding: 'utf8' }).trim().split('\n');
    for (const name of ['haproxy', 'unlisted']) writeFileSync(join(folder, name), '', { mode: 0o755 });
    const search = `for name in ${programs.join(' ')} unlisted; do PATH=$PATH:/usr/sbin command -v $name; done`;
    expect(bare(search).lines).toEqual([join(folder, 'unlisted')]);
  });

  test("has an ordinary user, the sources and the registry's settings, and passes on the exit code", () => {
    const script =
      'id -u; ls -A ~; cat ~/.npmrc; echo $CI$ETCD_NAME$HTTPS_PROXY; ls -d .git .cache node_modules package.json 2>/dev/null';
    expect(bare(`${script}; exit 3`)).toEqual({ status: 3, lines: ['1000', '.npmrc', 'fund=false', 'proxy', 'package.json'] });
  });
});
