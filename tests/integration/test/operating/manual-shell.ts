import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { freePorts } from '@quorate/processes';
import { onTestFinished } from 'vitest';

export const root: string = fileURLToPath(new URL('../../../../', import.meta.url));

/** The ports in the manual. Each is replaced by a free one. */
const documentedPorts = [2378, 2379, 2380, 12_379, 12_380, 22_379, 22_380, 32_379, 32_380, 2181, 2281, 2888].concat([
  8300, 8301, 8302, 8303, 8500, 8501, 8502, 8503, 8600, 26_379, 26_380, 26_381, 7001, 7002, 7003, 8000, 8001, 8002, 8003, 8100,
]);

/** Makes the programs' default ports explicit, so that they are replaced too, and runs the built programs without npx. */
const prelude = `set -e
export NO_PROXY='*' no_proxy='*'
npx() (
  case $1 in
    quorate-kv) export QUORATE_LISTEN_CLIENT_URLS=http://127.0.0.1:2379 QUORATE_LISTEN_PEER_URLS=tcp://127.0.0.1:2380 ;;
    quorate-lock) export QUORATE_LISTEN_CLIENT_URLS=zk://127.0.0.1:2181 QUORATE_LISTEN_PEER_URLS=tcp://127.0.0.1:2888 \\
      QUORATE_LISTEN_API_URLS=http://127.0.0.1:2281 ;;
    quorate-health) export QUORATE_LISTEN_PEER_URLS=tcp://127.0.0.1:8300 \\
      QUORATE_LISTEN_CLIENT_URLS=http://127.0.0.1:8500,dns://127.0.0.1:8600,redis://127.0.0.1:26379 ;;
    quorate-table) export QUORATE_LISTEN_CLIENT_URLS=http://127.0.0.1:8000 QUORATE_LISTEN_PEER_URLS=tcp://127.0.0.1:8100 ;;
  esac
  exec node "apps/\${1#quorate-}/bin/$1.mjs" "\${@:2}"
)
etcdctl() {
  [ "$1" = --endpoints ] || set -- --endpoints 127.0.0.1:2379 "$@"
  command etcdctl --dial-timeout 30s --command-timeout 30s "$@"
}
type etcdutl >/dev/null 2>&1 || etcdutl() { command etcdctl "$@"; }
etcd() {
  command etcd --listen-client-urls http://127.0.0.1:2379 --advertise-client-urls http://127.0.0.1:2379 \\
    --listen-peer-urls http://127.0.0.1:2380 "$@"
}`;

/** A reader's terminals, all in one empty directory. */
export interface ManualShell {
  /** Runs a script to its end, with Enter pressed once, and returns its output. Rejects if a command fails. */
  readonly run: (script: string) => Promise<string>;
  /** Starts a script that keeps running, and resolves once its output matches. Rejects if it ends before. */
  readonly start: (script: string, ready: RegExp) => Promise<string>;
  /** Kills everything that is still running. */
  readonly stopAll: () => Promise<void>;
}

/** The shell blocks of a page whose comment says that the given test file runs them. */
export function blocksRunBy(testFile: string, page: string): string[] {
  const text = readFileSync(join(root, page), 'utf8');
  return [...text.matchAll(/<!-- run by (\S+) -->\n\n```sh\n(.+?)```/gsu)]
    .filter(([, path = '']) => testFile.endsWith(path))
    .map(([, , block = '']) => block);
}

/** Opens a shell for the current test. */
export async function openShell(): Promise<ManualShell> {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-manual-'));
  symlinkSync(join(root, 'apps'), join(directory, 'apps'));
  symlinkSync(join(root, 'tests', 'integration', 'node_modules'), join(directory, 'node_modules'));
  const ports = await freePorts(documentedPorts.length);
  const withFreePorts = (script: string): string =>
    script.replaceAll(/\b\d{4,5}\b/gu, (number) => String(ports[documentedPorts.indexOf(Number(number))] ?? number));
  const running = new Map<number, Promise<unknown>>();

  const start = (script: string, ready: RegExp): Promise<string> =>
    new Promise((resolve, reject) => {
      const child = spawn('bash', ['-c', withFreePorts(`${prelude}\n${script}\nwait`)], { cwd: directory, detached: true });
      const { pid = 0 } = child;
      let output = '';
      for (const stream of [child.stdout, child.stderr])
        stream.setEncoding('utf8').on('data', (text: string) => {
          output += text;
          if (ready.test(output)) resolve(output);
        });
      child.stdin.on('error', () => {}).end('\n');
      // After a failed command, background jobs would keep the pipes open.
      child.once('exit', () => killGroup(pid));
      const closed = once(child, 'close').then(([code]) => {
        running.delete(pid);
        return reject(new Error(`${script}\nended with ${String(code)}:\n${output}`));
      }, reject);
      running.set(pid, closed);
    });
  const stopAll = async (): Promise<void> => {
    for (const pid of running.keys()) killGroup(pid);
    await Promise.all(running.values());
  };
  onTestFinished(async () => {
    await stopAll();
    rmSync(directory, { recursive: true });
  });
  return { start, stopAll, run: (script) => start(`${script}\necho END-OF-SCRIPT`, /END-OF-SCRIPT/u) };
}

function killGroup(pid: number): void {
  try {
    if (pid > 0) process.kill(-pid, 'SIGKILL');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
  }
}
