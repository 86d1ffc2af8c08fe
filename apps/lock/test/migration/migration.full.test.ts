import { execFileSync, execSync } from 'node:child_process';
import { copyFileSync, existsSync, mkdirSync, readFileSync, rmSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { createServer as createSilentServer } from 'node:net';
import { createServer } from 'node:tls';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { createFlags, opCodes, permissions } from '../../src/jute/codes.ts';
import { lockStateMachine } from '../../src/machine/index.ts';
import { readCopy } from '../../src/migration/copy-file.ts';
import { startLockCluster } from '../fixtures/lock-cluster.ts';
import type { LockCluster } from '../fixtures/lock-cluster.ts';
import { command, relay, startCommand, superSession, testFolder } from '../fixtures/migration-source.ts';
import type { Interceptor } from '../fixtures/migration-source.ts';

// The source is a member of this service, and each test copies a subtree of its own.

let source: LockCluster;
let port = 0;
beforeAll(async () => {
  const hash = execSync('printf %s root:secret | openssl sha1 -binary | base64').toString().trim();
  source = await startLockCluster(1, [`--super-digest=root:${hash}`]);
  [port = 0] = source.zooKeeperPorts;
});
afterAll(() => source.close());

const bytes = (text: string) => new TextEncoder().encode(text);
const readable = [{ permissions: permissions.read, scheme: 'world', id: 'anyone' }];
const owned = [{ permissions: permissions.all, scheme: 'digest', id: 'u:Jq7wMyA/w2Vd5WIDAKdu4OIIFEQ=' }];

async function subtree(top: string) {
  const session = await superSession(port);
  await session.create(top);
  const file = testFolder();
  writeFileSync(file('password'), 'secret\n');
  return {
    ...session,
    file,
    asSuperuser: ['--user=root', `--password-file=${file('password')}`],
    migrate: (...more: string[]) => command('migrate', file('copy'), '--now', `--endpoints=127.0.0.1:${port}${top}`, ...more),
    through: (address: string, ...more: string[]) =>
      startCommand('migrate', file('copy'), `--endpoints=${address}${top}`, ...more),
    copied: async () => {
      const machine = lockStateMachine();
      await readCopy(file('copy'), machine);
      return machine.tree;
    },
  };
}

describe('the copy', () => {
  test('is restored with the parts of a module, which is checked before anything is copied', async () => {
    const { file, migrate } = await subtree('/parts');
    const member = ['--', `--parts=${file('parts.mjs')}`, `--data-dir=${file('data')}`];
    expect(await migrate(...member)).toContain(file('parts.mjs'));
    expect(existsSync(file('copy'))).toBe(false);
    const raft = new URL('../../../../packages/raft/dist/index.js', import.meta.url);
    writeFileSync(file('parts.mjs'), `import { raft } from '${raft.href}'; export default { core: raft() };`);
    expect(await migrate(...member)).toMatch(/of cluster \w+/u);
  });

  test('comes from the next endpoint if the first is silent for a second', async () => {
    const { through } = await subtree('/second');
    const silent = createSilentServer((socket) => socket.resume());
    await new Promise<void>((resolve) => silent.listen(0, '127.0.0.1', resolve));
    onTestFinished(() => void silent.close());
    const endpoints = `127.0.0.1:${(silent.address() as { port: number }).port},127.0.0.1:${port}`;
    expect(await through(endpoints, '--now').ended).toMatch(/no answer within 1000 ms.*Copied the tree/su);
  });

  test('has a subtree with its quota and its ancestors, and counts ephemeral znodes as deleted', async () => {
    await (await superSession(port)).create('/above', { data: bytes('up') });
    const { create, call, migrate, copied, file } = await subtree('/above/kept');
    for (const path of ['/above/kept-not', '/zookeeper/quota/above', '/zookeeper/quota/above/kept']) await create(path);
    await create('/zookeeper/quota/above/kept/zookeeper_limits', { data: bytes('count=9,bytes=-1') });
    await create('/zookeeper/quota/above/kept/zookeeper_stats');
    await create('/above/kept/null');
    await create('/above/kept/text', { data: bytes('a') });
    await create('/above/kept/owned', { data: bytes('gone'), flags: createFlags.ephemeral });
    await call({ op: 'setData', path: '/above/kept/text', data: bytes('bc') });
    const { stat, zxid } = await call({ op: 'setAcl', path: '/above/kept/text', acl: readable });
    expect(await migrate()).toMatch(/^E_SOURCE_BUSY: .*such as \/above\/kept\/owned.*add --drop-ephemerals/u);
    expect(existsSync(file('copy'))).toBe(false);
    expect(await migrate('--drop-ephemerals')).toContain('ephemeral znodes left out: 1');
    const tree = await copied();
    const { czxid, mzxid, pzxid, ctime, mtime } = stat!;
    const fields = { czxid, mzxid, pzxid, ctime, mtime, version: 1, aversion: 1, acl: readable, data: bytes('bc') };
    expect(tree.get('/above/kept/text')).toMatchObject(fields);
    expect(tree.get('/above/kept/null')).toMatchObject({ data: undefined });
    expect(tree.get('/above/kept')).toMatchObject({ created: 3, childCount: 2, pzxid: tree.base });
    expect(tree.get('/above')).toMatchObject({ created: 2, childCount: 1, data: bytes('up') });
    expect(tree.get('/zookeeper/quota/above/kept/zookeeper_stats')?.data).toEqual(bytes('count=3,bytes=2'));
    expect(tree.get('/zookeeper/config')?.dataBytes).toBe(0);
    expect(tree.base).toBeGreaterThan(zxid + 1000 * 2 ** 32);
    expect(statSync(file('copy')).mode & 0o777).toBe(0o600);
  });

  test('has containers and TTLs if the source reports them', async () => {
    const { call, migrate, through, copied, file } = await subtree('/lifetimes');
    await call({ op: 'createContainer', path: '/lifetimes/container' });
    await call({ op: 'createTtl', path: '/lifetimes/timed', ttlMs: 600_000 });
    expect(await migrate()).not.toContain('are persistent');
    const tree = await copied();
    expect([tree.get('/lifetimes/container')?.isContainer, tree.get('/lifetimes/timed')?.ttlMs]).toEqual([true, 600_000]);
    rmSync(file('copy'));
    const { address } = await relay(port, (type) => (type === opCodes.getLifetime ? 'unknown' : undefined));
    expect(await through(address, '--now').ended).toContain('are persistent znodes in the copy');
  });

  test.each(['new', 'old'])('is the tree of one moment, whenever the writes fall: %s server', async (age) => {
    const { create, call, through, copied } = await subtree(`/${age}`);
    for (const name of ['a', 'b', 'b/c', 'queue']) await create(`/${age}/${name}`);
    let [requests, writes] = [0, 0];
    const write = () => {
      const operations = ['a', 'b/c'].map((name) => ({ op: 'setData', path: `/${age}/${name}` }) as const);
      const item = { op: 'create', path: `/${age}/queue/`, flags: createFlags.sequential } as const;
      const taken = writes > 1 ? [{ op: 'delete', path: `/${age}/queue/${String(writes - 2).padStart(10, '0')}` } as const] : [];
      writes += 1;
      return call({ op: 'multi', operations: [...operations, item, ...taken] });
    };
    const { address } = await relay(port, (type) => {
      if (age === 'old' && (type === opCodes.addWatch || type === opCodes.whoAmI)) return 'unknown';
      return ++requests % 4 === 0 && writes < 20 ? write() : undefined;
    });
    expect(await through(address, '--now').ended).toContain('Copied the tree');
    const tree = await copied();
    const count = tree.get(`/${age}/a`)?.version ?? 0;
    expect(count).toBeGreaterThan(5);
    expect([tree.get(`/${age}/b/c`)?.version, tree.get(`/${age}/queue`)?.created]).toEqual([count, count]);
    const items = Array.from(tree.get(`/${age}/queue`)?.children ?? [], ({ path }) => Number(path.slice(-10)));
    expect(items).toEqual([count - 2, count - 1]);
  });

  test('is made beside a writer that never stops', async () => {
    const { call, through, copied, link } = await subtree('/hot');
    const { address } = await relay(port, (type) =>
      type === opCodes.getAcl ? call({ op: 'setData', path: '/hot' }) : undefined,
    );
    await call({ op: 'setData', path: '/hot' });
    const printed = await through(address, '--now').ended;
    expect(printed).toContain('later writes are NOT in the copy');
    const node = (await copied()).get('/hot');
    expect(printed).toContain(`as it was at zxid 0x${node?.mzxid.toString(16)} `);
    expect(node?.mzxid).toBeLessThan(link.conversation.lastZxid);
  });

  test('has what changed without an event, or while the connection was lost, before the cut-over', async () => {
    const { create, call, through, copied } = await subtree('/silent');
    await create('/silent/gone');
    const { address, cut } = await relay(port);
    const migration = through(address, '--quiet-time=1');
    await migration.until(/Following/u);
    cut();
    await call({ op: 'delete', path: '/silent/gone' });
    await migration.until(/Starting over\.\nFollowing/u);
    await call({ op: 'setAcl', path: '/silent', acl: readable });
    migration.input.write('\n');
    expect(await migration.ended).toContain('found no change');
    expect((await copied()).get('/silent')).toMatchObject({ acl: readable, aversion: 1, created: 1, childCount: 0 });
  });

  test('waits until a held lock is free', async () => {
    const { create, link, through, file } = await subtree('/held');
    await create('/held/lock', { flags: createFlags.ephemeral });
    const migration = through(`127.0.0.1:${port}`, '--quiet-time=1');
    migration.input.write('\n');
    await migration.until(/such as \/held\/lock\)\. The cut-over waits/u);
    expect(existsSync(file('copy'))).toBe(false);
    await link.close();
    expect(await migration.ended).toContain('ephemeral znodes left out: 0');
  });

  test('waits until a named lock is free', async () => {
    const { migrate, through, file } = await subtree('/named');
    const lock = await source.client().acquire('named');
    expect(await migrate()).toMatch(/^E_SOURCE_BUSY: the source has named locks that are held \(1\)/u);
    const migration = through(`127.0.0.1:${port}`, '--quiet-time=1');
    migration.input.write('\n');
    await migration.until(/named locks .* The cut-over waits/u);
    expect(existsSync(file('copy'))).toBe(false);
    await lock.release();
    expect(await migration.ended).toContain('Copied the tree');
  });

  test('is made of a release that does not report named locks only with --drop-ephemerals', async () => {
    const { through } = await subtree('/unreported');
    const { address } = await relay(port, (type) => (type === opCodes.countNamedLocks ? 'unknown' : undefined));
    expect(await through(address, '--now').ended).toMatch(/E_SOURCE: .*earlier release.*add --drop-ephemerals/u);
    expect(await through(address, '--now', '--drop-ephemerals').ended).toContain('Copied the tree');
  });

  test('waits for the clients to stop', async () => {
    const { call, through, copied } = await subtree('/late');
    let isWriting = true;
    const write: Interceptor = (type) =>
      isWriting && type === opCodes.sync ? call({ op: 'setData', path: '/late' }) : undefined;
    const migration = through((await relay(port, write)).address, '--quiet-time=1');
    migration.input.write('\n');
    await migration.until(/changed again, at \/late\. The cut-over waits until its clients have stopped/u);
    isWriting = false;
    expect(await migration.ended).toContain('found no change');
    expect((await copied()).get('/late')?.version).toBe((await call({ op: 'exists', path: '/late' })).stat?.version);
  });

  test('is refused if an unreadable znode appears without an event', async () => {
    const { create, through, file } = await subtree('/unseen');
    const migration = through(`127.0.0.1:${port}`, '--quiet-time=1');
    await migration.until(/Following/u);
    await create('/unseen/secret', { acl: owned });
    // This event has the parent read again, after which only the number of its children tells of the other one.
    await create('/unseen/plain');
    migration.input.write('\n');
    expect(await migration.ended).toMatch(/^E_SOURCE_DENIED: .* of \/unseen\/secret\./mu);
    expect(existsSync(file('copy'))).toBe(false);
  });
});

describe('advice leads to a copy', () => {
  test('about the command line', async () => {
    const { file, migrate, through } = await subtree('/words');
    const withFlags = (...flags: string[]) => command('migrate', file('folder/copy'), '--now', ...flags);
    const endpoints = `--endpoints=127.0.0.1:${port}`;
    expect(await command('migrate', '--now')).toMatch(/^E_ARGUMENT: .*Usage: quorate-lock migrate FILE/u);
    expect(await withFlags()).toMatch(/^E_FLAG_MISSING: .*connect string/u);
    expect(await withFlags(`${endpoints}/words/`)).toMatch(/^E_URL: .*must be a ZooKeeper connect string/u);
    expect(await withFlags(`--endpoints=root:secret@127.0.0.1:${port}`)).toMatch(/^E_URL: (?!.*secret)/u);
    expect(await withFlags(`${endpoints}/words`)).toMatch(/^E_BACKUP_FILE: .*Check the path/u);
    mkdirSync(file('folder'));
    expect(await withFlags(`${endpoints}/word`)).toMatch(/^E_SOURCE: .*no znode \/word\. Correct the path/u);
    expect(await withFlags(`${endpoints}/words`)).toContain('Copied the tree');
    expect(await withFlags(`${endpoints}/words`)).toMatch(/^E_BACKUP_FILE: .*Choose another file name/u);
    const unasked = through(`127.0.0.1:${port}`);
    unasked.input.end();
    expect(await unasked.ended).toMatch(/^E_FLAG_MISSING: .*add --now/mu);
    expect(await migrate()).toContain('Copied the tree');
  });

  test('about hidden znodes and hashes', async () => {
    const { create, migrate, copied, asSuperuser } = await subtree('/hidden');
    await create('/hidden/data', { acl: owned });
    await create('/hidden/hash', { acl: [...owned, ...readable] });
    await create('/hidden/true-x', { acl: [{ ...owned[0], id: 'u:x' }, ...readable] });
    expect(await migrate()).toMatch(/^E_SOURCE_DENIED: .*\/hidden\/data, \/hidden\/hash, .*--password-file of its superuser/u);
    expect(await migrate('--user=root:secret')).toMatch(/^E_FLAG_VALUE: .*Use --password-file/u);
    expect(await migrate('--user=root')).toMatch(/^E_FLAG_MISSING: .*Set both/u);
    expect(await migrate(...asSuperuser)).toContain('Copied the tree');
    expect((await copied()).get('/hidden/hash')?.acl).toEqual([...owned, ...readable]);
  });

  test('about a tree that changes too fast', async () => {
    const { create, through } = await subtree('/busy');
    let isWriting = true;
    const write = () => create('/busy/', { flags: createFlags.sequential });
    const { address } = await relay(port, (type) => (isWriting && type === opCodes.getAcl ? write() : undefined));
    expect(await through(address, '--now', '--patience=20').ended).toMatch(
      /^E_SOURCE_BUSY: .*most recently \/busy\/\d+\..*Pause the clients/u,
    );
    isWriting = false;
    expect(await through(address, '--now', '--patience=20').ended).toContain('Copied the tree');
  });

  test('about a server that is gone', async () => {
    const { through } = await subtree('/gone');
    const { address, close } = await relay(port);
    const migration = through(address, '--patience=1');
    await migration.until(/Following/u);
    close();
    expect(await migration.ended).toMatch(/^E_SOURCE: .*Nothing was saved\. Check --endpoints/mu);
    expect(await through(`${address},127.0.0.1:${port}`, '--now').ended).toContain('Copied the tree');
  });

  test('about TLS', async () => {
    const { file, through } = await subtree('/tls');
    const [cert, key] = [file('cert'), file('key')];
    const request =
      'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=zk -addext subjectAltName=IP:127.0.0.1';
    execFileSync('openssl', [...request.split(' '), '-keyout', key, '-out', cert], { stdio: 'pipe' });
    const server = createServer({ cert: readFileSync(cert), key: readFileSync(key), ca: readFileSync(cert), requestCert: true });
    const { address } = await relay(port, undefined, server);
    const migrate = (scheme: string, ...flags: string[]) => through(`${scheme}://${address}`, '--now', ...flags).ended;
    expect(await migrate('zks')).toMatch(/^E_SOURCE: .*self-signed.*for TLS --cacert, --cert and --key/u);
    expect(await migrate('zk', `--cacert=${cert}`)).toMatch(/^E_FLAG_CONFLICT: .*Use zks:\/\//u);
    expect(await migrate('zks', `--cacert=${cert}`)).toMatch(/^E_SOURCE: /u);
    expect(await migrate('zks', `--cacert=${cert}`, `--cert=${key}`, `--key=${key}`)).toMatch(
      /^E_TLS: .*Put a readable PEM file there with a certificate/u,
    );
    expect(await migrate('zks', `--cacert=${cert}`, `--cert=${cert}`, `--key=${key}`)).toContain('Copied the tree');
  });

  test('about a server that requirements SASL', async () => {
    const { file, through, migrate } = await subtree('/sasl');
    writeFileSync(file('users'), '{"kafka": "password"}');
    const strict = await startLockCluster(1, ['--require-sasl', `--sasl-users-file=${file('users')}`]);
    onTestFinished(() => strict.close());
    const refused = await through(`127.0.0.1:${strict.zooKeeperPorts[0]}`, '--now').ended;
    expect(refused).toMatch(/^E_SOURCE_DENIED: .*Start one server without that requirement/u);
    expect(await migrate()).toContain('Copied the tree');
  });

  test('about the file and the directory of a restore', async () => {
    const { file, migrate } = await subtree('/restored');
    const restore = (name: string, directory: string) => command('restore', file(name), `--data-dir=${file(directory)}`);
    expect(await migrate('--', `--data-dir=${file('')}`)).toMatch(/^E_DATA_DIR: .*choose another --data-dir/u);
    const [, clusterId = 'none'] = /of cluster (\w+)/u.exec(await migrate('--', `--data-dir=${file('first')}`)) ?? [];
    expect(await restore('password', 'second')).toMatch(/^E_BACKUP_FOREIGN: .*Use a file written by "quorate-lock migrate"/u);
    const whole = readFileSync(file('copy'), 'latin1');
    writeFileSync(file('sent'), whole.replace('tree 1', 'tree 2'), 'latin1');
    expect(await restore('sent', 'second')).toMatch(/^E_VERSION: /u);
    writeFileSync(file('sent'), whole.replace('/restored', '/destroyd'), 'latin1');
    expect(await restore('sent', 'second')).toMatch(/^E_BACKUP_DAMAGED: /u);
    truncateSync(file('sent'), 100);
    expect(await restore('sent', 'second')).toMatch(/^E_BACKUP_DAMAGED: .*Copy it again/u);
    copyFileSync(file('copy'), file('sent'));
    expect(await restore('sent', 'second')).toContain(`of cluster ${clusterId} `);
  });
});
