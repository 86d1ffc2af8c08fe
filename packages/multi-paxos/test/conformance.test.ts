import { plan } from '@quorate/conformance';
import { coreManifest, coreSuite } from '@quorate/conformance/core';
import { expect, test } from 'vitest';
import { multiPaxos } from '../src/index.ts';
import { multiPaxosSubject } from './fixtures/core-subject.ts';

for (const { title, skipped, run } of plan(coreSuite(multiPaxosSubject), coreManifest(multiPaxosSubject.kind)))
  test.skipIf(skipped)(title, run);

test('the suite lets two of five disks commit if four members elect', async () => {
  const flexible = multiPaxos({ electionTimeoutMs: 100, heartbeatMs: 10, q1Size: 4, q2Size: 2 });
  const kindFor = (voters: number) => (voters === 5 ? flexible : multiPaxosSubject.kind);
  const kind: typeof flexible = {
    ...multiPaxosSubject.kind,
    votersNeeded: (voters) => kindFor(voters).votersNeeded?.(voters) ?? 0,
    create: (setup) => kindFor(setup.genesis.voters.length).create(setup),
  };
  const cases = plan(coreSuite({ ...multiPaxosSubject, kind }), coreManifest(kind));
  const found = cases.find(({ title }) => title.startsWith('decides nothing that the disks')) ?? expect.unreachable();
  await expect(found.run()).resolves.toBeUndefined();
});
