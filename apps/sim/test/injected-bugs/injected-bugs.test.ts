import { describe, expect, test } from 'vitest';
import { injectedBugFor, injectedBugs, injectedBugsFor } from '../../src/injected-bugs/catalogue.ts';
import { detectInjectedBug } from '../../src/injected-bugs/detect.ts';
import { protocolNamed, protocolNames } from '../../src/protocols.ts';
import { serviceNames } from '../../src/services.ts';
import { isQuickBug, testInjectedBugs } from '../fixtures/injected-bugs.ts';

// This covers one quick bug; injected-bugs.full.test.ts covers the others.
testInjectedBugs(isQuickBug);

describe.each(protocolNames)('every injected bug under %s', (protocol) => {
  test.each(serviceNames)('is selected by some first seed of workload %s', (workload) => {
    const plants = injectedBugsFor(protocol, workload);
    expect(new Set(plants.map((_, i) => injectedBugFor(protocol, workload, i).name)).size).toBe(plants.length);
    expect(injectedBugFor(protocol, workload, Number.MAX_SAFE_INTEGER)).toBeDefined();
  });
});

test('every injected bug has seeds to search, and an invariant to violate', () => {
  const hopeless = injectedBugs.filter(({ seeds, invariants }) => seeds.length === 0 || invariants?.length === 0);
  expect(hopeless.map(({ name }) => name)).toEqual([]);
});

test('a search tries the given seeds in order, and ends only at the invariants of its bug, if the bug names any', () => {
  const raft = protocolNamed('raft') ?? expect.unreachable();
  const { invariants: _own, ...bug } = { ...(injectedBugs.find(isQuickBug) ?? expect.unreachable()), seeds: [7, 3] };
  expect(detectInjectedBug(raft, bug)).toMatchObject({ found: { invariant: 'committed-durably' }, seed: 7, runs: 1 });
  expect(detectInjectedBug(raft, { ...bug, invariants: ['true-watches'] })).toMatchObject({ found: undefined, runs: 2 });
});
