import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { crc32 } from 'node:zlib';
import { nodeHost } from '@quorate/host/node';
import { fileStorage } from '@quorate/storage-file';
import { memoryNetwork } from '@quorate/transport-memory';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { plainMachine } from '../../../member/src/state/plain-machine.ts';
import { encodeChecked, parseChecked } from '../../../storage-file/src/format/checked-json.ts';
import { openMember } from '../../src/index.ts';
import { examineDirectory } from '../../src/offline/examine-directory.ts';

const state = { name: 'counter', initial: { total: 0 }, apply: (counter, add: number) => (counter.total += add) };
let root: string;
const at = (name = ''): string => join(root, 'data', name);
beforeEach(() => void (root = mkdtempSync(join(tmpdir(), 'quorate-test-'))));
afterEach(() => rmSync(root, { recursive: true }));

function open(options = {}) {
  const transport = memoryNetwork({ host: nodeHost() }).transport('memory://a');
  const storage = fileStorage({ directory: at(), segmentBytes: 65_536, reserve: false });
  return openMember({ name: 'a', members: { a: 'memory://a' }, state, transport, storage, onEvent() {}, ...options });
}

/** Runs the member for one addition and a snapshot, and resolves with the total. */
async function run(beforeSnapshot = (): void => {}): Promise<number> {
  const member = await open();
  const total = await member.execute(1);
  beforeSnapshot();
  await member.snapshot();
  await member.close();
  return total;
}

const checksums = () =>
  readdirSync(at(), { recursive: true, encoding: 'utf8' })
    .toSorted()
    .map((name) => [name, statSync(at(name)).isFile() && crc32(readFileSync(at(name)))]);

/** Makes the directory look as Preview 5 has left it. */
function asPreview5(): void {
  const { journalBatches: _, snapshotSuffix: __, ...fields } = parseChecked(readFileSync(at('identity')), crc32);
  writeFileSync(at('identity'), encodeChecked(fields, crc32));
  for (const name of readdirSync(at('snapshots')))
    renameSync(at(`snapshots/${name}`), at(`snapshots/${name.replace(/shot$/u, '')}`));
}

test.each([
  [['journal'], false, 'E_DATA_OLD'],
  [['journal', 'snapshots', 'lives'], false, 'E_DATA_OLD'],
  [['journal', 'snapshots'], true, 'E_DATA_OLD'],
  [['journal', 'lives'], true, 'E_DATA_OLD'],
  [['snapshots'], false, 'E_SNAP_MISSING'],
  [['identity', 'journal', 'lives'], false, 'E_IDENTITY_MISSING'],
])('without %j (Preview 5: %s), a start, a forced start and verify change nothing', async (names, isOlder, code) => {
  await run();
  if (isOlder) asPreview5();
  for (const name of names) renameSync(at(name), join(root, name));
  const before = checksums();
  await expect(open()).rejects.toMatchObject({ code });
  await expect(open({ forceNewCluster: true })).rejects.toMatchObject({
    code,
  });
  for (const wholeLog of [false, true])
    expect(
      await examineDirectory(at(), { wholeLog, service: '', stateMachine: plainMachine(state) }, () => 'sound'),
    ).toMatchObject({ code });
  expect(checksums()).toEqual(before);
  for (const name of names) renameSync(join(root, name), at(name));
  expect(await run()).toBe(2);
});

test('a journal from before the first snapshot does not cost that snapshot', async () => {
  await run(() => cpSync(at('journal'), join(root, 'journal'), { recursive: true }));
  rmSync(at('journal'), { recursive: true });
  renameSync(join(root, 'journal'), at('journal'));
  await expect(open()).rejects.toThrow(/journal ends at batch/u);
});

test('a new member starts beside the empty folders of a volume or a repair', async () => {
  mkdirSync(at('replicas/7'), { recursive: true });
  mkdirSync(at('journal/lost+found'), { recursive: true });
  expect(await run()).toBe(1);
});

test('only the directory of an earlier release has files that Jest takes for its own', async () => {
  const suffixes = (): string[] => [...new Set(readdirSync(at('snapshots')).map((name) => name.replace(/.*\./u, '')))];
  await run();
  await run();
  expect(suffixes()).toEqual(['snapshot']);
  asPreview5();
  expect([await run(), await run(), suffixes()]).toEqual([3, 4, ['snap']]);
  for (const name of readdirSync(at('snapshots'))) renameSync(at(`snapshots/${name}`), at(`snapshots/${name}shot`));
  expect(await run()).toBe(5);
});

test('a start removes the snapshot that the member was taking, and keeps a download', async () => {
  await run();
  const [own = ''] = readdirSync(at('snapshots'));
  for (const name of [own.replace('.snapshot', '9.partial'), 's9-m2-i1-n1.partial'])
    writeFileSync(at(`snapshots/${name}`), 'half');
  await (await open()).close();
  expect(readdirSync(at('snapshots')).toSorted()).toEqual([own, 's9-m2-i1-n1.partial']);
});
