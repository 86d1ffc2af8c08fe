import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { cp, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { freePorts } from '@quorate/processes';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { blocksRunBy } from './manual-shell.ts';

// Follows the README like a new user: runs its commands one after the other in one folder, which starts as a fresh clone.

const root = fileURLToPath(new URL('../../../..', import.meta.url));
/** Flags that shorten a command. Without them it starts in the same way, but takes minutes. */
const shorter: Readonly<Record<string, string>> = {
  'npm start':
    ' -- --protocol=raft --workloads=put --loops=closed --repeats=1 --seconds=1 --warm-up=1 --failover-trials=0 --detector-seconds=0',
  'npm test': ' -- --filter=@quorate/quorum',
};
/** Uses cached builds of the same sources. A new user has none and waits longer. */
const env = { ...process.env, TURBO_CACHE_DIR: join(root, '.turbo', 'cache') };

interface Running {
  readonly child: ChildProcess;
  /** The output so far. */
  output: string;
  /** Resolves with the exit code; null after a signal. */
  readonly ended: Promise<number | null>;
}

let readme = '';
let folder = '';
let running: Running[] = [];

beforeEach(async () => {
  readme = await readFile(join(root, 'README.md'), 'utf8');
  folder = await mkdtemp(join(tmpdir(), 'quorate-first-screen-'));
  const listed = execFileSync('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], { cwd: root });
  const files = listed
    .toString()
    .split('\0')
    .filter((file) => file !== '' && existsSync(join(root, file)));
  await Promise.all(files.map((file) => cp(join(root, file), join(folder, file))));
});

afterEach(async () => {
  await stop(running);
  await rm(folder, { recursive: true, force: true });
});

/** All commands in the README. */
function commands(): readonly string[] {
  const blocks = [...readme.matchAll(/^```sh\n([\s\S]*?)^```$/gmu)].flatMap(([, block = '']) => block.trimEnd().split('\n'));
  const inText = [...readme.matchAll(/`((?:npm|npx|node) [^`\n]+)`/gu)].map(([, command = '']) => command);
  return [...new Set([...blocks, ...inText].map((line) => line.replace(/\s+#.*$/u, '')))];
}

function start(command: string): Running {
  const [program = '', ...words] = `${command}${shorter[command] ?? ''}`.split(' ');
  // npx stores in its cache in which folders it was used.
  const cache = program === 'npx' ? { npm_config_cache: join(folder, '.cache', 'npm') } : {};
  const options = { cwd: folder, env: { ...env, ...cache }, detached: true } as const;
  const child = spawn(program, words, { ...options, stdio: ['ignore', 'pipe', 'pipe'] });
  const ended = new Promise<number | null>((resolve, reject) => void child.once('error', reject).once('close', resolve));
  const started: Running = { child, output: '', ended };
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => (started.output += text));
  running.push(started);
  return started;
}

/** Runs a command to its end. */
async function run(command: string): Promise<void> {
  const started = start(command);
  // `npm start` ends with 1 where its report has a gap because the machine was busy.
  expect([0, 1], started.output).toContain(await started.ended);
  const ending =
    command === 'npm start' ? /\nANSWER\n(?:.{0,80}\n){2,21}The report: report\/report\.html/u : /^[1-9]\d* passed, 0 failed$/mu;
  expect(started.output).toMatch(ending);
}

/** Resolves with the first line that matches. Rejects where the command ends without one. */
async function lineOf(command: string, pattern: RegExp): Promise<string> {
  const started = start(command);
  return new Promise((resolve, reject) => {
    const look = (): void => {
      const [line] = pattern.exec(started.output) ?? [];
      if (line !== undefined) resolve(line);
    };
    for (const stream of [started.child.stdout, started.child.stderr]) stream?.on('data', look);
    void started.ended.then((code) => reject(new Error(`${command} ended with ${code}: ${started.output}`)));
  });
}

/** Starts a command that serves a page until it is stopped. */
async function expectPage(command: string): Promise<void> {
  const response = await fetch(await lineOf(command, /^http:\/\/127\.0\.0\.1:\d+\//mu));
  expect([response.status, await response.text()]).toEqual([200, expect.stringContaining('<script')]);
}

/** Ends commands with all processes that they started. */
async function stop(some: readonly Running[]): Promise<void> {
  running = running.filter((one) => !some.includes(one));
  for (const { child } of some)
    if (child.pid !== undefined && child.exitCode === null && child.signalCode === null) process.kill(-child.pid, 'SIGKILL');
  await Promise.all(some.map(({ ended }) => ended));
}

/** Saves the counter program from the README with other ports. */
async function saveCounter(): Promise<void> {
  const [, code = ''] = /^```ts\n([\s\S]*?)^```$/mu.exec(readme) ?? [];
  const ports = await freePorts(3);
  const text = code.replaceAll(/(?<=:)700([123])/gu, (_, place: string) => String(ports[Number(place) - 1]));
  await writeFile(join(folder, 'counter.mjs'), text);
}

test('the commands of the README work one after the other in one folder', { timeout: 600_000 }, async () => {
  const counters: string[] = [];
  for (const command of commands()) {
    if (command.startsWith('node counter.mjs ')) counters.push(command);
    // Installing and publishing are tested in pack-check.
    else if (/^npm (?:install|run pack:folder|run release:\w+)\b/u.test(command)) continue;
    else if (command === 'npx quorate-sim view') await expectPage(command);
    else await run(command);
  }
  await stop(running);

  await saveCounter();
  const total = (command: string): Promise<string> => lineOf(command, /^\d+$/mu);
  expect((await Promise.all(counters.map(total))).toSorted()).toEqual(['1', '2', '3']);
  // One member is stopped and started again, then all of them.
  await stop(running.slice(0, 1));
  expect(await total(counters[0] ?? '')).toBe('4');
  await stop(running);
  expect((await Promise.all(counters.map(total))).toSorted()).toEqual(['5', '6', '7']);
});

test(
  'the slow commands of the manual build, run the demo, generate the API reference and compare the protocols',
  { timeout: 900_000 },
  async () => {
    const outputs: string[] = [];
    const pages = ['docs/start.md', 'docs/reference/performance.md'];
    for (const block of pages.flatMap((page) => blocksRunBy(import.meta.url, page))) {
      const started = start(block.trim());
      expect(await started.ended, started.output).toBe(0);
      outputs.push(started.output);
    }
    expect(outputs).toEqual([
      expect.any(String),
      expect.stringContaining('Every acknowledged write is there'),
      expect.stringContaining('api-docs'),
      expect.stringContaining('Multi-Paxos'),
    ]);
    expect(existsSync(join(folder, 'simulated.html'))).toBe(true);
    const index = await readFile(join(folder, '.cache', 'api-docs', 'index.html'), 'utf8');
    expect(index).toMatch(/openMember.+connect.+raft.+tcpTransport.+fileStorage/su);
  },
);
