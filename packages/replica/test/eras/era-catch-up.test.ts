import type { SnapshotMeta } from '@quorate/interface';
import { expect, test, vi } from 'vitest';
import type { Conversion } from '../../src/eras/conversion.ts';
import { EraCatchUp } from '../../src/eras/era-catch-up.ts';
import type { EraParts } from '../../src/eras/era-parts.ts';
import { configOf, eraAfter } from '../fixtures/sample-era.ts';

function scene() {
  const member = { protocols: { eraNumber: 0, require: vi.fn<(era: unknown, done: () => void) => void>() } };
  const pull = { meta: undefined as object | undefined, receive: vi.fn<() => void>() };
  return { member, pull, apply: { unapplied: 0 }, conversion: { isActive: false } };
}

test.each<[string, number, (parts: ReturnType<typeof scene>) => unknown]>([
  ['nothing has happened', 1, () => undefined],
  ['the member has entered that era', 0, ({ member }) => (member.protocols.eraNumber = 1)],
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

/** A member of era 1 with the voters 1 and 2, whose snapshots the test completes. */
function source() {
  const meta = { configs: [configOf(1, 2)], core: new Uint8Array(0) };
  const member = {
    protocols: { era: eraAfter(7) },
    isBetweenCores: false,
    now: () => 0,
    core: { metaAt: () => meta },
    post: (task: () => void) => task(),
  };
  const begun: ((error?: Error) => void)[] = [];
  const begin = (_index: number, _deadlineMs: number, done: () => void) => begun.push(done);
  const parts = { member, apply: { applied: 0 }, snapshots: { current: meta, calls: { begin } } };
  const offers: number[] = [];
  const catchUp = new EraCatchUp(parts as unknown as EraParts<unknown>, {} as Conversion<unknown>, (to) => offers.push(to));
  return { member, begun, offers, catchUp };
}

test('a peer that asks twice gets one snapshot, and a peer that the state does not list gets none', () => {
  const { begun, offers, catchUp } = source();
  for (const peer of [3, 2, 2]) catchUp.asked(peer);
  for (const done of begun) done();
  expect(offers).toEqual([2]);
});

test('after a failed snapshot nothing is offered, and the next one waits', () => {
  const { member, begun, offers, catchUp } = source();
  catchUp.asked(2);
  begun.shift()?.(new Error('the disk is full'));
  catchUp.asked(2);
  expect([offers, begun]).toEqual([[], []]);
  member.now = () => 8000;
  catchUp.asked(2);
  expect(begun).toHaveLength(1);
});

test.each([{ isBetweenCores: true }, { protocols: { era: eraAfter(9) } }])(
  'no snapshot is offered for an era that has ended meanwhile (%#)',
  (change) => {
    const { member, begun, offers, catchUp } = source();
    catchUp.asked(2);
    Object.assign(member, change);
    begun[0]?.();
    expect([begun.length, offers]).toEqual([1, []]);
  },
);
