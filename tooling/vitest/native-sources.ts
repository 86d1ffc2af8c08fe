import { createRequire, registerHooks, type RegisterHooksOptions } from 'node:module';
import process from 'node:process';
import { delayOptimizer } from './delay-optimizer.ts';

// vitest turns each use of an import into a lookup and a call, which V8 cannot inline. So Node loads the sources, and vitest only
// the tests. This file runs before every test file, but the hooks are registered once per worker.
const worker = globalThis as { hasSourceHooks?: boolean };
if (worker.hasSourceHooks !== true) {
  worker.hasSourceHooks = true;
  delayOptimizer();
  process.setSourceMapsEnabled(true);
  // Hooks outlive the test file, so Node must load them, and not vitest.
  registerHooks(createRequire(import.meta.url)('./source-hooks.mjs') as RegisterHooksOptions);
}
