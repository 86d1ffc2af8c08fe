import { afterEach, expect, test, vi } from 'vitest';
import { defaultSyncLimits } from '../../src/io/sync-mode.ts';
import { resolveSyncLimits } from '../../src/node/disk-options.ts';
import { nodeDisk } from '../../src/node/node-disk.ts';

afterEach(() => void vi.restoreAllMocks());

function warningsOf(call: () => unknown): string[] {
  const warnings: string[] = [];
  vi.spyOn(process, 'emitWarning').mockImplementation((warning) => void warnings.push(String(warning)));
  call();
  return warnings;
}

test.each<[object, string]>([
  [{ synclimits: {} }, '"synclimits" of nodeDisk, which takes only syncLimits, report, crc32'],
  [{ syncLimits: 'never' }, '"syncLimits" of nodeDisk, which must be an object'],
  [{ syncLimits: { slowms: 1 } }, '"syncLimits.slowms" of nodeDisk, which takes only syncLimits.slowMs, '],
  [{ syncLimits: { slowMs: 'abc' } }, '"syncLimits.slowMs" of nodeDisk, which must be a number of 0 or more; the default of 2'],
  [{ syncLimits: { fastMs: -1 } }, '"syncLimits.fastMs"'],
  [{ syncLimits: { stallMs: Number.NaN } }, '"syncLimits.stallMs"'],
])('nodeDisk warns of %o', (options, text) => {
  expect(warningsOf(() => nodeDisk(options))).toEqual([expect.stringContaining(text)]);
});

test.each<object>([{}, { syncLimits: null }, { syncLimits: { stallMs: 0, slowMs: Infinity, fastMs: undefined } }])(
  'nodeDisk takes %o without a warning',
  (options) => {
    expect(warningsOf(() => nodeDisk(options))).toEqual([]);
  },
);

test('an invalid or absent limit gets its default, and the others apply', () => {
  const given: object = { stallMs: Number.NaN, slowMs: undefined, fastMs: 0 };
  expect(warningsOf(() => expect(resolveSyncLimits(given)).toEqual({ ...defaultSyncLimits, fastMs: 0 }))).toHaveLength(1);
});
