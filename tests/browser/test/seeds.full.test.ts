import { fileURLToPath } from 'node:url';
import { crc32 } from 'node:zlib';
import { planOf, protocolNamed, protocolNames, runSeed } from '@quorate/sim/internal';
import type { Page } from 'playwright-core';
import { build, type Rolldown } from 'vite';
import { beforeAll, describe, expect, test } from 'vitest';
import { browserOnly, markers } from '../../../apps/playground/browser-only.ts';
import { lacksChromium, useChromium } from './fixtures/browser.ts';

// Together, these seeds cover both codecs, a learner, seven voters, a cluster that must halt, and dozens of faults. Their trace
// hashes change if an engine rounds the last bit of Math.log differently: in network delays (3, 39), fault times (39) and client
// pauses (3, 7). If seeds ever get new plans, switch to Math.log temporarily to find seeds with the same property.
const runs = protocolNames.flatMap((name) => [3, 7, 39].map((seed) => ({ name, seed, seconds: 5 })));

describe.skipIf(lacksChromium)('the simulator with the key-value store', () => {
  const browser = useChromium();
  let page: Page;
  beforeAll(async () => {
    const input = fileURLToPath(new URL('fixtures/run-seed.mjs', import.meta.url));
    const { output } = (await build({
      configFile: false,
      logLevel: 'warn',
      resolve: { conditions: ['@quorate/source'] },
      define: markers,
      plugins: [browserOnly()],
      build: { write: false, minify: false, modulePreload: false, rolldownOptions: { input } },
    })) as Rolldown.RolldownOutput;
    page = await browser().newPage();
    await page.addScriptTag({ type: 'module', content: output[0].code });
    await page.waitForFunction('globalThis.runSeed !== undefined');
  });

  test.each(runs)('runs seed $seed of $name as Node does, event by event', async (run) => {
    const inBrowser = page.evaluate(`runSeed(${JSON.stringify(run)})`);
    const protocol = protocolNamed(run.name) ?? expect.unreachable();
    // Node uses its own checksum function, which therefore has to agree with the portable one.
    const inNode = runSeed({
      protocol,
      plan: planOf(protocol, run.seed, run.seconds),
      crc32: (bytes, value) => crc32(bytes, value),
    });
    expect(inNode).toMatchObject({ violations: [], traceHash: expect.stringMatching(/^[0-9a-f]{8}$/u) });
    expect(await inBrowser).toEqual(inNode);
  });
});
