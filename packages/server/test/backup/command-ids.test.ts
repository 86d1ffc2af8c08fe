import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { decodeText, encodeText } from '@quorate/interface';
import { raft } from '@quorate/raft';
import { expect, onTestFinished, test } from 'vitest';
import { durableNotes } from '../../../../tests/support/durable-notes.ts';
import { defineState, inspectBackup, openMember, openNode, restoreBackup } from '../../src/index.ts';
import type { MemberOf } from '../../src/index.ts';
import { freePorts } from '../fixtures/member.ts';

const counter = defineState({
  name: 'counter',
  initial: { total: 0 },
  mutations: { add: (state, { n }: { n: number }) => (state.total += n) },
});
const patient = { timeoutMs: 30_000 };
type Target = Pick<MemberOf<typeof counter>, 'execute'>;
const add = (target: Target, id: string, n = 1) => target.execute({ type: 'add', n }, { id, ...patient });

async function setUp() {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-ids-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const [port] = await freePorts(1);
  const file = (name: string): string => join(folder, name);
  const core = raft({ heartbeatMs: 20, electionTimeoutMs: 200 });
  return {
    file,
    options: (name: string) => ({ name: 'n1', members: { n1: `tcp://127.0.0.1:${port}` }, core, directory: file(name) }),
  };
}

async function expectIds(restored: Target, replies: readonly number[]): Promise<void> {
  expect([await add(restored, '0'), await add(restored, '199'), await add(restored, 'after the backup')]).toEqual([
    replies[0],
    replies[199],
    201,
  ]);
  await expect(add(restored, '0', 2)).rejects.toMatchObject({ code: 'E_ID_USED' });
}

test("a member's backup keeps its ids, and has the earlier format without any", async () => {
  const { file, options } = await setUp();
  await using member = await openMember({ ...options('old'), state: counter });
  await member.backup(file('without'), patient);
  const replies = await Promise.all(Array.from({ length: 200 }, (_, i) => add(member, `${i}`)));
  await member.backup(file('backup'), patient);
  await add(member, 'after the backup', 5);
  await member.close();
  const firstLines = ['without', 'backup'].map((name) => readFileSync(file(name), 'latin1').split('\n')[0]);
  expect(firstLines).toEqual(['quorate backup 1', 'quorate backup 2']);
  expect(await inspectBackup(file('backup'), { state: counter })).toMatchObject({ state: { total: 200 } });
  await restoreBackup(file('backup'), { ...options('new'), state: counter });
  await using restored = await openMember({ ...options('new'), state: counter });
  await expectIds(restored, replies);
});

test("a group's backup keeps its ids", async () => {
  const { file, options } = await setUp();
  await using node = await openNode({ ...options('node'), machines: { counter } });
  const kind = { machine: 'counter', placement: { replicas: 1 }, ...patient } as const;
  const group = await node.createGroup('old', kind);
  const replies = await Promise.all(Array.from({ length: 200 }, (_, i) => add(group, `${i}`)));
  await node.backupGroup('old', file('backup'), patient);
  await node.restoreGroup('new', file('backup'), kind);
  await expectIds(node.group('new', { machine: 'counter' }), replies);
});

test('the backup of a state on disk keeps its ids', async () => {
  const { file, options } = await setUp();
  const onDisk = (name: string) => ({ ...options(name), stateMachine: durableNotes(file(`${name}.engine`)) });
  {
    await using member = await openMember(onDisk('old'));
    await member.execute(encodeText('one'), { id: 'x', ...patient });
    await member.backup(file('backup'), patient);
  }
  await restoreBackup(file('backup'), onDisk('new'));
  await using restored = await openMember(onDisk('new'));
  await restored.execute(encodeText('one'), { id: 'x', ...patient });
  expect(decodeText(await restored.read(new Uint8Array(0), patient))?.match(/one/gu)).toHaveLength(1);
});
