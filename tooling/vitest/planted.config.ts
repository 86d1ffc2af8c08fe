import { defineConfig, mergeConfig } from 'vitest/config';
import packageConfig from './package.config.ts';

/** The one source file that `npm run mutate` replaces for this run, in memory: its path and its text. */
const { path, text } = JSON.parse(process.env['QUORATE_PLANTED'] ?? '{}') as { path?: string; text?: string };

export default defineConfig((env) =>
  mergeConfig(packageConfig(env), {
    // Plugins see only what vitest loads.
    test: { server: { deps: { inline: [/\.ts$/u] } } },
    plugins: [{ name: 'planted-bug', enforce: 'pre', load: (id: string) => (id === path ? text : undefined) }],
  }),
);
