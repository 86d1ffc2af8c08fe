// npm run build: sets everything up and builds all packages. Arguments are passed to turbo.
import process from 'node:process';
import { build, prepare } from './prepare.mjs';
import { runMain } from './problem.mjs';

await runMain(async () => {
  // Unlike npm, pnpm passes the separator on.
  const args = process.argv.slice(2).filter((arg) => arg !== '--');
  await build(await prepare(), args);
  return 0;
});
