import { defineConfig, mergeConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { testSettings } from '../../vitest/test-settings.ts';
import { removeUserSettings } from '../../vitest/user-settings.ts';
import { plan } from './plan.ts';

const order = Object.keys(plan.tests ?? {});

class PlannedOrder extends BaseSequencer {
  override sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return Promise.resolve(files.toSorted((a, b) => order.indexOf(a.moduleId) - order.indexOf(b.moduleId)));
  }
}

export default defineConfig(({ mode }) => {
  removeUserSettings(process.env);
  return mergeConfig(testSettings(mode, plan.folders), {
    // Vite loads the tooling, and source-hooks.mjs all other sources.
    plugins: [{ name: 'quorate:mutants', enforce: 'pre', load: (id: string) => plan.sources[id] }],
    test: {
      setupFiles: ['tooling/mutation/sample/track-tests.ts'],
      sequence: { sequencer: PlannedOrder },
      cache: false,
      reporters: [['json', { stdout: true }]],
    },
  });
});
