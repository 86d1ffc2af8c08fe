import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { decodeText, encodeText, failure } from '@quorate/interface';
import type { CoreKind, DurableState, StateMachine } from '@quorate/interface';
import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { fileStorage, nodeDisk } from '@quorate/storage-file';
import { zab } from '@quorate/zab';
import { expect, onTestFinished, test } from 'vitest';
import { durableNotes, keysIn } from '../../../../tests/support/durable-notes.ts';
import { importState, inspectBackup, openMember, openNode, restoreBackup, runService, verifyBackup } from '../../src/index.ts';
import type { Member, MemberOptions } from '../../src/index.ts';
import type { ServiceDefinition } from '../../src/service/index.ts';
import { freePorts, until } from '../fixtures/member.ts';
import { registerService } from '../fixtures/register-service.ts';

const protocols = Object.entries({ raft, multiPaxos, zab }) as [string, typeof raft][];
const timing = { heartbeatMs: 20, electionTimeoutMs: 200 };
const patient = { timeoutMs: 30_000 };
/** Enough for several chunks of a restore, each of which congests the engine. */
const large = 'x'.repeat(600_000);

async function setUp(core = raft, founders = ['n1']) {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-on-disk-'));
  const opened: { close(): Promise<void> }[] = [];
  onTestFinished(async () => {
    await Promise.allSettled(opened.map((one) => one.close()));
    rmSync(folder, { recursive: true, force: true });
  });
  const ports = await freePorts(3);
  const url = (name: string): string => `tcp://127.0.0.1:${ports[Number(name.slice(1)) - 1]}`;
  const file = (...path: string[]): string => join(folder, ...path);
  const options = (name: string, directory = name, engine = file(`${directory}.engine`)) => ({
    name,
    members: Object.fromEntries([...founders, name].map((one) => [one, url(one)])),
    core: core(timing) as CoreKind<unknown>,
    directory: file(directory),
    stateMachine: durableNotes(engine),
  });
  const open = async (given: MemberOptions<unknown>): Promise<Member> => {
    const member = await openMember(given);
    opened.push(member);
    return member;
  };
  return { file, url, options, open, opened };
}

const add = (member: Pick<Member, 'execute'>, text: string): Promise<unknown> => member.execute(encodeText(text), patient);
const all = async (member: Pick<Member, 'read'>): Promise<string | undefined> =>
  decodeText(await member.read(new Uint8Array(0), patient))?.replace(large, 'large');

function changed(machine: ReturnType<typeof durableNotes>, changes: Partial<DurableState>): StateMachine {
  Object.assign(machine.durable, changes);
  return machine;
}

function contentOf(directory: string): Record<string, string> {
  const paths = readdirSync(directory, { recursive: true, encoding: 'utf8' }).map((name) => join(directory, name));
  const small = paths.filter((path) => statSync(path).isFile() && statSync(path).size < 1_000_000);
  return { names: paths.join(), ...Object.fromEntries(small.map((path) => [path, readFileSync(path, 'latin1')])) };
}

test.each(protocols)(
  'imports a state, is joined, backs it up, restores it, and forces a new cluster: %s',
  async (_name, core) => {
    const { file, url, options, open } = await setUp(core);
    writeFileSync(file('old'), JSON.stringify([large]));
    const first = options('n1');
    await importState(file('old'), first);
    const n1 = await open(first);
    await add(n1, 'a');
    await n1.snapshot(patient);
    await n1.addMember({ name: 'n2', peerUrls: [url('n2')] }, patient);
    const n2 = await open({ ...options('n2'), existing: true });
    await until(() => add(n2, 'b'));
    await Promise.all(['one', 'two'].map((name) => n2.backup(file(name), patient)));
    const live = contentOf(file('n2.engine'));
    await verifyBackup(file('two'), { stateMachine: durableNotes(file('n2.engine')) });
    expect(contentOf(file('n2.engine'))).toEqual(live);
    await Promise.all([n1.close(), n2.close()]);

    const forced = await open({ ...options('n2'), forceNewCluster: true });
    expect(await all(forced)).toBe('large,a,b,(force)');
    const events = forced.events();
    const next = events.next();
    await add(forced, 'c');
    expect((await next).value).toMatchObject({ event: encodeText('c') });

    const second = options('n1', 'restored', file('n1.engine'));
    await restoreBackup(file('one'), second);
    await expect(openMember(second)).rejects.toThrow(/E_MEMBER_ID: .*move the engine's data away/u);
    rmSync(file('n1.engine'), { recursive: true });
    expect(await all(await open(second))).toBe('large,a,b,(restore)');
  },
);

test('a check that fails names its cause, and leaves nothing in the engine', async () => {
  const { file, options, open } = await setUp();
  const member = await open(options('n1'));
  await add(member, large);
  await member.backup(file('backup'), patient);
  const verify = (changes: Partial<DurableState>) =>
    verifyBackup(file('backup'), { stateMachine: changed(durableNotes(file('spare')), changes) });
  const { durable: live } = durableNotes(file('n1.engine'));
  const ignoresKey: Partial<DurableState> = { open: (context, done) => live.open({ ...context, key: 'member' }, done) };
  await expect(verify({ ...ignoresKey, clear: () => expect.unreachable() })).rejects.toThrow('Give each key its own data');
  const full = durableNotes(file('spare'));
  const openFull = full.durable.open.bind(full.durable);
  const fillsUp: DurableState['open'] = (context, done) =>
    openFull({ ...context, onPressure: () => context.onFailure(failure('E_DISK_FULL', 'no room.', 74)) }, done);
  await expect(verifyBackup(file('backup'), { stateMachine: changed(full, { open: fillsUp }) })).rejects.toThrow('E_DISK_FULL');
  await expect(inspectBackup(file('backup'), { stateMachine: full })).rejects.toThrow('Call verifyBackup');
  await expect(importState(file('backup'), options('n1', 'new', file('spare')))).rejects.toThrow('E_BACKUP_FOREIGN');
  await expect(importState(file('none'), options('n1', 'new', file('spare')))).rejects.toThrow('E_BACKUP_FILE');
  writeFileSync(file('backup-wal'), 'rows');
  await expect(importState(file('backup'), options('n1', 'new', file('spare')))).rejects.toThrow('may lack changes');
  expect(keysIn(file('spare'))).toEqual([]);
  const foreign = changed(durableNotes(file('spare')), { open: (_context, done) => done('unknown') });
  await expect(openMember({ ...options('n2', 'other'), stateMachine: foreign })).rejects.toThrow('call importState');
});

test('self-repair leaves a sound engine alone, and replaces one that is corrupt, lost or without its directory', async () => {
  const names = ['n1', 'n2', 'n3'];
  const { file, options, open } = await setUp(raft, names);
  const reopen = (name: string) => open({ ...options(name), selfRepair: { wiped: true, minIntervalMs: 0 } });
  const [n1, , n3] = (await Promise.all(names.map(reopen))) as [Member, Member, Member];
  await add(n1, 'a');
  let member = n3;
  const damages = [
    [0, () => undefined],
    [1, () => writeFileSync(file('n3.engine', 'member'), 'garbage')],
    [2, () => rmSync(file('n3.engine'), { recursive: true })],
    [1, () => rmSync(file('n3'), { recursive: true })],
  ] as const;
  for (const [count, damage] of damages) {
    await until(() => Promise.resolve(n1.status().config.members.length === 3 || undefined));
    await member.snapshot(patient);
    await member.close();
    damage();
    member = await reopen('n3');
    expect([await until(() => all(member)), member.status().repairs?.own]).toEqual(['a', count]);
  }
});

test('the commands of a service read a crashed member without changing it, also in its own storage', async () => {
  const { file, url, options, open } = await setUp();
  const service: ServiceDefinition = {
    ...registerService,
    createStateMachine: ({ flags }) => durableNotes(join(flags.dataDir, 'engine')),
    backup: { describe: (machine) => ({ notes: decodeText(machine.query(new Uint8Array(0)))?.replace(large, 'large') ?? '' }) },
  };
  const run = async (argv: readonly string[], parts = {}): Promise<string> => {
    let printed = '';
    const print = (text: string): void => void (printed += text);
    return `${await runService(service, { argv, env: {}, stdout: print, stderr: print, parts })} ${printed}`;
  };
  const member = await open(options('n1', 'n1', file('n1', 'engine')));
  await add(member, large);
  await member.snapshot(patient);
  await add(member, 'a');
  cpSync(file('n1'), file('crashed'), { recursive: true, filter: (path) => !/(?:lock|reserve)[^/]*$/u.test(path) });
  await member.close();

  const before = contentOf(file('crashed'));
  expect(await run(['backup', file('copy'), `--data-dir=${file('crashed')}`])).toMatch(/^0 Saved/u);
  expect(await run(['inspect', file('copy')])).toMatch(/^0 .*notes +large,a\n/su);
  expect(await run(['inspect', file('crashed')])).toMatch(/^0 .*notes +large/su);
  expect(contentOf(file('crashed'))).toEqual(before);
  const storage = (directory: string, host: Parameters<typeof fileStorage>[0]['host']) =>
    Promise.resolve(fileStorage({ directory, host, disk: nodeDisk() }));
  expect(await run(['inspect', file('n1')], { storage })).toMatch(/^0 .*notes +large,a\n/su);

  const restore = ['restore', file('copy'), '--name=n1', `--data-dir=${file('new')}`, `--listen-peer-urls=${url('n1')}`];
  expect(await run(restore)).toMatch(/^0 Restored/u);
  expect(await run(['backup', file('again'), `--data-dir=${file('new')}`])).toMatch(/^0 Saved/u);
  expect(await run(['inspect', file('again')])).toMatch(/^0 .*notes +large,a,\(restore\)\n/su);
  rmSync(file('crashed', 'engine'), { recursive: true });
  expect(await run(['verify', file('crashed')])).toMatch(/^65 E_DATA_OLD: the engine .* is empty/u);
});

test('a node restores the backup of a group beside the group', async () => {
  const { file, options, opened } = await setUp();
  const { stateMachine: _, ...rest } = options('n1');
  const node = await openNode({ ...rest, machines: { notes: () => durableNotes(file('engines')) } });
  opened.push(node);
  const kind = { machine: 'notes', placement: { replicas: 1 } } as const;
  await add(await node.createGroup('g', kind), large);
  await node.backupGroup('g', file('backup'), patient);
  await node.restoreGroup('h', file('backup'), kind);
  expect(await all(node.group('h', { machine: 'notes' }))).toBe('large,(restore)');
  expect(keysIn(file('engines'))).toEqual([expect.stringMatching(/^r\d/u), expect.stringMatching(/^r\d/u)]);
});
