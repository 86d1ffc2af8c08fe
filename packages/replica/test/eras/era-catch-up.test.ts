import type { SnapshotMeta } from '@quorate/interface';
import { expect, test, vi } from 'vitest';
import type { Conversion } from '../../src/eras/conversion.ts';
import { EraCatchUp } from '../../src/eras/era-catch-up.ts';
import type { EraParts } from '../../src/eras/era-parts.ts';
import { eraAfter } from '../fixtures/sample-era.ts';

function scene() {
  const member = { eraNumber: 0, protocols: { require: vi.fn<(era: unknown, done: () => void) => void>() } };
  const pull = { meta: undefined as object | undefined, receive: vi.fn<() => void>() };
  return { member, pull, apply: { unapplied: 0 }, conversion: { isActive: false } };
}

test.each<[string, number, (parts: ReturnType<typeof scene>) => unknown]>([
  ['nothing has happened', 1, () => undefined],
  ['the member has entered that era', 0, ({ member }) => (member.eraNumber = 1)],
  ['the member has begun to convert', 0, ({ conversion }) => (conversion.isActive = true)],
  ['another download has begun', 0, ({ pull }) => (pull.meta = {})],
  ['entries have arrived, which may end with the seal', 0, ({ apply }) => (apply.unapplied = 1)],
])('if %s while the protocol of an offer was loaded, %i downloads begin', (_title, downloads, change) => {
  const parts = scene();
  const catchUp = new EraCatchUp(parts as unknown as EraParts<unknown>, parts.conversion as Conversion<unknown>, () => {});
  catchUp.offered(2, eraAfter(7), {} as SnapshotMeta);
  change(parts);
  parts.member.protocols.require.mock.calls[0]?.[1]();
  expect(parts.pull.receive).toHaveBeenCalledTimes(downloads);
});
