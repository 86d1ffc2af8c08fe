import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileSharedStorage, fileStorage, nodeDisk } from '@quorate/storage-file';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { buildFolderRefusal } from '../../src/bootstrap/data-directory.ts';
import { connect, openMember, openNode, restoreBackup } from '../../src/index.ts';
import type { StorageContext } from '../../src/parts/parts.ts';
import { freePorts } from '../fixtures/member.ts';

const state = { name: 'counter', initial: { total: 0 }, apply: (now: { total: number }, add: number) => (now.total += add) };
const call = { timeoutMs: 30_000 };
const alone = { name: 'n1', members: { n1: 'memory://n1' }, transport: 'memory' } as const;
const before = process.cwd();
let project = '';
let running: { close(): Promise<void> }[] = [];

beforeEach(() => {
  project = realpathSync(mkdtempSync(join(tmpdir(), 'quorate-project-')));
  mkdirSync(join(project, 'elsewhere'));
  process.chdir(project);
});
afterEach(async () => {
  await Promise.all(running.map((one) => one.close()));
  running = [];
  process.chdir(before);
  rmSync(project, { recursive: true });
});

async function closedLater<Opened extends { close(): Promise<void> }>(opening: Promise<Opened>): Promise<Opened> {
  const opened = await opening;
  running.push(opened);
  return opened;
}
const member = (options: object = {}) => closedLater(openMember({ ...alone, state, ...options }));
const node = (options: object = {}) => closedLater(openNode({ ...alone, machines: { state }, ...options }));
const inProject = (...names: string[]): string[] => readdirSync(join(project, ...names));
const freeUrls = async (count: number): Promise<string[]> => (await freePorts(count)).map((port) => `tcp://127.0.0.1:${port}`);

describe.each([
  ['openMember', member, fileStorage],
  ['openNode', node, fileSharedStorage],
])('%s', (name, open, storageIn) => {
  const fromFunction = ({ directory, disk, host }: StorageContext) => storageIn({ directory, disk, host });

  test.each([
    ['the default directory', () => ({})],
    ['a given storage', () => ({ storage: storageIn({ directory: 'n1.quorate', disk: nodeDisk() }) })],
    ['a storage from a function', () => ({ storage: fromFunction })],
  ])('%s stays where it was at the call, and git ignores it', async (_, options) => {
    const opening = open(options());
    process.chdir('elsewhere');
    await (await opening).close();
    expect(inProject('elsewhere')).toEqual([]);
    expect(inProject('n1.quorate')).toContain('identity');
    expect(inProject('n1.quorate').filter((file) => file.startsWith('lock'))).toEqual([]);
    expect(readFileSync(join(project, 'n1.quorate/.gitignore'), 'utf8')).toBe('*\n');
  });

  test.each([{}, { storage: fromFunction }])('an existing directory gets no .gitignore, but its socket does', async (options) => {
    mkdirSync('n1.quorate');
    await open(options);
    expect(inProject('n1.quorate')).not.toContain('.gitignore');
    const socketDir = inProject('n1.quorate').find((file) => file.startsWith('lock.')) ?? '';
    // Windows has a named pipe instead.
    expect(inProject('n1.quorate', socketDir)).toEqual(process.platform === 'win32' ? [] : ['.gitignore', 'lock']);
  });

  test('only a default directory in a build folder is refused, and the advice keeps its data', async () => {
    mkdirSync('.next');
    process.chdir('.next');
    for (const options of [{ storage: 'memory' }, { directory: './n1.quorate' }]) await (await open(options)).close();
    const identity = readFileSync('n1.quorate/identity');
    await expect(open()).rejects.toThrow(
      /^E_DATA_DIR: .+\.next, which .+ Set the option "directory" .+ move it to that path first/u,
    );
    expect(readFileSync('n1.quorate/identity')).toEqual(identity);
    renameSync('n1.quorate', join(project, 'kept'));
    await open({ directory: join(project, 'kept'), existing: true });
  });

  test('a second call in one process is told to reuse the first', async () => {
    const [n1] = await freeUrls(1);
    const overTcp = { members: { n1 }, transport: 'tcp' };
    await open(overTcp);
    const reuse = `calls ${name} again, keep the promise of the first call on globalThis`;
    await expect(open(overTcp)).rejects.toThrow(new RegExp(`^E_DATA_LOCKED: .+ by this process\\. (?!.*Stop).+${reuse}`, 'u'));
    await expect(open({ ...overTcp, directory: 'other' })).rejects.toThrow(new RegExp(`^E_ADDRESS_IN_USE: .+${reuse}`, 'u'));
  });
});

test('a refused second call leaves the first member to its clients', async () => {
  const [n1, clientUrl = ''] = await freeUrls(2);
  const options = { members: { n1 }, transport: 'tcp', clientUrl };
  await member(options);
  await expect(member(options)).rejects.toThrow('with a clientUrl, and call connect in the others');
  const client = await closedLater(Promise.resolve(connect(clientUrl, { state })));
  expect(await client.execute(1, call)).toBe(1);
});

test('the function of a storage finds a new directory empty', async () => {
  let found: string[] | undefined;
  const storage = ({ directory }: StorageContext) => {
    found = readdirSync(directory);
    return fileStorage({ directory });
  };
  await member({ storage });
  expect(found).toEqual([]);
});

test('a restore writes a .gitignore into a new directory, and accepts one that it finds', async () => {
  const source = await member({ directory: 'source' });
  await source.execute(7, call);
  const backup = join(project, 'saved.backup');
  await source.backup(backup);
  await source.close();
  mkdirSync('emptied');
  writeFileSync('emptied/.gitignore', 'mine\n');
  const restores = ['new', 'emptied'].map((directory) => restoreBackup(backup, { ...alone, state, directory }));
  process.chdir('elsewhere');
  await Promise.all(restores);
  process.chdir(project);
  expect(['new', 'emptied'].map((directory) => readFileSync(`${directory}/.gitignore`, 'utf8'))).toEqual(['*\n', 'mine\n']);
  expect(await (await member({ directory: 'emptied' })).execute(1, call)).toBe(8);
});

test('a disk releases a relative lock after a change of the working directory', async () => {
  const disk = nodeDisk();
  expect(await new Promise((resolve) => disk.lock('lock', resolve))).toBeUndefined();
  process.chdir('elsewhere');
  expect(await new Promise((resolve) => disk.unlock('lock', resolve))).toBeUndefined();
  expect(existsSync(join(project, 'lock'))).toBe(false);
});

test.each([
  ['.next/standalone', true],
  ['.output/server', true],
  ['node_modules/app', true],
  ['dist', true],
  ['build/server', true],
  ['.', false],
  ['distance', false],
  ['elsewhere/build/app', false],
])('is %s of a package a build folder? %s', (folder, expected) => {
  writeFileSync('package.json', '{}');
  expect(buildFolderRefusal(join(project, folder, 'n1.quorate'), '--data-dir') !== undefined).toBe(expected);
});
