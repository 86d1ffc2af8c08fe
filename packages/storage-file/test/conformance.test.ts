import { plan } from '@quorate/conformance';
import { storageSuite } from '@quorate/conformance/storage';
import { describe, test } from 'vitest';
import { fileStorage } from '../src/index.ts';
import { killManifest, openSimHarness } from './fixtures/file-harness.ts';

// conformance.full.test.ts runs the same suite on five other disks.
describe('a storage on a disk that completes later', () => {
  const suite = storageSuite(() => openSimHarness(fileStorage, 'kill', { deferred: true }), { checksCaller: true });
  for (const { title, skipped, run } of plan(suite, killManifest)) test.skipIf(skipped)(title, run);
});
