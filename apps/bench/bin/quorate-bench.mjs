#!/usr/bin/env node
import { existsSync } from 'node:fs';

const main = new URL('../dist/main.js', import.meta.url);
if (!existsSync(main)) {
  process.stderr.write(
    'E_NOT_BUILT: quorate-bench is not built yet. Run "npm run build" in the repository\'s root, then this again.\n',
  );
  process.exit(78);
}
// A package that is published alone has no bundle, so that patches of its dependencies reach the command.
const bundle = new URL('../dist/bundle/main.js', import.meta.url);
(await import((existsSync(bundle) ? bundle : main).href)).main();
