import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** These files have a few lines, but each keeps a worker busy for minutes. */
const longest = ['apps/sim/test/injected-bugs/injected-bugs.full.test.ts', 'apps/sim/test/seeds.full.test.ts'];

/** On a fresh clone, Vitest starts the smallest files last. If one of them takes minutes, the other workers are idle meanwhile. */
export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const isLongest = ({ moduleId }: TestSpecification): boolean => longest.some((path) => moduleId.endsWith(path));
    const sorted = await super.sort(files);
    return [...sorted.filter((file) => isLongest(file)), ...sorted.filter((file) => !isLongest(file))];
  }
}
