import { defineState } from '@quorate/member';
import type { AssemblyContext } from '@quorate/simulator';
import { fileStorage } from '@quorate/storage-file';
import { expect, it } from 'vitest';
import { Fuzzer } from '../../src/fuzz/fuzzer.ts';
import { simulationSetup } from '../../src/fuzz/simulation/setup.ts';
import type { SimulatedService } from '../../src/fuzz/simulation/setup.ts';
import { fuzz } from '../../src/index.ts';

const state = defineState({ name: 'counter', initial: { total: 0 }, mutations: { add: (counter) => (counter.total += 1) } });
const options = { state, command: () => ({ type: 'add' as const }), seeds: 1, seconds: 1, shrinkRuns: 0 };
/** This storage closes no file, which only Windows minds. */
const storage = ({ disk, host }: AssemblyContext) =>
  fileStorage({ directory: 'data', disk: { ...disk, close: () => undefined }, host, reserve: false, segmentBytes: 65_536 });

it('finds an own storage that replaces an open file', async () => {
  await expect(fuzz({ ...options, storage, windowsRules: true })).rejects.toThrow(/E_DISK_ACCESS.*cannot rename/su);
});

it.each([
  ['some seeds of the file storage', {}, [false, true]],
  ['no seed of an own storage', { storage }, [false]],
  ['all seeds on request', { windowsRules: true }, [true]],
  ['no seed on request', { windowsRules: false }, [false]],
])('draws the rules of Windows for %s', (_name, given, expected) => {
  const fuzzer = new Fuzzer({ ...options, ...given });
  const drawn = Array.from({ length: 20 }, (_, seed) => 'windows' in fuzzer.planOf(fuzzer.protocolOf(seed), seed, 1).disk);
  expect(new Set(drawn)).toEqual(new Set(expected));
});

it('spares a service with an own storage, unless that service asks', () => {
  const fuzzer = new Fuzzer({ ...options, windowsRules: true });
  const protocol = fuzzer.protocolOf(1);
  const applies = (service: Partial<SimulatedService>): boolean =>
    'windows' in simulationSetup(protocol, fuzzer.planOf(protocol, 1, 1), service as SimulatedService).plan.disk;
  expect([{}, { storage }, { storage, windowsRules: true }].map(applies)).toEqual([true, false, true]);
});
