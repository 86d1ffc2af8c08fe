import { describe, expect, test } from 'vitest';
import { engineMarksOf } from '../../src/engines/engine-marks.ts';
import { protocolNames } from '../../src/protocols.ts';
import { runEngineSeeds } from '../fixtures/engine-seeds.ts';

describe.each(protocolNames)('states on disk under %s', (protocol) => {
  test('reach every coverage point in 200 seeds of the store', () => {
    expect(runEngineSeeds(protocol, 'kv', 200)).toEqual(engineMarksOf('kv'));
  }, 900_000);

  test.each([
    ['groups', 60],
    ['lock', 12],
    ['health', 8],
  ])(
    'survive the faults of the workload %s',
    (workload, seeds) => {
      expect(runEngineSeeds(protocol, workload, seeds)).toContain('engine at the mark');
    },
    900_000,
  );
});
