import { mkdirSync, mkdtempSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { firstStartFlags } from '../../src/flags/first-start-flags.ts';
import type { ResolvedFlags } from '../../src/flags/resolve-flags.ts';
import { registerService } from '../fixtures/register-service.ts';

type Texts = Readonly<Record<string, string>>;

const image = { QUORATE_DEFAULT_DATA_DIR: 'volume', QUORATE_DEFAULT_HOST: 'b.test', QUORATE_DEFAULT_LISTEN_HOST: '0.0.0.0' };

function resolve(flags: Texts, imported: Texts, env: Texts = image): ResolvedFlags {
  const values = new Map(Object.entries(imported).map(([name, text]) => [name, { text, origin: `${name} in the file` }]));
  const argv = ['--insecure', ...Object.entries(flags).map(([name, text]) => `--${name}=${text}`)];
  return firstStartFlags(
    { defaults: { ...registerService.defaults, clientSchemes: ['http', 'https'] }, importer: { read: () => ({ values }) } },
    { argv, env },
  );
}

const cluster = { 'initial-cluster': 'a=tcp://a.test:1001,b=tcp://peer.test:1002,c=tcp://c.test:1003' };

describe.each(['flags', 'imported settings'])("the deployment's defaults complete %s", (source) => {
  test.each<[Texts, object]>([
    [{}, { name: 'default', dataDir: 'volume', listenClientUrls: ['http://0.0.0.0:7079'] }],
    [{ 'data-dir': 'mine' }, { dataDir: 'mine', advertiseClientUrls: ['http://b.test:7079'] }],
    [cluster, { name: 'b', listenPeerUrls: ['tcp://0.0.0.0:1002'], advertiseClientUrls: ['http://peer.test:7079'] }],
    [
      { ...cluster, name: 'c' },
      { name: 'c', initialAdvertisePeerUrls: ['tcp://c.test:1003'] },
    ],
    [{ ...cluster, 'listen-peer-urls': 'tcp://127.0.0.1:9' }, { listenPeerUrls: ['tcp://127.0.0.1:9'] }],
    [{ 'initial-cluster': 'default=http://a.test:1001' }, { name: 'default' }],
    [{ 'listen-client-urls': 'http://0.0.0.0:9' }, { advertiseClientUrls: ['http://b.test:9'] }],
    [{ 'advertise-client-urls': 'http://proxy.test:9' }, { advertiseClientUrls: ['http://proxy.test:9'] }],
  ])('%o', (given, expected) => {
    const { flags, problems, warnings } = source === 'flags' ? resolve(given, {}) : resolve({}, given);
    expect({ flags, problems }).toMatchObject({ flags: expected, problems: [] });
    expect(warnings.join()).not.toContain('QUORATE_DEFAULT');
  });
});

test('an imported certificate turns the default listener to https', () => {
  expect(resolve({}, { 'cert-file': 'a.crt' }).flags.listenClientUrls).toEqual(['https://0.0.0.0:7079']);
});

test('data in the default directory stops a start with an imported one, until either advice is followed', () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-defaults-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [former, chosen] = [join(folder, 'former'), join(folder, 'chosen')];
  mkdirSync(former);
  writeFileSync(join(former, 'identity'), JSON.stringify({ clusterId: 'c', member: 1, name: 'default' }));
  const problems = (flags: Texts = {}) => resolve(flags, { 'data-dir': chosen }, { QUORATE_DEFAULT_DATA_DIR: former }).problems;
  expect(problems()).toMatchObject([{ code: 'E_DATA_DIR', exit: 78 }]);
  for (const path of [former, chosen]) {
    expect(problems()[0]?.text).toContain(path);
    expect(problems({ 'data-dir': path })).toEqual([]);
  }
  renameSync(former, chosen);
  expect(problems()).toEqual([]);
  symlinkSync(chosen, former, 'junction');
  expect(problems()).toEqual([]);
});
