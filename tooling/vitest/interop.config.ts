import { defineConfig } from 'vitest/config';
import processConfig from './process.config.ts';

// For `npm run test:interop`, which installs the clients that these tests need.
export default defineConfig((env) => {
  const config = processConfig(env);
  const expect = { poll: { timeout: 30_000, interval: 100 } };
  return { ...config, test: { ...config['test'], include: ['test/clients/*.interop.ts'], expect } };
});
