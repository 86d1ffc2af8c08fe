import { test } from 'vitest';
import { durableSuite } from '../../../conformance/src/durable/index.ts';
import { plan } from '../../../conformance/src/index.ts';
import { DurablePartition } from '../../src/engine/durable-partition.ts';
import { encodeLogEntry } from '../../src/format/commands.ts';
import type { Command } from '../../src/format/commands.ts';
import { encodeQuery } from '../../src/format/queries.ts';
import { endOfKeys } from '../../src/keys.ts';
import { TestStore } from '../support/disk-partition.ts';
import { idOf, put, store, wholeSpace } from '../support/machine.ts';

const keys = ['a', 'b', 'c', 'd', 'e', 'f', 'long'.repeat(600)];
const commands: Command[] = [
  { do: 'adopt', ...wholeSpace },
  ...keys.map((key): Command => ({ do: 'run', steps: [put(key, key.repeat(9))], mayGrow: true })),
  { do: 'prepare', id: idOf(1), participants: [1, 2], steps: [put('a', 'held')], mayGrow: true },
  { do: 'run', steps: [put('b', ''), put('g', 'new')], mayGrow: true },
  { do: 'commit', id: idOf(1) },
  { do: 'close', start: 'e', end: endOfKeys, to: 2 },
  { do: 'release', start: 'e', to: 2 },
];
const page = { start: '', end: endOfKeys, isReverse: false, maxEntries: 100, maxBytes: 1e6 };

const cases = durableSuite({
  commands: commands.map((command) => encodeLogEntry({ command, forget: [] })),
  queries: [encodeQuery({ ask: 'page', isLocal: true, ...page }), encodeQuery({ ask: 'get', isLocal: false, keys })],
  async open() {
    const node = new TestStore();
    return {
      create: () => new DurablePartition(store, true, node.store),
      async until(condition, what) {
        while (!condition()) if (!node.time.step(Number.POSITIVE_INFINITY)) throw new Error(`never: ${what}`);
      },
      close: async () => node.call((done) => node.store.close(done)),
    };
  },
});

const manifest = { keys: true, pressure: true, unknownData: 'no other program knows the keys of a partition' } as const;
test.each(plan(cases, manifest).filter(({ skipped }) => !skipped))('$title', ({ run }) => run());
