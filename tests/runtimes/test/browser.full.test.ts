import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { chromiumPath, openChromium, skipReason } from '@quorate/chromium';
import { build, createLogger, type Rolldown } from 'vite';
import { beforeAll, expect, onTestFinished, test } from 'vitest';

const warnings: string[] = [];
let code: string;
let modules: readonly string[];

// Vite's defaults, as in a user's project: it warns of each Node module that it has to replace.
beforeAll(async () => {
  const input = fileURLToPath(new URL('../programs/in-memory.mjs', import.meta.url));
  const warn = (text: string): void => void warnings.push(text);
  const { output } = (await build({
    configFile: false,
    logLevel: 'warn',
    customLogger: { ...createLogger('warn'), warn, warnOnce: warn },
    build: { write: false, modulePreload: false, rolldownOptions: { input } },
  })) as Rolldown.RolldownOutput;
  if (output.length > 1) throw new Error('the bundle has several files, and only the first one is measured');
  ({ code } = output[0]);
  modules = Object.entries(output[0].modules).flatMap(([id, { renderedLength }]) => (renderedLength > 0 ? [id] : []));
});

test('a member is bundled for browsers without warnings', () => {
  expect(warnings).toEqual([]);
});

test('the bundle of a member with Raft has no codec of a service', () => {
  expect(modules.filter((id) => /\/generated\/(?:etcd|lock)\b/u.test(id))).toEqual([]);
  process.stdout.write(`\nA member with Raft for browsers: ${gzipSync(code, { level: 9 }).length} bytes after gzip\n`);
});

test('three members in a page survive the loss of their leader', async ({ skip }) => {
  skip(chromiumPath === undefined && process.env['CI'] !== 'true', skipReason);
  const chromium = await openChromium();
  onTestFinished(() => chromium.close());
  const page = await chromium.browser.newPage();
  const first = new Promise<string>((resolve, reject) => {
    page.on('console', (message) => resolve(message.text()));
    page.on('pageerror', reject);
  });
  // The blank page is no secure context, so this also shows that a member needs none.
  const [printed] = await Promise.all([first, page.addScriptTag({ type: 'module', content: code })]);
  expect(printed).toBe('total 7');
});
