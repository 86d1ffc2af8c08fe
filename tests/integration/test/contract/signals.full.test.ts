import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { LaunchedMember } from '@quorate/processes';
import { expect } from 'vitest';
import { imageOf } from '../fixtures/kv-commands.ts';
import { portOf, preload, runNode } from './calls.ts';
import { backupKinds, eventually, planned, row, small, started, type Cell } from './cells.ts';

/** A member with two records, and a path in an empty folder. */
interface Scene extends Cell {
  readonly member: LaunchedMember;
  readonly folder: string;
  readonly file: string;
}

const whileSaving = { after: 'promises.writeFile', signal: 'SIGINT' };

/** Runs a subcommand that gets a signal at a given moment, and returns how it has ended. */
async function interrupt({ subject }: Scene, moment: Record<string, string>, ...words: string[]) {
  const { child, ended, seen } = runNode(preload('interrupt', moment), subject.launch.program, ...words);
  return { end: (await ended) ?? child.signalCode, ...seen };
}

async function leavesNoFile(scene: Scene, moment: Record<string, string>, ...words: string[]) {
  const { end, stderr } = await interrupt(scene, moment, ...words);
  expect([end, readdirSync(scene.folder)], stderr).toEqual([moment['signal'], []]);
}

/** True if the subject's subcommands work on files and running clusters, and never on a data directory. */
const isOnline = ({ subject }: Scene): boolean =>
  [backupKinds(subject)].flat().some((kind) => typeof kind === 'object' && kind.restoresOnline);

/** Two reads check the small file, and the next two upload it. So the signal comes when the node has all but the end. */
async function cancelsRestore(scene: Scene) {
  const { first: restored } = await planned(scene);
  await restored.serve();
  const words = ['restore', scene.file, `--endpoints=${restored.url}`];
  const result = await interrupt(scene, { after: 'read', nth: '4', signal: 'SIGINT' }, ...words);
  expect(result).toMatchObject({ end: 'SIGINT', stderr: expect.stringContaining('Nothing is restored') });
  await expect(scene.subject.count(restored)).rejects.toThrow('ResourceNotFoundException');
  await runNode(scene.subject.launch.program, ...words).output();
  expect(await scene.subject.count(restored)).toBe(await scene.subject.count(scene.member));
}

const changesNothing = (name: string) => async (scene: Scene) => {
  if (isOnline(scene)) {
    const file = join(scene.folder, '../restore/saved');
    const before = readFileSync(file);
    await leavesNoFile(scene, { after: 'read', signal: 'SIGTERM' }, name, file);
    expect(readFileSync(file)).toEqual(before);
    return;
  }
  const { directory } = scene.member.plan;
  await scene.member.end('SIGTERM');
  const before = imageOf(directory);
  await leavesNoFile(scene, { after: 'readSync', signal: 'SIGTERM' }, name, directory);
  expect(imageOf(directory)).toEqual(before);
};

/** The check of each subcommand. Those that stop the member come last. */
const checks: Readonly<Record<string, (scene: Scene) => Promise<void>>> = {
  // The member carries out the change, so the command has nothing to finish. The later checks get data that has two protocols.
  async 'change-protocol'({ subject, member, protocol }) {
    const words = ['change-protocol', protocol === 'zab' ? 'raft' : 'zab', `--endpoints=${member.url}`];
    expect(await runNode(subject.launch.program, ...words).output()).toContain('The cluster runs');
  },
  async migrate(scene) {
    const { member, file } = scene;
    const source = member.plan.zooKeeperPort === undefined ? member.url : `127.0.0.1:${portOf(member, 'zk')}`;
    await leavesNoFile(scene, whileSaving, 'migrate', file, `--endpoints=${source}`, '--now');
  },
  async export(scene) {
    const words = ['export', 'records', `--file=${scene.file}`, `--endpoints=${scene.member.url}`];
    await leavesNoFile(scene, { ...whileSaving, nth: '2' }, ...words);
    // The folder is opened for a sync once the first of the two files has its name.
    const late = await interrupt(scene, { after: 'promises.open', signal: 'SIGTERM' }, ...words);
    expect(late).toMatchObject({ end: 0, stderr: expect.stringContaining('SIGTERM: finishing') });
    expect(readdirSync(scene.folder)).toEqual(['saved', 'saved.table.json']);
  },
  async import({ subject, member }) {
    const start = () => runNode(subject.launch.program, 'import', 'records', '--concurrency=1', `--endpoints=${member.url}`);
    const lines = Array.from({ length: 60 }, (_, i) => `{"Item":{"id":{"S":"${i}"}}}\n`).join('');
    const { child, ended, seen } = start();
    child.stdin.write(lines);
    await eventually(async () => expect(await subject.count(member)).toBeGreaterThan(2));
    child.kill('SIGINT');
    expect((await ended) ?? child.signalCode).toBe('SIGINT');
    expect(seen.stderr).toMatch(/Interrupted\. .* It is safe to repeat the import/u);
    const again = start();
    again.child.stdin.end(lines);
    await again.output();
    expect(await subject.count(member)).toBe(62);
  },
  async restore(scene) {
    const { subject, member, file } = scene;
    await runNode(subject.launch.program, 'backup', file, `--endpoints=${member.url}`).output();
    if (isOnline(scene)) return cancelsRestore(scene);
    const { first: restored } = await planned(scene);
    const result = await interrupt(scene, { after: 'rename', signal: 'SIGTERM' }, 'restore', file, ...restored.flags());
    expect(result).toMatchObject({ end: 0, stderr: expect.stringContaining('SIGTERM: finishing') });
    await restored.serve();
    return expect(await subject.count(restored)).toBe(2);
  },
  async salvage(scene) {
    const { member, file } = scene;
    await member.end('SIGTERM');
    const words = ['salvage', file, `--data-dirs=${member.plan.directory}`, ...(scene.subject.launch.flags ?? [])];
    await leavesNoFile(scene, { ...whileSaving, nth: '2' }, ...words);
    const late = await interrupt(scene, { after: 'promises.open', signal: 'SIGTERM', nth: '2' }, ...words);
    expect(late).toMatchObject({ end: 0, stderr: expect.stringContaining('SIGTERM: finishing') });
    expect(readdirSync(scene.folder)).toEqual(['saved', 'saved.report.json']);
    await member.serve();
  },
  async backup(scene) {
    const { member, file } = scene;
    await leavesNoFile(scene, whileSaving, 'backup', file, `--endpoints=${member.url}`);
    if (isOnline(scene)) return;
    expect(await member.end('SIGTERM')).toBe('exit code 0');
    await leavesNoFile(scene, { ...whileSaving, signal: 'SIGTERM' }, 'backup', file, `--data-dir=${member.plan.directory}`);
  },
  inspect: changesNothing('inspect'),
  verify: changesNothing('verify'),
};

row(
  'a signal during a subcommand leaves nothing partial',
  ({ subcommands }) => (subcommands.length > 0 ? subcommands : 'a library has no subcommands'),
  async (cell, subcommands) => {
    const help = await runNode(cell.subject.launch.program, '--help').output();
    expect(help.match(/\S+(?= [A-Z]+ \[flags\])/gu)).toEqual(subcommands);
    expect(Object.keys(checks)).toEqual(expect.arrayContaining([...subcommands]));
    const { cluster, first: member } = await started(cell);
    await cell.subject.write(member, small('a', 'b'));
    for (const [name, check] of Object.entries(checks)) {
      if (!subcommands.includes(name)) continue;
      const folder = join(cluster.directory, name);
      mkdirSync(folder);
      await check({ ...cell, member, folder, file: join(folder, 'saved') });
    }
  },
);

row(
  'a signal to a program that saves a backup leaves no partial file',
  (subject) => (subject.subcommands.length > 0 ? 'only its subcommands save files' : backupKinds(subject)),
  async (cell, kinds) => {
    for (const { flags = [] } of kinds) {
      const { cluster, first } = await started(cell, { flags, nodeFlags: [preload('interrupt', whileSaving)] });
      const before = readdirSync(cluster.directory);
      await runNode(cell.subject.launch.program, 'backup', join(cluster.directory, 'saved'), `--endpoints=${first.url}`).ended;
      expect([await first.process.ended, readdirSync(cluster.directory)]).toEqual(['SIGINT', before]);
    }
  },
);
