import type { Block, Section } from '../document.ts';
import { byteSize, counted, figure } from '../format.ts';
import type { BenchResult } from '../result/bench-result.ts';
import { calibrationSection } from './calibration.ts';

/** Builds the caveats, the machine and the calibration of a study that has a layout of its own, around the sections on its method. */
export function closingSections(result: BenchResult, caveats: readonly string[], method: readonly Section[]): readonly Section[] {
  const { machine, commandLine, version, startedAt, settings, warnings, scorecard } = result;
  const sentences = [...warnings.map(({ text }) => text), ...caveats];
  const doubts: Block[] = [{ kind: 'lesson', sentences }];
  const items = [
    { name: 'CPU', value: `${machine.cpuModel}, ${counted(machine.cores, 'core')}` },
    { name: 'memory', value: byteSize(machine.memoryBytes) },
    { name: 'system', value: `${machine.system}, file system ${machine.fileSystem ?? 'unknown'}` },
    { name: 'Quorate', value: `${version} on Node ${machine.node}` },
    ...Object.entries(scorecard?.versions ?? {}).map(([name, value]) => ({ name, value })),
    { name: 'command', value: ['quorate-bench', ...commandLine].join(' ') },
    {
      name: 'started',
      value: `${startedAt}, at a load average of ${figure(machine.loadAverage, 2)}, with seed ${settings.seed}`,
    },
  ];
  return [
    ...(sentences.length === 0 ? [] : [{ id: 'doubts', heading: 'Caveats', brief: true, blocks: doubts }]),
    ...method,
    { id: 'machine', heading: 'Machine and versions', brief: false, blocks: [{ kind: 'facts', items }] },
    ...[calibrationSection(result) ?? []].flat(),
  ];
}
