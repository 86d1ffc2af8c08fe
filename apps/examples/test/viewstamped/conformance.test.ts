import { plan } from '@quorate/conformance';
import { coreManifest, coreSuite } from '@quorate/conformance/core';
import { test } from 'vitest';
import viewstamped from '../../viewstamped/src/viewstamped.mjs';

const kind = viewstamped.core({ electionTimeoutMs: 100, heartbeatMs: 20 });
const impossible = [
  { what: 'an unknown type', message: { type: 'recovery' } },
  { what: 'a fractional index', message: { type: 'prepareOk', view: 1, op: 0.5 } },
  { what: 'a Prepare without a slice', message: { type: 'prepare', view: 1, commit: 0 } },
];
const suite = coreSuite({ kind, settleMs: 500, impossible: () => impossible });

for (const { title, skipped, run } of plan(suite, coreManifest(kind))) test.skipIf(skipped)(title, run);
