import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readAuthToken } from '../../src/cli/auth-token.ts';
import { etcdImporter } from '../../src/cli/etcd-config/importer.ts';

test.each([
  [{ ETCD_AUTH_TOKEN: 'jwt', ETCD_AUTH_TOKEN_TTL: '5' }, ['ETCD_AUTH_TOKEN_TTL']],
  [{ ETCD_AUTO_COMPACTION_MODE: 'revision' }, ['ETCD_AUTO_COMPACTION_MODE']],
  [{ ETCD_AUTH_TOKEN_TTL: '5', ETCD_AUTO_COMPACTION_MODE: 'revision', ETCD_AUTO_COMPACTION_RETENTION: '5' }, []],
])('of %o, %j is logged as ignored', (env, ignored) => {
  const input = { positionals: [], env, given: new Map(), foreign: new Map(), table: [], holdsMember: () => false };
  expect(etcdImporter.read(input).notes?.flatMap((note) => /^ignored: (\w+)/u.exec(note)?.[1] ?? [])).toEqual(ignored);
});

test('a blank line is no JWT secret', () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-secret-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'secret'), '\n');
  expect(() => readAuthToken(`jwt,sign-method=HS256,priv-key=${join(folder, 'secret')}`)).toThrow(/non-empty secret/u);
});
