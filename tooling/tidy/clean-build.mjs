// Empties dist and builds the package before it is packed. The compiler never removes the output of deleted files, which would be
// published.
import { spawnSync } from 'node:child_process';
import { readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';

const root = dirname(dirname(dirname(fileURLToPath(import.meta.url))));
const folder = process.cwd();
const { name, scripts } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));

rmSync(join(folder, 'dist'), { recursive: true, force: true });
if (scripts.generate !== undefined)
  runTool('turbo/bin/turbo', ['run', 'generate', `--filter=${name}`, '--output-logs=errors-only']);
runTool('typescript/bin/tsc', ['-b']);
if (scripts.build.endsWith('vite build')) runTool('vite/bin/vite.js', ['build']);
// The compiler's build information is useful only on this machine, so it is not published.
rmSync(join(folder, 'dist', '.tsbuildinfo'), { force: true });

/** Runs a tool without output on stdout, because the packer's list of files is read from there. */
function runTool(script, args) {
  const { status } = spawnSync(process.execPath, [join(root, 'node_modules', script), ...args], {
    cwd: folder,
    stdio: ['ignore', 2, 2],
  });
  if (status !== 0) process.exit(1);
}
