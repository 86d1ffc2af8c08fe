// Compiles the native addon of better-sqlite3, unless it loads already. This repository runs no install scripts, so it needs this step;
// elsewhere, "npm install" does it. It needs Python, make and a C++ compiler, and takes a minute or two once.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const cwd = dirname(fileURLToPath(import.meta.resolve('better-sqlite3/package.json')));
// In a child process, because an addon for another version of Node may crash it. A build without full-text search is replaced.
const probe = 'new (require("./"))(":memory:").exec("CREATE VIRTUAL TABLE t USING fts5 (x)")';
const loads = () => spawnSync(process.execPath, ['--eval', probe], { cwd }).status === 0;

if (!loads()) {
  // Most installations of Node include its headers, which node-gyp would otherwise download.
  const prefix = dirname(dirname(process.execPath));
  const headers = existsSync(join(prefix, 'include/node/node.h')) ? { npm_config_nodedir: prefix } : {};
  // Less optimization saves most of the compile time. The features are those of a normal installation.
  const env = { ...process.env, ...headers, CFLAGS: '-O1', CXXFLAGS: '-O1' };
  // On Windows, only a shell can start npm.
  const { stdout, stderr, error } = spawnSync('npm run build-release', { cwd, env, encoding: 'utf8', shell: true });
  if (!loads()) {
    console.error(
      `${error?.message ?? stdout + stderr}\nbetter-sqlite3 could not be compiled. Install Python, make and a C++ compiler.`,
    );
    process.exitCode = 1;
  }
}
