#!/usr/bin/env node
import { existsSync } from 'node:fs';

const main = new URL('../dist/main.js', import.meta.url);
if (!existsSync(main)) {
  process.stderr.write(
    'E_NOT_BUILT: quorate-kv is not built yet. Run "npm run build" in the repository\'s root, then this again.\n',
  );
  process.exit(78);
}
// A package that is published alone has no bundle, so that patches of its dependencies reach the command.
const bundle = new URL('../dist/bundle/main.js', import.meta.url);
// Node opens all files of an import graph at once. Importing it in parts keeps startup within a low limit on open files.
if (!existsSync(bundle)) for (const part of ['store/index.js', 'api/etcd-service.js']) await import(new URL(part, main).href);
(await import((existsSync(bundle) ? bundle : main).href)).main();
