import { fileURLToPath } from 'node:url';
import { startCluster } from '@quorate/processes';
import type { Browser } from 'playwright-core';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { lacksChromium, useChromium } from './fixtures/browser.ts';

const program = fileURLToPath(new URL('../../../apps/kv/bin/quorate-kv.mjs', import.meta.url));
const soon = { timeout: 30_000, interval: 20 };

let browser: Browser;

async function openStatus(protocol: string, size: number) {
  const cluster = await startCluster({ program, protocol, size });
  onTestFinished(() => cluster.close());
  await cluster.untilHealthy();
  const leader = await cluster.leaderPlace();
  const url = cluster.endpoints[leader];
  const page = await browser.newPage();
  onTestFinished(() => page.close());
  const problems: string[] = [];
  page.on('pageerror', (error) => problems.push(error.message));
  page.on('console', (message) => problems.push(message.text()));
  page.on('request', (request) => request.url().startsWith(url) || problems.push(request.url()));
  // The page asks once a second, for which the test need not wait.
  await page.addInitScript('const later = setTimeout; globalThis.setTimeout = (run, ms) => later(run, ms / 10);');
  await page.goto(url);
  const shows = (selector: string, text: RegExp) => expect.poll(() => page.textContent(selector), soon).toMatch(text);
  const post = async (path: string, body: object) =>
    (await fetch(`${url}/v3/${path}`, { method: 'POST', body: JSON.stringify(body) })).text();
  await shows('#verdict', /Healthy/u);
  return { cluster, leader, url, page, problems, shows, post };
}

describe.skipIf(lacksChromium)('the store’s status page', () => {
  const chromium = useChromium();
  beforeAll(() => void (browser = chromium()));

  test('shows writes, a member that falls behind, and an alarm', async () => {
    const { cluster, leader, url, page, problems, shows, post } = await openStatus('multi-paxos', 3);
    await shows('#state', /Promised ballot\d+ · n\d/u);
    await post('lease/grant', { TTL: 600 });
    await shows('#members', /voterup0.*voterup0/u);
    await cluster.end((leader + 1) % 3, 'SIGKILL');
    await post('kv/put', { key: 'YQ==' });
    await shows('#members', /voterdown[1-9]/u);
    await shows('#tiles', /2 of 3 connectedKeys1.*Leases1/u);
    for (const chart of ['#writes', '#latency']) expect(await page.getAttribute(`${chart} .line`, 'd')).toMatch(/,(?!100)\d/u);
    await post('maintenance/alarm', { action: 'ACTIVATE', alarm: 'NOSPACE' });
    await shows('#problems', /NOSPACE.*no link to n\d/u);
    expect(problems).toEqual([]);
    const metrics = await (await fetch(`${url}/metrics`)).text();
    expect(metrics).toMatch(/^etcd_network_peer_received_bytes_total [1-9]/mu);
    const syncs = /^quorate_journal_syncs_total (\d+)/mu.exec(metrics)?.[1];
    expect(metrics).toContain(`etcd_disk_wal_fsync_duration_seconds_count ${syncs}\n`);
  });

  test('says that its member is gone, and goes on when it is back', async () => {
    const { cluster, page, shows } = await openStatus('zab', 1);
    await shows('#state', /Last zxid\d/u);
    await cluster.end(0, 'SIGKILL');
    await shows('#problems', /does not answer. The figures below are from/u);
    expect(await page.getAttribute('main', 'class')).toBe('stale');
    await cluster.restart(0);
    await shows('#verdict', /Healthy/u);
    expect(await page.getAttribute('main', 'class')).toBe('');
  });

  test('shows any name as text, on a phone and a desktop, dark and light', async () => {
    const { url, page, problems, shows } = await openStatus('raft', 1);
    await shows('#state', /Term\d+Voted forn1/u);
    const report = await (await fetch(`${url}/status.json`)).text();
    const body = report
      .replaceAll('n1', `<b>${'long'.repeat(30)}</b>`)
      .replace('http:', 'data:')
      .replace('"isSelf":true', '"isSelf":false');
    await page.route('**/status.json', (route) => route.fulfill({ body }));
    await shows('#members', /^<b>long/u);
    expect(await page.locator('b, #members a').count()).toBe(0);
    const backgrounds = new Set();
    for (const [width, colorScheme] of [
      [360, 'dark'],
      [1280, 'light'],
    ] as const) {
      await page.setViewportSize({ width, height: 800 });
      await page.emulateMedia({ colorScheme });
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(width);
      backgrounds.add(await page.evaluate(() => getComputedStyle(document.body).backgroundColor));
    }
    expect([backgrounds.size, problems]).toEqual([2, []]);
  });
});
