import { expect, test, vi } from 'vitest';
import { startReaper } from '../../src/machine/leader/reaper.ts';
import type { ZnodeTree } from '../../src/machine/znodes/znode-tree.ts';

test.each([
  [0, 60_000],
  [100_000, 20_000],
  [119_000, 10_000],
])('a leader that begins at cluster time %i reaps after %i ms', (clusterMs, delayMs) => {
  const at = vi.fn<() => { cancel(): void }>();
  startReaper({ number: 1, now: () => 0, clusterMs: () => clusterMs, at, propose() {} }, {} as ZnodeTree, 60_000);
  expect(at).toHaveBeenCalledExactlyOnceWith(delayMs, expect.any(Function));
});
