// node print-helps.mjs PROGRAM SUBCOMMAND…: prints the help of each subcommand, followed by a zero byte. That saves a process for each.
import { once } from 'node:events';
import { realpathSync } from 'node:fs';
import process from 'node:process';
import { pathToFileURL } from 'node:url';

const [program, ...subcommands] = process.argv.slice(2);
process.exit = () => undefined;
for (const name of subcommands) {
  process.argv.splice(1, Infinity, program, name, '--help');
  // The query makes Node run the module again.
  await import(`${pathToFileURL(realpathSync(program)).href}?${name}`);
  // Node emits the event again only if its event loop has had more work, which an import need not cause.
  setImmediate(() => undefined);
  await once(process, 'beforeExit');
  process.stdout.write('\0');
}
