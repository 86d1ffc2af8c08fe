import { expect, test } from 'vitest';
import { defaultSyncLimits } from '../../src/io/sync-mode.ts';
import { resolveSyncLimits } from '../../src/node/disk-options.ts';
import { nodeDisk } from '../../src/node/node-disk.ts';

test.each<[object, string]>([
  [{ synclimits: {} }, 'unknown option synclimits (allowed: syncLimits, report, crc32), perhaps meant to be syncLimits'],
  [{ syncLimits: 'never' }, 'syncLimits options: "never" (allowed: an object)'],
  [{ syncLimits: { slowms: 1 } }, 'perhaps meant to be slowMs'],
  [{ syncLimits: { slowMs: 'abc' } }, 'slowMs is "abc"'],
  [{ syncLimits: { fastMs: -1 } }, 'fastMs is -1'],
  [{ syncLimits: { stallMs: Number.NaN } }, 'stallMs is NaN'],
])('nodeDisk refuses %o', (options, text) => {
  expect(() => nodeDisk(options)).toThrow(text);
  expect(() => nodeDisk(options)).toThrow(expect.objectContaining({ code: 'E_USAGE' }));
});

test.each<object>([{}, { syncLimits: null }, { syncLimits: { stallMs: 0, slowMs: Infinity, fastMs: undefined } }])(
  'nodeDisk takes %o',
  (options) => {
    expect(() => nodeDisk(options)).not.toThrow();
  },
);

test('an absent limit gets its default, and the others apply', () => {
  const given: object = { slowMs: undefined, fastMs: 0 };
  expect(resolveSyncLimits(given)).toEqual({ ...defaultSyncLimits, fastMs: 0 });
});
