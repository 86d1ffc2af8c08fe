import { defineConfig, mergeConfig, type ViteUserConfig } from 'vitest/config';
import usualConfig from '../../../vitest.config.ts';

// One server process handles the system calls of all programs under Wine, so clusters that run at once make each other time out. Vitest
// does not apply its flag --maxConcurrency to projects.
export default defineConfig((env) => {
  const { test, ...rest } = usualConfig(env);
  const projects = (test?.projects ?? []).map((project) =>
    mergeConfig(project as ViteUserConfig, { test: { maxConcurrency: 1 } }),
  );
  return { ...rest, test: { ...test, projects } };
});
