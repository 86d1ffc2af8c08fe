import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest';
import { freePorts } from '../../../../packages/server/test/fixtures/member.ts';
import { prepare } from '../../../../tooling/setup/prepare.mjs';
import { printedFile } from '../manual/harness/printed.ts';

const root = fileURLToPath(new URL('../../../..', import.meta.url));
const nextCommand = 'node_modules/next/dist/bin/next';
const standaloneServer = '.next/standalone/server.js';
const patient = { timeout: 120_000, interval: 250 };
/** What a new project with Tailwind has before the guide's files are added. */
const scaffold = {
  '.gitignore': 'node_modules\n.next\n',
  'postcss.config.mjs': "export default { plugins: { '@tailwindcss/postcss': {} } };\n",
  'app/globals.css': "@import 'tailwindcss';\n",
  'app/layout.js': "import './globals.css';\nexport default ({ children }) => <html><body>{children}</body></html>;\n",
};

let folder = '';
let project = '';
let env: NodeJS.ProcessEnv = {};

const run = (command: string, args: readonly string[], cwd = project) => promisify(execFile)(command, args, { cwd, env });
const build = () => run(process.execPath, [nextCommand, 'build']);

function save(name: string, text: string): void {
  mkdirSync(dirname(join(project, name)), { recursive: true });
  writeFileSync(join(project, name), text);
}

beforeAll(async () => {
  folder = realpathSync(mkdtempSync(join(tmpdir(), 'quorate-next-')));
  project = join(folder, 'project');
  // Next.js chooses NODE_ENV itself.
  env = { ...(await prepare()), NODE_ENV: undefined, NEXT_TELEMETRY_DISABLED: '1', NO_COLOR: '1' };
  await run('npm', ['run', 'pack:folder', '--', join(folder, 'packed')], root);
  cpSync(new URL('next-app', import.meta.url), project, { recursive: true });
  await run('pnpm', ['install', '--frozen-lockfile']);
  await run(process.execPath, ['../packed/add-resolutions.mjs']);
  await run('pnpm', ['add', '../packed/server.tgz']);
  return () => rmSync(folder, { recursive: true });
}, 900_000);

beforeEach(async () => {
  for (const name of ['.next', 'n1.quorate']) rmSync(join(project, name), { recursive: true, force: true });
  for (const [name, text] of Object.entries(scaffold)) save(name, text);
  const blocks = printedFile('docs/guides/frameworks.md').matchAll(/^```js\n(\/\/ (\S+)\n.*?)^```$/gmsu);
  for (const [, code = '', name = ''] of blocks) save(name, code);
  const [PEER_URL, CLIENT_URL] = (await freePorts(2)).map((port) => `tcp://127.0.0.1:${port}`);
  env = { ...env, PEER_URL, CLIENT_URL };
});

/** Starts a server of Next.js on loopback, and waits until its page appears, or else until it has logged `refusal`. */
async function serve(args: readonly string[], variables: NodeJS.ProcessEnv = {}, refusal?: string) {
  const [port] = await freePorts(1);
  const own = { ...env, ...variables, HOSTNAME: '127.0.0.1', PORT: String(port) };
  const child = spawn(process.execPath, args, { cwd: project, env: own, stdio: ['ignore', 'pipe', 'pipe'] });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (data) => (output += String(data)));
  const closed = once(child, 'close');
  const stop = async (): Promise<void> => void (child.kill(), await closed);
  onTestFinished(async ({ task }) => {
    await stop();
    if (task.result?.state === 'fail') process.stderr.write(output);
  });
  const text = async (path: string, method = 'GET'): Promise<string> => {
    const response = await fetch(`http://127.0.0.1:${port}${path}`, { method });
    return response.ok ? response.text() : `status ${response.status}`;
  };
  const logged = (): Promise<string> =>
    text('/').then(
      () => output,
      () => output,
    );
  await expect.poll(refusal === undefined ? () => text('/') : logged, patient).toContain(refusal ?? 'The total is');
  return { stop, text, add: () => text('/add', 'POST'), output: () => output };
}

test.each(['the member', 'the user'])(
  'in development, the member survives a reload, and a build beside a directory that %s has created',
  { timeout: 600_000 },
  async (creator) => {
    if (creator === 'the user') mkdirSync(join(project, 'n1.quorate'));
    const server = await serve([nextCommand, 'dev', '--hostname', '127.0.0.1']);
    expect(await server.add()).toBe('{"total":1}');

    // The edit makes Next.js run the member's module again, and Tailwind search the project for classes.
    const edit = (name: string, from: string, to: string): void =>
      save(name, readFileSync(join(project, name), 'utf8').replace(from, to));
    edit('lib/counter.js', 'async function open', "console.log('reloaded');\nasync function open");
    edit('app/page.js', 'font-bold', 'underline');
    await expect.poll(() => server.text('/'), patient).toContain('<p class="underline">The total is 1.</p>');
    await expect.poll(server.output, patient).toContain('reloaded');
    const [, styles = ''] = /href="([^"]+\.css)[^"]*"/u.exec(await server.text('/')) ?? [];
    await expect.poll(() => server.text(styles), patient).toContain('.underline');
    expect(await server.add()).toBe('{"total":2}');

    await build();
    expect(await server.add()).toBe('{"total":3}');
    expect(existsSync(join(project, '.next/standalone/n1.quorate'))).toBe(false);
  },
);

test(
  'a standalone server shares its member with a second worker, and keeps its data through a build',
  { timeout: 600_000 },
  async () => {
    await build();
    expect(readdirSync(project)).not.toContain('n1.quorate');
    env = { ...env, DATA_DIR: join(folder, 'data') };
    onTestFinished(() => void delete env['DATA_DIR']);
    const first = await serve([standaloneServer], { NODE_APP_INSTANCE: '0' });
    const second = await serve([standaloneServer], { NODE_APP_INSTANCE: '1' });
    expect([await first.add(), await second.add()]).toEqual(['{"total":1}', '{"total":2}']);
    expect(await second.text('/')).toContain('The total is 2.');

    await build();
    expect(await first.add()).toBe('{"total":3}');
    expect(first.output()).not.toContain('QuorateWarning');
    await Promise.all([first.stop(), second.stop()]);
    expect(await (await serve([standaloneServer])).text('/')).toContain('The total is 3.');

    const [PEER_URL, CLIENT_URL] = (await freePorts(2)).map((port) => `tcp://127.0.0.1:${port}`);
    const careless = await serve([standaloneServer], { DATA_DIR: undefined, PEER_URL, CLIENT_URL }, 'E_DATA_DIR');
    expect(careless.output()).toContain(`is inside ${join(project, '.next')}, which the next build or installation may delete`);
  },
);
