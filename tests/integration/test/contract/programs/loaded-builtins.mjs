// At SIGTERM, writes the names of Node's own modules that the process has loaded into `file`, and exits.
import { writeFileSync } from 'node:fs';
import process from 'node:process';

process.once('SIGTERM', () => {
  writeFileSync(new URL(import.meta.url).searchParams.get('file'), process.moduleLoadList.join('\n'));
  process.exit();
});
