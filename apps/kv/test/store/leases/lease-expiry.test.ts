import { StoredLease } from '@quorate/codec-protobuf/etcd';
import type { Tenure } from '@quorate/interface';
import { expect, test, vi } from 'vitest';
import { LeaseExpiry } from '../../../src/store/leases/lease-expiry.ts';
import { LeaseTable } from '../../../src/store/leases/lease-table.ts';

test('a mass expiry keeps at most 512 commands in flight', () => {
  let nowMs = 0;
  let timer = { atMs: Infinity, run: (): void => undefined };
  const at = (atMs: number, run: () => void) => {
    timer = { atMs, run };
    return { cancel: () => undefined };
  };
  const passUntil = (endMs: number): void => {
    while (timer.atMs <= endMs) {
      const { run } = timer;
      [nowMs, timer.atMs] = [timer.atMs, Infinity];
      run();
    }
  };
  const propose = vi.fn<Tenure['propose']>();
  const leases = new LeaseTable();
  const expiry = new LeaseExpiry({ number: 1, now: () => nowMs, at, propose }, leases);
  for (let id = 1; id <= 3000; id++) leases.set({ id: BigInt(id), ttlSeconds: 2, renewal: id, renewedMs: 0 });

  passUntil(2500);
  expect(propose).toHaveBeenCalledTimes(512);
  const proposed = new Set(propose.mock.calls.map(([command]) => StoredLease.decode(command.subarray(1))?.id ?? 0n));
  for (const id of [...proposed].slice(0, 100)) leases.remove(id);
  passUntil(2900);
  expect(propose).toHaveBeenCalledTimes(612);
  expiry.stop();
});
