import { plan } from '@quorate/conformance';
import { sharedStorageSuite } from '@quorate/conformance/storage';
import { describe, test } from 'vitest';
import { fileSharedStorage } from '../src/index.ts';
import { killManifest, openDiskHarness, openSimHarness } from './fixtures/file-harness.ts';

// conformance.full.test.ts runs the same suite on tiny segments that lose power.
describe.each([
  ['a disk that completes at once', () => openSimHarness(fileSharedStorage, 'kill', {})],
  ['a disk that writes short', () => openSimHarness(fileSharedStorage, 'kill', { deferred: true, shortWrites: 0.5 })],
  ['the disk of this machine', () => openDiskHarness(fileSharedStorage)],
] as const)('a shared storage on %s', (_name, open) => {
  for (const { title, skipped, run } of plan(sharedStorageSuite(open), killManifest)) test.skipIf(skipped)(title, run);
});
