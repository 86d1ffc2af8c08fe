import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { software } from '../../../tooling/interop/software.mjs';

/**
 * @typedef {{ cwd: string, env?: NodeJS.ProcessEnv, timeout?: number }} Options `timeout` is in milliseconds
 * @typedef {{ output: () => string, ended: Promise<number | null>, pressCtrlC: () => void, kill: () => void }} Started
 * @typedef {object} Wine
 * @property {string} folder A temporary folder, which `close` removes.
 * @property {(args: readonly string[], options: Options) => Started} startNode Starts Node for Windows.
 * @property {(args: readonly string[], options: Options) => Promise<{ code: number | null, output: string }>} runNode
 * @property {() => Promise<void>} close Ends every process of the prefix, and its server.
 */

const beside = (name) => fileURLToPath(new URL(name, import.meta.url));

/** True if Wine is installed. A broken one counts, so that it fails the tests. */
export function hasWine() {
  return process.platform === 'linux' && spawnSync('wine', ['--version']).error === undefined;
}

/**
 * The name that a Windows program has for an absolute path of this machine.
 *
 * @param {string} path
 */
export function windowsPath(path) {
  return `Z:${path.replaceAll('/', '\\')}`;
}

/**
 * Creates a Wine prefix with Node for Windows. The caller has to close it in every case.
 *
 * @returns {Promise<Wine>}
 */
export async function openWine() {
  const node = await software.nodeForWindows();
  const folder = mkdtempSync(join(tmpdir(), 'quorate-wine-'));
  const env = environment(folder, node);
  const endProcesses = superviseServer(env);
  let logs = 0;
  const start = (args, options) =>
    startLogged(args, { ...options, env: { ...env, ...options.env } }, join(folder, `${logs++}.log`));
  const close = async () => {
    await endProcesses();
    rmSync(folder, { recursive: true });
  };
  try {
    // The first program creates the prefix. Wine 8 calls itself Windows 7 by default, on which Node refuses to start.
    const { code, output } = await outcomeOf(start(['winecfg', '-v', 'win10'], { cwd: folder }));
    if (code !== 0) throw new Error(`Wine could not create a prefix:\n${output}`);
    addRandomLibrary(folder);
  } catch (error) {
    await close();
    throw error;
  }
  const startNode = (args, options) => start([node, ...args], options);
  return { folder, startNode, runNode: (args, options) => outcomeOf(startNode(args, options)), close };
}

/** The caller's variables are left out, because those of npm and Vitest hold paths and settings for Linux. */
function environment(folder, node) {
  return {
    PATH: process.env.PATH,
    HOME: folder,
    // Debian's Wine puts the socket of its server there, and never removes it.
    TMPDIR: folder,
    // Wine encodes file names by the locale.
    LC_ALL: 'C.UTF-8',
    WINEPREFIX: join(folder, 'prefix'),
    WINEPATH: windowsPath(dirname(node)),
    WINEDEBUG: '-all',
    // Wine would offer to download .NET and a browser engine, and start a debugger after a crash.
    WINEDLLOVERRIDES: 'mscoree,mshtml,winedbg.exe=',
    NODE_OPTIONS: `--require ${JSON.stringify(windowsPath(beside('preload.cjs')))}`,
  };
}

/**
 * Returns a function that ends the server of the prefix, and with it all its programs. They leave our process group, so a shell does that
 * when its input closes, which also happens if this process is killed.
 */
function superviseServer(env) {
  const script = 'read -r line; wineserver --kill; wineserver --wait';
  const shell = spawn('sh', ['-c', script], { env, stdio: ['pipe', 'ignore', 'ignore'], detached: true });
  const ended = once(shell, 'exit');
  return async () => {
    shell.stdin.end();
    await ended;
  };
}

/** Node under Wine cannot write to a Unix pipe, so both output streams go to a file. */
function startLogged(args, options, log) {
  const file = openSync(log, 'a');
  const child = spawn('wine', args, { ...options, killSignal: 'SIGKILL', stdio: ['ignore', file, file] });
  closeSync(file);
  return {
    output: () => readFileSync(log, 'utf8'),
    ended: once(child, 'exit').then(([code]) => code),
    // Wine turns this signal into the console's event for Ctrl-C.
    pressCtrlC: () => void child.kill('SIGINT'),
    kill: () => void child.kill('SIGKILL'),
  };
}

async function outcomeOf({ ended, output }) {
  return { code: await ended, output: output() };
}

/** Links the library that bcryptprimitives.def describes. It has no code, but the linker wants an object file. */
function addRandomLibrary(cwd) {
  const library = join(cwd, 'prefix/drive_c/windows/system32/bcryptprimitives.dll');
  if (existsSync(library)) return;
  execFileSync('as', ['-o', 'empty.o', '/dev/null'], { cwd });
  execFileSync('ld', ['-m', 'i386pep', '--shared', '-e', '0', '-o', library, 'empty.o', beside('bcryptprimitives.def')], { cwd });
}
