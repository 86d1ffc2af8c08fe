import { readFileSync, rmSync } from 'node:fs';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { copyOfExamples, run } from './running.ts';
import type { Running } from './running.ts';

const guide = readFileSync(new URL('../../../docs/guides/embedding.md', import.meta.url), 'utf8');
const commands = [...guide.matchAll(/^node apps\/examples\/(\w+)\.mjs (.+?) +#/gmu)].map(
  ([, program, words]) => `${program} ${words}`,
);

let folder = '';
let example: Running | undefined;

beforeEach(async () => {
  folder = await copyOfExamples();
});

afterEach(async () => {
  example?.interrupt();
  await example?.ended;
  example = undefined;
  rmSync(folder, { recursive: true, force: true });
});

/** Runs the command from the documentation. */
function start(...words: readonly string[]): Running {
  example = run(folder, 'start', ...words);
  return example;
}

test('the guide has the commands that these tests run', () => {
  expect(commands).toEqual([
    'start counter',
    'start rate-limiter',
    'start watcher',
    'start worker',
    'start map --protocol zab',
    'client color green',
  ]);
});

test('a counter has one total for three processes, and continues from it after a restart', async () => {
  const first = start('counter');
  for (const total of [1, 2, 3]) await first.waitFor(new RegExp(`^The total is ${total}\\.$`, 'mu'));
  first.interrupt();
  expect(await first.ended).toBe(0);
  const second = start('counter');
  for (const total of [4, 5, 6]) await second.waitFor(new RegExp(`^The total is ${total}\\.$`, 'mu'));
});

test('the first program of the guide to spaces runs on three nodes', async () => {
  expect(readFileSync(new URL('../../../docs/guides/spaces.md', import.meta.url), 'utf8')).toContain('start.mjs accounts\n');
  await start('accounts').waitFor(/^Together they have 30\.$/mu);
});

test('a rate limiter counts the requests of a client at all members together', async () => {
  const { waitFor } = start('rate-limiter');
  const urls = await Promise.all([1, 2, 3].map(async (n) => (await waitFor(new RegExp(`n${n} serves (.+)`, 'u')))[1] ?? ''));
  const ask = async (client: string, url = ''): Promise<number> => (await fetch(`${url}/?client=${client}`)).status;
  const statuses = await Promise.all(Array.from({ length: 11 }, (_, i) => ask('alice', urls[i % 3])));
  expect(statuses.filter((status) => status === 200).length).toBeGreaterThanOrEqual(5);
  expect(new Set(statuses)).toEqual(new Set([200, 429]));
  expect(await ask('__proto__', urls[0])).toBe(200);
});

test('three watchers hear of a change at one of them', async () => {
  const { waitFor, type } = start('watcher');
  for (const name of ['n1', 'n2', 'n3']) await waitFor(new RegExp(`^${name}: the color is red$`, 'mu'));
  type('blue');
  for (const name of ['n1', 'n2', 'n3']) {
    await waitFor(new RegExp(`^${name}: the color is blue$`, 'mu'));
    await waitFor(new RegExp(`^${name}: n1 replaced red at entry \\d+$`, 'mu'));
  }
});

test('another worker continues with the next job when the elected one is killed', async () => {
  const { waitFor } = start('worker');
  const [, first = '', pid = ''] = await waitFor(/^(n\d) does job 2\..*kill (\d+)$/mu);
  process.kill(Number(pid), 'SIGKILL');
  const [, job] = await waitFor(new RegExp(`^(?!${first})n\\d does job (\\d+)\\.`, 'mu'));
  expect(Number(job)).toBeGreaterThan(2);
});

test.each([
  ['raft', 'tcp'],
  ['multi-paxos', 'zeromq'],
  ['zab', 'tcp'],
])('a map is shared by three processes and a client: %s over %s', async (protocol, transport) => {
  const { waitFor, type } = start('map', '--protocol', protocol, ...(transport === 'tcp' ? [] : ['--transport', transport]));
  for (const name of ['n1', 'n2', 'n3']) await waitFor(new RegExp(`^${name} is open, with ${protocol} over ${transport}$`, 'mu'));
  type('color blue');
  await waitFor(/^n1: color is blue$/mu);
  type('color');
  await waitFor(/^n2: color is blue$/mu);
  const client = run(folder, 'client', 'color', 'green');
  await client.waitFor(/^color is green$/mu);
  expect(await client.ended).toBe(0);
  type('color');
  await waitFor(/^n3: color is green$/mu);
});
