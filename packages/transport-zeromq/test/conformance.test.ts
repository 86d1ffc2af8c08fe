import { plan } from '@quorate/conformance';
import { transportSuite } from '@quorate/conformance/transport';
import { describe, test } from 'vitest';
import { openFakeZeromqHarness, openZeromqHarness, zeromqManifest } from './fixtures/zeromq-harness.ts';

describe.each([
  ['sockets of ZeroMQ', openZeromqHarness],
  ['fake sockets', openFakeZeromqHarness],
] as const)('a transport over %s', (_name, open) => {
  for (const { title, skipped, run } of plan(transportSuite(open, { checksCaller: true }), zeromqManifest))
    test.skipIf(skipped)(title, run);
});
