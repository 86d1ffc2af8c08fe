import { test } from 'vitest';
import { partitionCalls, texts } from '../../../../tests/support/partition-subject.ts';
import { durableSuite } from '../../../conformance/src/durable/index.ts';
import { plan } from '../../../conformance/src/index.ts';
import { DurablePartition } from '../../src/engine/durable-partition.ts';
import { ModelDisk, TestStore } from '../support/disk-partition.ts';

function harnessOf(node: TestStore) {
  return {
    node,
    create: () => new DurablePartition(texts, true, node.store),
    async until(condition: () => boolean, what: string) {
      while (!condition()) if (!node.time.step(Number.POSITIVE_INFINITY)) throw new Error(`never: ${what}`);
    },
    close: async () => node.call<void>((done) => node.store.close(done)),
  };
}

const cases = durableSuite({
  ...partitionCalls,
  open: async () => harnessOf(new TestStore()),
  crash: ({ node }) => harnessOf(new TestStore({ disk: Object.assign(new ModelDisk(), { synced: node.disk.synced }) })),
});

const manifest = { keys: true, pressure: true, unknownData: 'no other program knows the keys of a partition' } as const;
test.each(plan(cases, manifest).filter(({ skipped }) => !skipped))('$title', ({ run }) => run());
