import { plan } from '@quorate/conformance';
import { sharedStorageSuite, storageSuite } from '@quorate/conformance/storage';
import { describe, test } from 'vitest';
import { fileSharedStorage, fileStorage } from '../src/index.ts';
import { killManifest, openDiskHarness, openSimHarness, powerManifest } from './fixtures/file-harness.ts';

// conformance.test.ts runs the same suite on a simulated disk that completes later.
const short = { deferred: true, shortWrites: 0.5 };
describe.each([
  ['a disk that completes at once', killManifest, () => openSimHarness(fileStorage, 'kill', {})],
  ['a disk that writes short', killManifest, () => openSimHarness(fileStorage, 'kill', short)],
  ['a disk that loses power', powerManifest, () => openSimHarness(fileStorage, 'power', { deferred: true, torn: 'prefix' })],
  [
    'Windows, with segments of 4 KiB',
    killManifest,
    () => openSimHarness(fileStorage, 'kill', { deferred: true, windows: true }, 4096),
  ],
  ['the disk of this machine', killManifest, () => openDiskHarness(fileStorage)],
] as const)('a storage on %s', (_name, manifest, open) => {
  for (const { title, skipped, run } of plan(storageSuite(open), manifest)) test.skipIf(skipped)(title, run);
});

describe('a shared storage on Windows, with segments of 4 KiB that lose power', () => {
  const cases = sharedStorageSuite(() => openSimHarness(fileSharedStorage, 'power', { deferred: true, windows: true }, 4096), {
    checksCaller: true,
  });
  for (const { title, skipped, run } of plan(cases, powerManifest)) test.skipIf(skipped)(title, run);
});
