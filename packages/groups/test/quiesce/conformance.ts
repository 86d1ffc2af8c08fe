import { plan } from '@quorate/conformance';
import { coreManifest, coreSuite } from '@quorate/conformance/core';
import { describe, test } from 'vitest';
import { electionTimeoutMs, protocols, wrapped } from './subjects.ts';

const invalid = {
  raft: { kind: 'timeout-now', term: 0 },
  'multi-paxos': { kind: 'take-over', ballot: { round: 0, owner: 1 } },
  zab: { kind: 'new-epoch', epoch: 0 },
};

/** Runs the chosen cases of the core suite on each protocol inside the wrapper. */
export function testConformance(isChosen: (title: string) => boolean): void {
  describe.each(protocols)('quiescing %s', (protocol) => {
    const { core: kind } = wrapped(protocol);
    const impossible = [{ what: 'an epoch of 0', message: invalid[protocol] }];
    const cases = coreSuite({ kind, settleMs: 500, electionTimeoutMs, impossible: () => impossible });
    for (const { title, skipped, run } of plan(cases, coreManifest(kind)).filter((one) => isChosen(one.title)))
      test.skipIf(skipped)(title, run);
  });
}

/** True for the cases that try random faults or every variation of one, which take most of the suite's time. */
export function isLong(title: string): boolean {
  return /\(seed |crash in the turn of any write|any field changed/u.test(title);
}
