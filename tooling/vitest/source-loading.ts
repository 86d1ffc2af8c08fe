import type { Plugin } from 'vitest/config';
import { root } from '../setup/repository.mjs';

/** The modules that Node loads itself: see native-sources.ts. */
const sources = /\/(?:packages|apps|tests\/support|tests|tooling)\/[^/]+\/src\/.+\.ts$/u;

/**
 * Leaves the sources to Node, except where Vitest selects tests by changed files, and for coverage. Vitest knows the importers only of
 * modules that Vite has loaded, and takes V8's positions for positions in Vite's output.
 */
export function sourceLoading(): Plugin {
  return {
    name: 'quorate:source-loading',
    config: () => ({ test: { server: { deps: { external: [sources] } } } }),
    configureVitest({ vitest, project }) {
      const { watch, related, changed, coverage } = vitest.config;
      if (watch || related || changed || coverage.enabled) project.config.server.deps?.external?.splice(0);
      // A run in one package also follows the changes of its dependencies.
      if (vitest.config.watch) vitest.vite.watcher.add(root);
    },
  };
}
