import { execFile } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import type { Page } from 'playwright-core';
import { preview } from 'vite';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { deadLinks } from '../../../site/dead-links.mjs';
import { lacksChromium, useChromium } from './fixtures/browser.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));
let origin: string;

// The build fails if it finds a dead link.
beforeAll(async () => {
  await promisify(execFile)('npm', ['run', 'site'], { cwd: root, env: { ...process.env, NODE_ENV: 'production' } });
  const server = await preview({
    root,
    appType: 'mpa',
    build: { outDir: '.cache/site' },
    preview: { host: '127.0.0.1', port: 0 },
  });
  origin = server.resolvedUrls?.local[0] ?? expect.unreachable();
  return () => server.close();
}, 900_000);

test('a missing page, heading or picture is a dead link', () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-site-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'index.html'), '<a id="top" href="/#top"><a href="b.html"><a href="#end"><img src="c.svg">');
  expect(deadLinks(folder)).toEqual(['b.html', '#end', 'c.svg'].map((target) => `/index.html → ${target}`));
});

describe.skipIf(lacksChromium).each([390, 1400])('at %i pixels', (width) => {
  const browser = useChromium();

  /** Opens a page, which must neither throw nor ask another host for anything. */
  async function open(path: string): Promise<Page> {
    const page = await browser().newPage({ viewport: { width, height: 900 } });
    const problems: string[] = [];
    page.on('pageerror', ({ message }) => problems.push(message));
    await page.route(
      ({ href }) => !href.startsWith(origin),
      (route) => {
        problems.push(route.request().url());
        return route.abort();
      },
    );
    onTestFinished(async () => {
      await page.close();
      expect(problems).toEqual([]);
    });
    await page.goto(origin + path, { waitUntil: 'networkidle' });
    return page;
  }

  test.each([
    ['fencing token', '/guides/locks.html'],
    ['E_NO_LEADER', '/reference/errors.html'],
  ])('the search finds %s', async (words, path) => {
    const page = await open('');
    await page.getByRole('button', { name: 'Search' }).click();
    await page.locator('#localsearch-input').fill(words);
    await page.locator(`a.result[href^="${path}"]`).first().click();
    await expect.poll(() => page.locator('main').textContent()).toContain(words);
    expect(page.url()).toContain(path);
  });

  test('the navigation has every page of the manual', async () => {
    const page = await open('');
    const links = await page.locator('.VPSidebar a').evaluateAll((all) => all.map((link) => link.getAttribute('href')));
    const pages = readdirSync(join(root, 'docs'), { recursive: true, encoding: 'utf8' }).filter((path) => path.endsWith('.md'));
    expect(pages.filter((path) => !links.includes(`/${path.replace(/md$/u, 'html')}`))).toEqual(['README.md']);
  });

  test.each([
    ['concepts/architecture.html', '.diagram svg .node'],
    ['concepts/protocols.html', 'img[src$="election-zab.svg"]'],
    ['api/', 'td >> text=openMember'],
    ['playground/', 'main[aria-busy=false]'],
  ])('%s is drawn, and fits the screen', async (path, selector) => {
    const page = await open(path);
    await page.locator(selector).first().waitFor();
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(width);
  });
});
