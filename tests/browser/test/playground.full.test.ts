import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import type { BrowserContextOptions, Page } from 'playwright-core';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { lessons } from '../../../apps/playground/src/lessons/lessons.ts';
import { Run } from '../../../apps/playground/test/fixtures/runs.ts';
import { simProgram, startView } from '../view-server.mjs';
import { lacksChromium, useChromium } from './fixtures/browser.ts';

const soon = { timeout: 30_000, interval: 20 };
const markup = '<img src=x onerror=alert(1)>';

function scratchFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-playground-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

const texts = async (page: Page, selector: string) =>
  (await page.locator(selector).allInnerTexts()).map((text) => text.replaceAll(/\s+/gu, ' ').trim());
const shows = (page: Page, selector: string) => expect.poll(() => texts(page, selector), soon);
const complete = (page: Page) => page.locator('main[aria-busy=false]').waitFor();
const click = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).first().click();
const three = (pattern: RegExp) => Array.from({ length: 3 }, () => expect.stringMatching(pattern));

describe.skipIf(lacksChromium)('the playground', () => {
  const browser = useChromium();
  let url: string;
  beforeAll(async () => {
    const view = await startView();
    ({ url } = view);
    const files = await Promise.all(
      ['page.css', 'page.js', 'worker.js'].map(async (name) => (await fetch(url + name)).arrayBuffer()),
    );
    process.stdout.write(`\nThe playground: ${files.reduce((sum, file) => sum + gzipSync(file).length, 0)} bytes after gzip\n`);
    return () => view.stop();
  });

  /** Opens a page that may log no error and ask no other host. It does not play by itself unless the options say so. */
  async function open(address: string, options: BrowserContextOptions = {}): Promise<Page> {
    const page = await browser().newPage({ viewport: { width: 1400, height: 900 }, reducedMotion: 'reduce', ...options });
    const problems: string[] = [];
    page.on('console', (message) => problems.push(message.text()));
    page.on('pageerror', (error) => problems.push(error.message));
    page.on('request', (request) => request.url().startsWith(new URL(address).origin) || problems.push(request.url()));
    onTestFinished(async () => {
      await page.close();
      expect(problems).toEqual([]);
    });
    await page.goto(address);
    await complete(page);
    return page;
  }

  test('plays by itself, with messages in flight in all lanes', async () => {
    const page = await open(`${url}#seconds=2`, { reducedMotion: 'no-preference' });
    for (const name of ['Raft', 'Multi-Paxos', 'ZAB'])
      await page.getByLabel(name, { exact: true }).locator('.ring .message').first().waitFor();
    await shows(page, '.play').toEqual(['Pause']);
  });

  async function openConfig(path: string, fragment: string): Promise<Page> {
    const view = await startView(['--config', fileURLToPath(new URL(`../../../apps/${path}`, import.meta.url))]);
    onTestFinished(async () => expect((await view.stop()).code).toBe(0));
    return open(`${view.url}#${fragment}`);
  }

  test('plays the fixed-leader example in a fourth lane, with faults by hand', async () => {
    const page = await openConfig('examples/fixed-leader/sim.config.mjs', 'members=3&seconds=4&faults=3200:restart&at=2000');
    expect(await texts(page, '.lane h2')).toEqual(['Raft', 'Multi-Paxos', 'ZAB', 'fixed-leader']);
    expect(await texts(page, '.leaders')).toEqual([...three(/^n\d leads/u), 'n1 leads epoch 1']);
    await click(page, 'Apply now');
    await complete(page);
    await page.getByRole('slider').fill('3100');
    await shows(page, '.leaders').toEqual([...three(/^n\d leads/u), 'no leader']);
    await page.getByLabel('Speed').selectOption('1');
    await click(page, 'Play');
    await shows(page, '.clock').toEqual(['4.000 s']);
    expect(await texts(page, '.leaders')).toEqual([...three(/^n\d leads/u), 'n1 leads epoch 2']);
    expect(await texts(page, '.problem, .violation')).toEqual(['']);
  });

  test('explains a variant in the terms of its protocol, and plays on beside a lane that cannot run', async () => {
    const page = await openConfig('sim/test/fixtures/variants.config.mjs', 'members=3&seconds=2&at=1500');
    expect(await texts(page, '.lane h2')).toEqual(['Raft', 'Multi-Paxos', 'ZAB', 'no "pre-vote"', 'flexible']);
    expect(await texts(page, '.leaders')).toEqual([...three(/^n\d leads/u), expect.stringMatching(/^n\d leads term/u)]);
    expect(await texts(page, '.problem')).toEqual([expect.stringMatching(/“flexible” failed.*do not fit 3 voters/u)]);
  });

  test.each(lessons)('shows each step of the lesson $name, and plays its end', async ({ title, steps, scenario }) => {
    const page = await open(`${url}#seconds=1`);
    await page.getByRole('link', { name: title }).click();
    await shows(page, '.lesson span').toEqual(steps.map(({ text }) => text));
    await complete(page);
    for (const { atMs, text } of steps) {
      await page.getByRole('slider').fill(String(atMs));
      await shows(page, '.lesson [aria-current] span').toEqual([text]);
    }
    await page.getByRole('slider').fill(String(scenario.seconds * 1000 - 200));
    await page.getByLabel('Speed').selectOption('1');
    await click(page, 'Play');
    await shows(page, '.clock').toEqual([`${scenario.seconds}.000 s`]);
    await shows(page, '.play, .lesson [aria-current] span').toEqual([steps.at(-1)?.text, 'Play']);
    expect(await texts(page, '.leaders')).toEqual(three(/^n\d leads/u));
    expect(await texts(page, '.problem, .violation')).toEqual(['']);
  });

  test('applies a fault by hand to all lanes, and its link gives the trace hashes of the command line', async () => {
    const page = await open(`${url}#seconds=3&loss=2&regions=2&distance=5&at=2400`, {
      permissions: ['clipboard-read', 'clipboard-write'],
    });
    const [leaders, hashes] = [await texts(page, '.leaders'), await texts(page, '.hashes td')];
    await click(page, 'Apply now');
    await shows(page, '.notes').toEqual(leaders.map((text) => `2.400 s Killed ${text.slice(0, 2)}`));
    await page.getByLabel('Kind of fault').selectOption('partition');
    await page.getByRole('checkbox', { name: 'leader' }).uncheck();
    await page.getByRole('checkbox', { name: 'n1' }).check();
    await click(page, 'Apply now');
    await shows(page, '.notes li:last-child').toEqual(three(/Cut off n1/u));
    await complete(page);
    expect(await page.locator('.member.down').count()).toBe(3);
    await click(page, 'Copy link');
    const link = await page.evaluate('navigator.clipboard.readText()');
    const shown = await texts(page, '.hashes td');
    expect(new Set([...hashes, ...shown]).size).toBe(6);

    const view = await startView([link]);
    onTestFinished(async () => void (await view.stop()));
    const again = await open(view.url);
    expect(await texts(again, '.hashes td, .clock, .notes')).toEqual(await texts(page, '.hashes td, .clock, .notes'));
    const { code, errors } = await view.stop();
    expect([code, ...errors.split('\n').slice(0, 3)]).toEqual([
      0,
      ...['raft', 'multi-paxos', 'zab'].map((name, i) => `${name}: trace hash ${shown[i]}`),
    ]);

    for (const name of [/Delete Partition/u, /Delete Kill/u]) await click(page, name);
    await shows(page, '.hashes td').toEqual(hashes);
  });

  test('steps, selects and zooms with the keyboard, and scrubs backwards', async () => {
    const page = await open(`${url}#lesson=replication&at=1915`);
    const before = await texts(page, '.figures tr');
    const headings: string[] = [];
    for (const key of ['ArrowRight', 'ArrowRight', 'ArrowLeft']) {
      await page.keyboard.press(key);
      await shows(page, '.inspector.selected h3').not.toEqual(headings.slice(-1));
      headings.push(...(await texts(page, '.inspector.selected h3')));
    }
    expect(headings).toEqual(['PROPOSE n5 → n1', 'PROPOSE n5 → n2', 'PROPOSE n5 → n1']);
    expect(await texts(page, '.inspector.selected dl div')).toEqual(
      expect.arrayContaining(['zxid ⟨1, 5⟩', 'entries 5 of epoch 1']),
    );
    const commits = async () => (await texts(page, '.figures tr:nth-child(4) td')).map(Number);
    const earlier = await commits();
    await page.keyboard.press('Shift+ArrowRight');
    await expect.poll(async () => (await commits()).filter((count, i) => count > (earlier[i] ?? 0)), soon).toHaveLength(1);
    await page.getByRole('button', { name: 'n2, acceptor' }).press('Enter');
    await shows(page, '.inspector.selected').toEqual(
      [/^n2 follower currentTerm 1 /u, /^n2 acceptor .* promised ballot 1\.3 /u, /^n2 follower .* lastZxid /u].map((pattern) =>
        expect.stringMatching(pattern),
      ),
    );
    await page.keyboard.press('+');
    await shows(page, '.zoom span').toEqual(three(/^200 ms$/u));
    await page.getByLabel('Virtual time').fill('1915');
    await shows(page, '.figures tr').toEqual(before);
  });

  test('Space plays after a click instead of repeating it, and Back undoes a fault', async () => {
    const page = await open(`${url}#lesson=election&at=1000`);
    await click(page, 'Apply now');
    await shows(page, '.lesson').toEqual([]);
    await page.keyboard.press('Space');
    await shows(page, '.play').toEqual(['Pause']);
    expect(await page.locator('.faults li').count()).toBe(2);
    await page.goBack();
    await shows(page, 'nav [aria-current], .clock').toEqual(['2. Election', '1.000 s']);
  });

  test('a click on a line of the diagram selects its message', async () => {
    const { from, to, atMs, dueMs } =
      new Run('lesson=catch-up', 'multi-paxos').sent(3000, 9000, 'learn-reply')[0] ?? expect.unreachable();
    const nowMs = Math.ceil(dueMs);
    const page = await open(`${url}#lesson=catch-up&at=${nowMs}`);
    // The diagram spans 400 ms, and has 29 pixels between members. The click is at a third of the message's line.
    const [agoMs, row] = [nowMs - (2 * atMs + dueMs) / 3, (2 * from + to) / 3 - 1];
    const { width = 0 } = (await page.locator('canvas').nth(1).boundingBox()) ?? {};
    await page
      .locator('canvas')
      .nth(1)
      .click({ position: { x: 24 + (width - 24) * (0.9 - agoMs / 400), y: 12 + 29 * row } });
    await shows(page, '.inspector.selected h3').toEqual([`Learn reply n${from} → n${to}`]);
  });

  test('runs other settings, and refuses those that contradict each other', async () => {
    const page = await open(`${url}#seconds=1&at=900`);
    await page.getByRole('spinbutton', { name: 'Members' }).fill('7');
    await click(page, 'Run with these settings');
    await expect.poll(() => page.locator('.member').count(), soon).toBe(21);
    await page.getByRole('spinbutton', { name: /Heartbeat/u }).fill('300');
    await click(page, 'Run with these settings');
    await shows(page, '.problem').toEqual(['The heartbeat interval must be less than half the election timeout.']);
    expect(page.url()).toContain('members=7&heartbeat=100&');
  });

  test('a bad link gets a message, in which its text stays text', async () => {
    const page = await open(`${url}#seconds=1`);
    for (const [fragment, message] of [
      [`lesson=${encodeURIComponent(markup)}`, `There is no lesson “${markup}”.`],
      ['check=12345678&members=3', 'The link is damaged or incomplete.'],
      [`seed=${'7'.repeat(100_000)}`, 'The link has 100005 characters'],
    ]) {
      await page.goto(`${url}#${fragment}`);
      await shows(page, '.problem').toEqual([expect.stringContaining(message)]);
    }
    expect(await page.locator('img').count()).toBe(0);
  });

  test('opens a failing seed with the command that quorate-sim prints, at the violation', async () => {
    const folder = scratchFolder();
    const config = join(folder, 'bug.mjs');
    writeFileSync(
      config,
      `export default { state: { name: '${markup}', initial: { total: 0 }, apply: (state, add) => (state.total += add) }, seconds: 2,
        command: (random) => random.integer(1, 9), invariant: ({ total }) => { if (total > 40) throw new Error('${markup}'); } };`,
    );
    const words = [
      'run',
      '--config',
      config,
      '--first-seed',
      '2',
      '--seeds',
      '1',
      '--jobs',
      '1',
      '--shrink-runs',
      '1',
      '--trace-dir',
      folder,
    ];
    const report = spawnSync(process.execPath, [simProgram, ...words], { encoding: 'utf8' }).stdout;
    const [, command = ''] = /^ {2}view: +npx quorate-sim view (.*)$/mu.exec(report) ?? expect.unreachable(report);
    const replayed = spawnSync(
      process.execPath,
      [simProgram, 'replay', ...command.split(' '), '--trace', join(folder, 'trace')],
      { encoding: 'utf8' },
    ).stderr;
    const [, hash, atMs] = /trace hash (\w+).*\nstate-invariant at ([\d.]+) ms/su.exec(replayed) ?? expect.unreachable(replayed);
    // The run ends on the member that has just committed the failing command.
    const commits = [...readFileSync(join(folder, 'trace'), 'utf8').matchAll(/ n(\d)\.\d+ +commit /gu)];
    const member = commits.at(-1)?.[1] ?? expect.unreachable();

    const view = await startView(command.split(' '));
    onTestFinished(async () => void (await view.stop()));
    const page = await open(view.url);
    await shows(page, '.inspector.selected h3').toEqual([expect.stringMatching(`^n${member} `)]);
    expect(Number.parseFloat((await texts(page, '.clock'))[0] ?? '')).toBeCloseTo(Number(atMs) / 1000, 2);
    expect(await texts(page, '.hashes td')).toEqual([hash]);
    expect(await texts(page, '.violation h2 code, .violation pre')).toEqual(['state-invariant', expect.stringContaining(markup)]);
    expect(await page.locator('details pre').textContent()).toContain('State: {"total":4');
    expect(await page.locator('.member.involved .name').allTextContents()).toEqual([`n${member}`]);
    expect(await page.locator('img').count()).toBe(0);
  });

  test('fits a phone, follows its dark scheme, and switches to light', async () => {
    const page = await open(`${url}#members=7&regions=3&seconds=2&faults=1500:slow-disk:n2&at=1900`, {
      viewport: { width: 390, height: 800 },
      colorScheme: 'dark',
    });
    await page.getByLabel('Kind of fault').selectOption('partition');
    await page.getByRole('checkbox', { name: 'n7' }).waitFor();
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(390);
    const background = () => page.evaluate('getComputedStyle(document.body).backgroundColor');
    expect(await background()).toBe('rgb(14, 19, 27)');
    await click(page, 'Switch between dark and light');
    expect(await background()).toBe('rgb(244, 246, 249)');
  });

  test('the command for the README’s picture makes one of the same size', () => {
    const path = join(scratchFolder(), 'picture.webp');
    const pathOf = (relative: string) => fileURLToPath(new URL(relative, import.meta.url));
    expect(spawnSync(process.execPath, [pathOf('../picture.mjs'), path], { encoding: 'utf8' })).toMatchObject({
      status: 0,
      stderr: '',
    });
    // These bytes of a WebP file hold its width and height.
    expect(readFileSync(path).subarray(24, 30)).toEqual(
      readFileSync(pathOf('../../../docs/guides/playground.webp')).subarray(24, 30),
    );
  });
});
