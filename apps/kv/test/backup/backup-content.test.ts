import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runService } from '@quorate/server/service';
import { encodeBackup, snapshotChunks } from '@quorate/server/internal';
import { expect, onTestFinished, test } from 'vitest';
import { storeFormat, storeInfo } from '../../src/backup/backup-format.ts';
import { migrate } from '../../src/cli/migrate.ts';
import { bumpRevisions } from '../../src/backup/content.ts';
import { readContent } from '../../src/backup/read-content.ts';
import { writeContent } from '../../src/backup/write-content.ts';
import { kvService } from '../../src/kv-service.ts';
import { kvStateMachine } from '../../src/store/index.ts';
import { memberAttributesCommand } from '../../src/store/operations/member-attributes.ts';
import { realMember } from '../fixtures/real-member.ts';

function fileWith(bytes: Uint8Array): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-backup-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'file'), bytes);
  return join(folder, 'file');
}

test('a new cluster gets keys, leases and users, but no members, alarms, tokens or times', async () => {
  const { call, put, machine, replica } = await realMember();
  await call('Lease/LeaseGrant', { ID: -5n, TTL: 60 });
  await put('a', 'v'.repeat(600_000), { lease: -5n });
  await replica.execute(memberAttributesCommand(1, { name: 'old', clientUrls: [] }));
  await call('Auth/UserAdd', { name: 'root', password: 'secret' });
  await call('Auth/UserGrantRole', { user: 'root', role: 'root' });
  await call('Maintenance/Alarm', { action: 1, alarm: 1, memberID: 1n });
  await call('Auth/AuthEnable');
  await call('Auth/Authenticate', { name: 'root', password: 'secret' });
  const content = bumpRevisions(readContent(snapshotChunks(machine.snapshot())), 1e12);
  const restored = kvStateMachine();
  const sink = restored.restore(2);
  for (const chunk of writeContent(content, content.revision)) sink.write(chunk);
  sink.finish();
  const left = ({ store }) => [store.members.size, store.alarms.length, store.auth.tokens.size];
  expect([left(machine), left(restored)].join(' ')).toBe('1,1,1 0,0,0');
  const { keys, ...rest } = readContent(snapshotChunks(restored.snapshot()));
  expect([...keys]).toMatchObject([{ lease: -5n, modRevision: 2, value: { length: 600_000 } }]);
  expect(rest).toMatchObject({
    compacted: 1e12 + 2,
    authEnabled: true,
    leases: [{ id: -5n, ttlSeconds: 60, renewal: 0, renewedMs: 0 }],
    users: [{ passwordHash: machine.store.auth.users.get('root').passwordHash }],
  });
  // A signed token that the old cluster issued after the backup.
  expect(restored.store.auth.isCurrent({ name: 'root', authRevision: machine.store.auth.revision + 1000 })).toBe(false);
});

const backupOf = (state) => Buffer.concat([...encodeBackup(storeInfo('1', 0, 2), state, storeFormat)]);
const ofVersion1 = backupOf(snapshotChunks(kvStateMachine().snapshot()));

async function verify(bytes) {
  let printed = '';
  const print = (text) => void (printed += text);
  await runService(kvService(), { argv: ['verify', fileWith(bytes)], stdout: print, stderr: print });
  return printed;
}

test('the backup of an empty store of version 1 can be read', async () => {
  expect(await verify(ofVersion1)).toContain('is a sound backup (revision: 1, keys: 0)');
});

test.each([
  ['empty', Buffer.alloc(0), 'E_BACKUP_FOREIGN'],
  ['cut off', ofVersion1.subarray(0, 600), 'E_BACKUP_DAMAGED'],
  ['malformed inside', backupOf([Buffer.from('QKV\u0002')]), 'E_BACKUP_DAMAGED'],
  ['of a newer store', backupOf([Buffer.from('QKV\u0009')]), 'E_VERSION'],
])('a file that is %s is refused', async (_what, bytes, code) => {
  expect(await verify(bytes)).toContain(code);
});

test.each([
  ['--now', 'E_FLAG_MISSING'],
  ['--endpoints=HOST --user=root:secret', 'E_FLAG_VALUE'],
  ['--endpoints=http://root:secret@HOST', 'E_URL'],
  ['--endpoints=http://HOST --cacert=ca', 'E_FLAG_CONFLICT'],
  ['--endpoints=HOST -- --storage=memory', 'E_FLAG_CONFLICT'],
  ['--endpoints=HOST', 'E_BACKUP_FILE'],
])('migrate %s is rejected without printing a secret', async (line, code) => {
  const words = line.replace('HOST', new URL((await realMember()).server.urls[0]).host).split(' ');
  await expect(migrate(fileWith(ofVersion1), words, () => undefined)).rejects.toThrow(new RegExp(`^${code}(?!.*secret)`, 'u'));
});
