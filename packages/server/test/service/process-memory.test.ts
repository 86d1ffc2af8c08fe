import { expect, it } from 'vitest';
import { memoryFrom, processMemory } from '../../src/service/process-memory.ts';
import type { MemorySources } from '../../src/service/process-memory.ts';

const mib = 2 ** 20;

function mibOf(sources: Partial<MemorySources>, files: Record<string, string> = {}): [heap: number, total: number] {
  const { heapBytes, totalBytes } = memoryFrom({
    heapSizeLimit: 4192 * mib,
    nodeOptions: '',
    constrainedBytes: undefined,
    machineBytes: 16_384 * mib,
    readFile: (path) => files[path] ?? '',
    ...sources,
  });
  return [heapBytes / mib, totalBytes / mib];
}

it.each([undefined, 0, 2 ** 63 - 4096, 2 ** 64])("takes the machine's memory if Node reports %s", (constrainedBytes) => {
  expect(mibOf({ constrainedBytes })).toEqual([4096, 16_384]);
});

it("takes the container's limit, which also bounds the heap", () => {
  expect(mibOf({ constrainedBytes: 512 * mib })).toEqual([512, 512]);
});

it('leaves out the young generation, and lets the last option win', () => {
  const nodeOptions = '--max-old-space-size=900 --max_old_space_size=64';
  expect(mibOf({ heapSizeLimit: 160 * mib, nodeOptions })).toEqual([64, 16_384]);
});

it('finds the limit of a cgroup further up, in both versions', () => {
  const second = {
    '/proc/self/cgroup': '0::/a.slice/b.service\n',
    '/sys/fs/cgroup/a.slice/b.service/memory.max': 'max\n',
    '/sys/fs/cgroup/a.slice/memory.max': `${300 * mib}\n`,
  };
  const first = {
    '/proc/self/cgroup': '5:cpu:/other\n4:memory:/docker/1\n',
    '/sys/fs/cgroup/memory/memory.limit_in_bytes': `${200 * mib}\n`,
  };
  expect([mibOf({}, second), mibOf({}, first)]).toEqual([
    [300, 300],
    [200, 200],
  ]);
});

it('reads the limits of this process', () => {
  const { heapBytes, totalBytes } = processMemory();
  expect(heapBytes).toBeGreaterThan(process.memoryUsage().heapUsed);
  expect(totalBytes).toBeLessThan(2 ** 50);
});

it.each([
  ['of a worker', 256, '', 64],
  ['of a worker whose limit an option overrides', 704, '--max-old-space-size=512', 512],
  ['of a worker that is not shown such an option', 224, '', 32],
  ['that an option has set', 128, '--max-semi-space-size=32', 32],
])('leaves out the young generation %s', (_, limitMib, nodeOptions, heapMib) => {
  const resourceLimits = { maxOldGenerationSizeMb: 64, maxYoungGenerationSizeMb: 192 };
  expect(mibOf({ heapSizeLimit: limitMib * mib, nodeOptions, resourceLimits })[0]).toBe(heapMib);
});
