import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { hasProgram } from '@quorate/processes';
import { expect, test } from 'vitest';
import { blocksRunBy, type ManualShell, openShell, root } from './manual-shell.ts';

/** Follows one page. `next` returns its next shell block. */
type Walkthrough = (shell: ManualShell, next: () => string) => Promise<void>;

const ready = /is ready/u;
const storeWithKey = async ({ start, run }: ManualShell, flags = ''): Promise<void> => {
  await start(`npx quorate-kv ${flags}`, ready);
  await run('etcdctl put saved yes');
};

const [threeMembers = ''] = blocksRunBy(import.meta.url, 'docs/operating/running.md');

const walkthroughs: Readonly<Record<string, Walkthrough>> = {
  async 'docs/start.md'({ start, run }, next) {
    expect(await start(next(), ready)).toContain('default.quorate');
    expect(await run(next())).toMatch(/OK\ngreeting\nhello\n.*"health":"true"/su);
    expect(await start(next(), ready)).toContain('lock.quorate');
    expect(await run(next())).toMatch(/"status":"granted","token":(\d+).*"token":\1\b/su);
  },

  async 'docs/guides/kv.md'(shell, next) {
    await storeWithKey(shell, '--listen-native-urls tcp://127.0.0.1:2378');
    expect(await shell.start(next(), /PUT\ngreeting\nhello/u)).toContain('OK\ngreeting\nhello\n');
    expect(await shell.run(next())).toMatch(/compacted revision 3\nFinished defragmenting/u);
    expect(await shell.start(next(), /"created":true/u)).toContain('"value":"YmFy"');
    const [, program] = /```js\n(.+?)```/su.exec(readFileSync(join(root, 'docs/guides/kv.md'), 'utf8')) ?? [];
    expect(await shell.run(`node --input-type=module <<'END'\n${program}END`)).toContain('true');
  },

  async 'docs/guides/mixing.md'({ start, run, stopAll }, next) {
    expect(await start(next(), /is ready.*\n/u)).toMatch(/ready: zab.*data in memory/u);
    await stopAll();
    await run(next());
    // Fewer, shorter and lighter runs than on the page.
    const briefly =
      '--repeats 1 --seconds 1 --loops open --rate 100 --keys 100 --warm-up 1 --members 1 --failover-trials 0 --detector-seconds 0 --load-steps 0';
    const report = await run(next().replace('--quick', `--quick ${briefly}`));
    for (const system of ['defaults', 'paxos', 'websocket', 'segments', 'all'])
      expect(report).toMatch(new RegExp(`${system}\\b.*\\d`, 'u'));
    expect(await start(next(), /is ready.*\n/u)).toMatch(/ready: multi-paxos.*peers ws:/u);
    expect(await run('etcdctl put mixed yes')).toContain('OK');
    expect(await run(next())).toContain('The total is 1.');
  },

  async 'docs/guides/locks.md'({ run }, next) {
    expect(await run(next())).toMatch(/refuse|reject/u);
  },

  async 'docs/guides/health.md'({ start, run, stopAll }, next) {
    await start(next(), ready);
    expect(await run(next())).toMatch(/"CheckID":"service:web"[^}]*"Status":"passing".*\]true/su);
    await stopAll();
    await start(next(), /(?:is ready.*){3}/su);
    expect(await run('curl -s -X PUT http://127.0.0.1:8502/v1/kv/elected -d yes')).toContain('true');
    const [add = '', ...learner] = next().split('\n');
    await run(add);
    await expect(run(`${learner.join('\n').trim()} --protocol zab`)).rejects.toThrow(/E_PROTOCOL: the cluster runs raft/u);
    await start(learner.join('\n'), ready);
    expect(await run('curl -s http://127.0.0.1:8503/v1/kv/elected?raw')).toContain('yes');
  },

  async 'docs/guides/spaces.md'({ start, run }, next) {
    const [, program] = /```js\n(.+?)```/su.exec(readFileSync(join(root, 'docs/guides/spaces.md'), 'utf8')) ?? [];
    await run(`cat > accounts.mjs <<'END'\n${program}END`);
    expect(await start(next(), /ann has 5\./u)).toContain('Together they have 10.');
  },

  async 'docs/guides/table.md'({ start, run, stopAll }, next) {
    await start(next(), ready);
    await stopAll();
    await start(next(), /(?:is ready.*){3}/su);
    const target = 'X-Amz-Target: DynamoDB_20120810.ListTables';
    expect(await run(`curl -s -H '${target}' -d '{}' http://127.0.0.1:8003`)).toContain('{"TableNames":[]}');
  },

  async 'docs/operating/running.md'({ start, run }, next) {
    await start(next(), /(?:is ready.*){3}/su);
    await run('etcdctl put elected yes');
    const table = await run(next());
    expect(table.match(/^\| +127\.0\.0\.1:/gmu)).toHaveLength(3);
    expect(table.match(/\| +true \|/gu)).toHaveLength(1);
  },

  async 'docs/operating/membership.md'({ start, run }, next) {
    await start(threeMembers, /(?:is ready.*){3}/su);
    await run('etcdctl put saved yes');
    expect(await run(next())).toContain('added to cluster');
    await start(next(), ready);
    await run('curl -sf --retry 30 --retry-delay 1 http://127.0.0.1:12379/readyz');
    expect(await run('etcdctl --endpoints 127.0.0.1:12379 get saved')).toContain('saved\nyes');
    expect(await run(next())).toContain('removed from cluster');
    expect((await run('etcdctl member list')).match(/\bn\d\b/gu)?.toSorted()).toEqual(['n1', 'n2', 'n3']);
    // The second call finds that n2 leads already.
    expect((await run(next().repeat(2))).match(/Leadership transferred/gu)).toHaveLength(2);
    expect(await run('curl -s http://127.0.0.1:22379/metrics')).toMatch(/^quorate_is_leader 1$/mu);
  },

  async 'docs/operating/repair.md'({ start, run, stopAll }, next) {
    await start(threeMembers, /(?:is ready.*){3}/su);
    await run('etcdctl --endpoints 127.0.0.1:32379 put saved yes');
    await stopAll();
    await start(
      `export QUORATE_SELF_REPAIR=true\n${threeMembers.replace(/^member n3.*/mu, next())}`,
      /all data has been copied/u,
    );
    expect(await run('etcdctl --endpoints 127.0.0.1:32379 get saved')).toContain('saved\nyes');
    expect(await run('cat n3.quorate/damaged-*/identity')).toContain('garbage');
  },

  async 'docs/operating/security.md'({ start, run, stopAll }, next) {
    await run(blocksRunBy('tests/integration/test/security/tls-services.full.test.ts', 'docs/operating/security.md').join(''));
    await start(next(), ready);
    expect(await run(next())).toContain('OK');
    await stopAll();

    await run(`rm -r n1.quorate\n${next()}`);
    await start(next(), ready);
    expect(await run(next())).toMatch(/Authentication Enabled\nOK/u);
    await expect(run('etcdctl --user app:secret put /other 1')).rejects.toThrow('permission denied');
    expect(await run(next())).toContain(createHash('sha1').update('admin:secret').digest('base64'));
  },

  async 'docs/operating/backup.md'(shell, next) {
    const { run, stopAll } = shell;
    await storeWithKey(shell, '--data-dir copy.quorate');
    expect(await run(next())).toContain('Saved a backup');
    await stopAll();
    expect(await run(next())).toMatch(/Restored.*raft/su);
    await shell.start('npx quorate-table --data-dir tables.quorate', ready);
    expect(await run(next())).toContain('is a sound backup');
    expect(await run(next())).toContain('Restored tables.backup');
    expect(await run(next())).toContain('Saved a backup');
  },

  async 'docs/operating/migration.md'({ start, run, stopAll }, next) {
    await run('etcd --data-dir source.etcd &\netcdctl put saved yes\netcdctl snapshot save snapshot.db');
    await run(next());
    await stopAll();
    await run(`mv etcd.backup first.backup\n${next()}`);
    await stopAll();
    await run('npx quorate-kv verify etcd.backup');

    await run("echo 'name: n1' >etcd.conf.yml");
    expect(await start(next(), ready)).toContain('n1 is ready');
    expect(await run('etcdctl get saved')).toContain('saved\nyes');

    await run("mkdir conf zk; echo 'dataDir=zk' >conf/zoo.cfg");
    expect(await start(next(), /is ready.*\n/u)).toMatch(/data in \S*zk\b/u);
  },

  async 'docs/internals/testing.md'({ run }, next) {
    // Fewer and shorter runs than on the page.
    const script = next().replace('--seeds 200', '--seeds 1 --jobs 1').replaceAll('\n', ' --seconds 2\n');
    await run(`${script}test -s seed-17.trace`);
  },
};

const blocksOf = (page: string): string[] => blocksRunBy(import.meta.url, page);
const pages = readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' })
  .map((path) => `docs/${path}`)
  .filter((page) => page.endsWith('.md') && blocksOf(page).length > 0);

test('every page that names this test has a walkthrough', () => {
  expect(pages.toSorted()).toEqual(Object.keys(walkthroughs).toSorted());
});

// CI installs etcd and etcdctl, so that a missing one is an error there.
const lacksEtcd = !(hasProgram('etcd') && hasProgram('etcdctl')) && process.env['CI'] !== 'true';

test.skipIf(lacksEtcd).each(Object.entries(walkthroughs))('the commands of %s work', async (page, walkthrough) => {
  const blocks = blocksOf(page);
  await walkthrough(await openShell(), () => blocks.shift() ?? expect.unreachable('the page has no further block'));
  expect(blocks, 'blocks that were not run').toEqual([]);
});
