import { expect, test } from 'vitest';
import { only } from '../../src/optional/nodes/bugs/shard-bugs.ts';
import { nodeCrc32 } from '../../src/node-crc32.ts';
import { protocolNamed } from '../../src/protocols.ts';
import { planOf, runSeed } from '../../src/run-seed.ts';
import { shardsUnderTest } from '../../src/optional/nodes/node-services.ts';
import type { ShardBugs } from '../../src/optional/nodes/shards/shards-workload.ts';

const protocol = protocolNamed('raft') ?? expect.unreachable();

function violationsWith(bugs: ShardBugs) {
  const service = shardsUnderTest(bugs);
  return runSeed({ protocol, service, plan: only([])(planOf(protocol, 1, 2, service)), crc32: nodeCrc32 }).violations;
}

test('a run of spaces whose replicas agree has no violation', () => {
  expect(violationsWith({})).toEqual([]);
});

test('a replica that knows its state to be wrong is a violation, because its replacement would hide it', () => {
  let replicas = 0;
  // Only the replicas' own comparison uses this hash, so no other check can notice it.
  const violations = violationsWith({
    machine(machine) {
      const hash = ++replicas;
      machine.stateHashInSteps = () => () => hash;
    },
  });
  expect(violations).toContainEqual(
    expect.objectContaining({ invariant: 'equal-states', text: expect.stringContaining('serves only local reads') }),
  );
});
