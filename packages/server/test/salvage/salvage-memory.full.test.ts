import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { at } from '@quorate/interface';
import { expect, onTestFinished, test } from 'vitest';
import { openNode, salvageSpaces, verifyBackup } from '../../src/index.ts';
import { freePorts } from '../fixtures/member.ts';

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc') as () => void;
const [spaces, recordsEach, recordBytes] = [12, 8, 256 * 1024];

function liveBytes(): number {
  // The second collection waits for the buffers that the first has freed.
  collectGarbage();
  collectGarbage();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

test('a salvage holds neither the records nor the transactions of the partitions that it has replayed', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-salvage-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const directory = join(folder, 'data');
  let onProbe = (): void => undefined;
  const apply = (_record: unknown, isProbe: boolean) => {
    if (isProbe) onProbe();
    return { record: 'x'.repeat(recordBytes) };
  };
  const records = { blob: { apply } };
  const members = { only: `tcp://127.0.0.1:${at(await freePorts(1), 0)}` };
  const node = await openNode({ name: 'only', members, records, directory, onEvent() {} });
  const all = await Promise.all(Array.from({ length: spaces }, (_, i) => node.createSpace(`s${i}`, { records: 'blob' })));
  // Each transaction has a part in every space, so no evidence is complete before the last one is replayed.
  for (let i = 0; i < recordsEach; i++)
    await node.transact(
      all.map((space, k) => space.step(`key${i}`, i === recordsEach - 1 && k % 4 === 3)),
      { timeoutMs: 60_000 },
    );
  // The snapshots of an orderly stop would leave nothing to replay.
  await node.close({ timeoutMs: 0 });

  const samples: number[] = [];
  onProbe = () => void samples.push(liveBytes());
  const path = join(folder, 'backup');
  await salvageSpaces(path, { directories: [directory], records });
  expect(samples).toHaveLength(3);
  // Eight partitions lie between the first sample and the last.
  expect(Math.max(...samples) - at(samples, 0)).toBeLessThan(3 * recordsEach * recordBytes);
  expect((await verifyBackup(path)).spaces?.map((space) => space.count)).toEqual(all.map(() => recordsEach));
  expect(readdirSync(folder).toSorted()).toEqual(['backup', 'data']);
}, 120_000);
