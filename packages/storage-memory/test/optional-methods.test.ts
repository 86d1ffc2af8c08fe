import { plan } from '@quorate/conformance';
import { storageSuite } from '@quorate/conformance/storage';
import type { Storage } from '@quorate/interface';
import { expect, test } from 'vitest';
import { memoryStorage } from '../src/index.ts';
import { memoryManifest, openMemoryHarness } from './fixtures/memory-harness.ts';

/** The suite on a storage whose methods are replaced or hidden. */
function suiteWith(changes: Partial<Record<keyof Storage, unknown>>) {
  return storageSuite(async () => {
    const harness = await openMemoryHarness(memoryStorage, 'turn');
    return { ...harness, storage: () => Object.assign(harness.storage(), changes) };
  });
}

async function failing(cases: ReturnType<typeof plan>): Promise<string[]> {
  const titles: string[] = [];
  for (const { title, skipped, run } of cases) if (!skipped) await run().catch(() => titles.push(title));
  return titles;
}

const withoutIdentity = suiteWith({ readMember: undefined, rememberGenesis: undefined, setMark: undefined });
const aboutOptions = ({ needs, name }: (typeof withoutIdentity)[number]) => needs.length > 0 || name.includes('optional');

test('a manifest that is silent about optional methods skips their cases, and says why', async () => {
  const planned = plan(withoutIdentity.filter(aboutOptions), { keepsPartials: true });
  expect(planned.filter(({ skipped }) => skipped).map(({ title }) => title)).toContain(
    'can be opened again after it was closed (without identity: the manifest does not declare it)',
  );
  expect(await failing(planned)).toEqual([]);
});

test('a manifest that claims missing methods fails their cases', async () => {
  expect(await failing(plan(withoutIdentity.filter(aboutOptions), memoryManifest))).toHaveLength(4);
});

test.each([
  ['broken', { setMark: (_mark: string, _isSet: boolean, done: () => void) => done() }],
  ['incomplete', { setMark: undefined }],
])('a silent manifest does not hide %s methods', async (_what, changes) => {
  expect(await failing(plan(suiteWith(changes).filter(aboutOptions), { keepsPartials: true }))).toEqual([
    'has each optional feature in working order, or no part of it',
  ]);
});
