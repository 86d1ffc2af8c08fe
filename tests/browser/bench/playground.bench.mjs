// Measures the playground in headless Chromium, with three lanes of five members and a run of one virtual minute: its size, the time
// until it moves, the time to seek, and the intervals between frames. Needs a built checkout.
// Usage: node tests/browser/bench/playground.bench.mjs [--rounds 5]
import { gzipSync } from 'node:zlib';
import { openChromium } from '@quorate/chromium';
import { compare, readFlags } from '../../support/processes/bench/harness.mjs';
import { startView } from '../view-server.mjs';

const link =
  '#seconds=60&faults=5000:kill:leader,9000:restart,20000:partition:leader:follower,25000:heal,40000:freeze:leader,45000:heal';
const { rounds } = readFlags({ rounds: 5 });

/** Runs in the page from its start. Notes when the first message is drawn, and when all runs are complete. */
function watchStart() {
  const times = (globalThis.times = {});
  const look = () => {
    if (document.querySelector('.ring .message') !== null) times.moves ??= performance.now();
    if (document.querySelector('main[aria-busy=false]') === null) requestAnimationFrame(look);
    else times.complete = performance.now();
  };
  look();
}

/** Runs in the page. Returns the slowest of 30 seeks, each until the frame after the one that drew it. */
async function seek() {
  const frame = () => new Promise((resolve) => requestAnimationFrame(resolve));
  const input = document.querySelector('[type=range]');
  let slowestMs = 0;
  for (let i = 1; i <= 30; i++) {
    const startMs = performance.now();
    input.value = (i * 37_003) % 60_000;
    input.dispatchEvent(new Event('input'));
    await frame().then(frame);
    slowestMs = Math.max(slowestMs, performance.now() - startMs);
  }
  return slowestMs;
}

/** Runs in the page. Returns the longest interval between two frames within the given time, or until all runs are complete. */
async function longestFrame(forMs) {
  const frame = () => new Promise((resolve) => requestAnimationFrame(resolve));
  let [lastMs, longestMs] = [await frame(), 0];
  for (const endMs = lastMs + forMs; lastMs < endMs || globalThis.times.complete === undefined;) {
    const nowMs = await frame();
    [longestMs, lastMs] = [Math.max(longestMs, nowMs - lastMs), nowMs];
  }
  return longestMs;
}

async function measure(browser, url) {
  const page = await browser.newPage({ viewport: { width: 1400, height: 900 } });
  await page.addInitScript(watchStart);
  await page.goto(url + link);
  const whileSimulating = await page
    .locator('.ring .message')
    .first()
    .waitFor()
    .then(() => page.evaluate(longestFrame, 0));
  const { moves, complete } = await (await page.waitForFunction(() => globalThis.times.complete && globalThis.times)).jsonValue();
  await page.getByLabel('Virtual time').fill('4800');
  const playing = await page.evaluate(longestFrame, 5000);
  await page.getByRole('button', { name: 'Pause' }).click();
  const seeking = await page.evaluate(seek);
  for (let i = 0; i < 8; i++) await page.keyboard.press('-');
  const seekingWhole = await page.evaluate(seek);
  await page.close();
  return {
    'until the first message moves': moves,
    'until the whole minute is simulated': complete,
    'longest frame while the worker simulates': whileSimulating,
    'longest frame during an election': playing,
    'slowest seek': seeking,
    'slowest seek with the whole minute in the diagrams': seekingWhole,
  };
}

const view = await startView();
const chromium = await openChromium();
try {
  const files = await Promise.all(
    ['', 'page.css', 'page.js', 'worker.js'].map(async (name) => (await fetch(view.url + name)).bytes()),
  );
  console.log(`${Math.round(files.reduce((sum, file) => sum + gzipSync(file).length, 0) / 1000)} kB gzipped`);
  await compare('milliseconds', { Chromium: chromium.browser }, (browser) => measure(browser, view.url), { rounds });
} finally {
  await chromium.close();
  await view.stop();
}
