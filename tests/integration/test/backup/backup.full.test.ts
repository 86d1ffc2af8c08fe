import { mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { allKeys, control, imageOf, kv, kvProgram, launch, newCluster, post } from '../fixtures/kv-commands.ts';
import { lacksEtcdctl, waitOptions, protocols } from '../fixtures/operated-cluster.ts';

/** A member with some history, and its backup at revision 6. */
async function savedMember() {
  const old = await newCluster('raft', 1);
  await old.serve(1, [], { members: old.members });
  const url = old.url(1);
  await post(url, 'lease/grant', { ID: 7, TTL: 600 });
  for (const key of ['twice', 'twice', 'gone']) await post(url, 'kv/put', { key: btoa(key), value: btoa('in the backup') });
  await post(url, 'kv/put', { key: btoa('leased'), lease: 7 });
  await post(url, 'kv/deleterange', { key: btoa('gone') });
  const backup = old.file('backup');
  await control(url, 'snapshot save', backup).output();
  return { old, backup, before: await allKeys(url) };
}

function damage(path: string): void {
  const bytes = readFileSync(path);
  bytes.write('X', bytes.indexOf('in the backup'));
  writeFileSync(path, bytes);
}

describe.skipIf(lacksEtcdctl)('backups', { timeout: 180_000 }, () => {
  test("one backup restores a cluster of each protocol, which continues above the backup's revision and can grow", async () => {
    const { backup, before } = await savedMember();
    const startedMs = Date.now();
    const restoreAs = async (protocol: string) => {
      const { flags, serve, stop, url, runEtcdctl, add, members } = await newCluster(protocol, 2);
      await Promise.all([1, 2].map((n) => kv('restore', backup, ...flags(n)).output()));
      const [first] = await Promise.all([1, 2].map((n) => serve(n, [], { members })));
      expect(await runEtcdctl('lease timetolive 7 --keys')).toMatch(/TTL\(600s\), remaining\((5\d\d|600)s\).*leased/u);
      expect(first.lastWords()).not.toContain('with different member names');
      const { kvs, header } = await allKeys(url(2));
      expect(kvs).toEqual(before.kvs);
      expect(Number(header.revision)).toBeGreaterThan(startedMs * 1000);
      expect(await control(url(1), 'watch twice --rev=7').refusal()).toContain('required revision has been compacted');
      await runEtcdctl('lease revoke 7');
      await runEtcdctl(`${add(3)} --learner`);
      await serve(3, ['--initial-cluster-state=existing']);
      const after = { kvs: before.kvs.slice(1), header: { revision: String(Number(header.revision) + 1) } };
      await expect.poll(() => allKeys(url(3), { serializable: true }), waitOptions).toMatchObject(after);
      await Promise.all([1, 2, 3].map((n) => stop(n)));
    };
    await Promise.all(protocols.map((protocol) => restoreAs(protocol)));
  });

  test('a second restore of one file repeats no revision of the first, also if the file is from a restored cluster', async () => {
    const { old, backup } = await savedMember();
    const later = old.file('later');
    let highest = 0;
    for (const [i, file] of [backup, backup, later, later].entries()) {
      const { flags, serve, stop, url, members } = await newCluster('raft', 1);
      await kv('restore', file, ...flags(1)).output();
      await serve(1, [], { members });
      const revision = Number((await post(url(1), 'kv/put', { key: btoa('leader') })).header.revision);
      expect(revision).toBeGreaterThan(highest);
      highest = revision;
      if (i === 1) await kv('backup', later, `--endpoints=${url(1)}`).output();
      await stop(1);
    }
  });

  test('quorate-kv backup needs a quorum, unless it gets --serializable', async () => {
    const { serve, stop, url, members, file } = await newCluster('raft', 2);
    await Promise.all([1, 2].map((n) => serve(n, [], { members })));
    await post(url(1), 'kv/put', { key: btoa('a') });
    await stop(2);
    await expect.poll(async () => (await post(url(1), 'maintenance/status', {})).leader ?? '0', waitOptions).toBe('0');
    const backUp = (...more: string[]) => kv('backup', file('backup'), `--endpoints=${url(1)}`, ...more);
    expect(await backUp().refusal()).toMatch(/^74 E_SOURCE: .*add --serializable/u);
    await backUp('--serializable').output();
    expect(await kv('verify', file('backup')).output()).toContain('keys: 1');
  });

  test('a restore overwrites nothing, an unfinished one never serves, and members of different backups refuse each other', async () => {
    const { old, backup } = await savedMember();
    const { flags, plan, start } = await newCluster('zab', 3);
    const { directory } = plan(1);
    mkdirSync(join(directory, 'lost+found'), { recursive: true });
    // The file size limit stops the restore after it has written the identity and the snapshot. A member that started from that
    // state would have an empty store.
    const limited = ['-c', 'ulimit -f 100; exec "$@"', 'sh', process.execPath, kvProgram];
    expect(await launch('sh', [...limited, 'restore', backup, ...flags(1)]).refusal()).toMatch(/^74 E_DISK_FULL/u);
    const refused = start(1);
    expect(`${await refused.ended} ${refused.lastWords()}`).toMatch(/65 .*E_RESTORE_UNFINISHED/su);
    for (const name of readdirSync(directory)) rmSync(join(directory, name), { recursive: true });
    await kv('restore', backup, ...flags(1)).output();
    const image = imageOf(directory);
    expect(await kv('restore', backup, ...flags(1)).refusal()).toMatch(/^78 E_DATA_DIR: .* is not empty/u);
    expect(imageOf(directory)).toEqual(image);

    await old.runEtcdctl('put later write');
    await control(old.url(1), 'snapshot save', old.file('later')).output();
    await kv('restore', old.file('later'), ...flags(2)).output();
    const members = [start(1), start(2)];
    await expect.poll(() => members.map((one) => one.lastWords()).join(), waitOptions).toContain('E_CLUSTER_ID');
  });

  test('verify changes nothing, even after a crash, and finds damage in a journal, a snapshot and a backup', async () => {
    const { old, backup } = await savedMember();
    const { directory } = old.plan(1);
    expect(await kv('verify', directory).refusal()).toMatch(/^78 E_DATA_LOCKED/u);
    await old.stop(1);
    const image = imageOf(directory);
    expect(await kv('verify', directory).output()).toContain('is a sound data directory');
    expect(imageOf(directory)).toEqual(image);
    damage(join(directory, 'journal/0000000000000001.seg'));
    expect(await kv('verify', directory).refusal()).toMatch(/^65 E_JOURNAL_CORRUPT/u);

    rmSync(directory, { recursive: true });
    await kv('restore', backup, '--bump-revision=1000000000', ...old.flags(1)).output();
    const facts = JSON.parse(await kv('inspect', directory, '--json').output());
    expect(facts).toMatchObject({
      protocol: 'raft',
      lastIndex: 1,
      versionInForce: 2,
      revision: 1_000_000_006,
      keys: 2,
      leases: 1,
    });
    for (const name of readdirSync(join(directory, 'snapshots'))) damage(join(directory, 'snapshots', name));
    expect(await kv('verify', directory).refusal()).toMatch(/^65 E_SNAP_DAMAGED/u);

    expect(await kv('inspect', backup).output()).toMatch(/^revision +6$.*^keys +2$/msu);
    damage(backup);
    expect(await kv('verify', backup).refusal()).toMatch(/^65 E_BACKUP_DAMAGED/u);
  });

  test('quorate-kv backup needs root, leaves no file on a full disk, and reads a stopped member without changing it', async () => {
    const { old } = await savedMember();
    const [copy, endpoints] = [old.file('copy'), `--endpoints=${old.url(1)}`];
    await post(old.url(1), 'kv/put', { key: btoa('large'), value: btoa('x'.repeat(200_000)) });
    const limited = ['-c', 'ulimit -f 100; exec "$@"', 'sh', process.execPath, kvProgram];
    expect(await launch('sh', [...limited, 'backup', copy, endpoints]).refusal()).toMatch(/^74 E_BACKUP_FILE: .*free space/u);
    for (const line of ['user add root:secret', 'user grant-role root root', 'auth enable']) await old.runEtcdctl(line);
    expect(await kv('backup', copy, endpoints).refusal()).toMatch(/^74 E_SOURCE: .*--user/u);
    expect(readdirSync(old.file('.')).filter((name) => name.startsWith('copy'))).toEqual([]);
    writeFileSync(old.file('password'), 'secret');
    await kv('backup', copy, endpoints, '--user=root', `--password-file=${old.file('password')}`).output();
    expect(readFileSync(copy, 'latin1').slice(0, 512)).toContain('quorate-kv verify');
    await old.stop(1);
    const image = imageOf(old.plan(1).directory);
    await kv('backup', old.file('offline'), `--data-dir=${old.plan(1).directory}`).output();
    expect(imageOf(old.plan(1).directory)).toEqual(image);
    for (const file of [copy, old.file('offline')])
      expect(await kv('inspect', file).output()).toMatch(/^revision +7$.*^auth enabled +true$/msu);
  });

  test('a new cluster is forced over ZeroMQ', async () => {
    const { old, before } = await savedMember();
    await old.stop(1);
    await old.serve(1, ['--force-new-cluster'], { members: old.members, transport: 'zeromq' });
    const after = await allKeys(old.url(1));
    expect(after.kvs).toEqual(before.kvs);
    expect(after.header.cluster_id).not.toBe(before.header.cluster_id);
  });
});
