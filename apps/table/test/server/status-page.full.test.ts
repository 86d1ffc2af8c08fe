import { chromiumPath, openChromium } from '@quorate/chromium';
import { startTableCluster } from '@quorate/processes';
import { expect, onTestFinished, test } from 'vitest';
import { clientOf, polling } from './client.ts';

const isInstalled = chromiumPath !== undefined || process.env['CI'] === 'true';

test.skipIf(!isInstalled /* needs Chromium */)(
  'the page shows partitions with their regions, and a dead node, on a phone',
  async () => {
    const regions = ['eu', 'us', '<img src=x>'];
    const cluster = await startTableCluster({
      flags: ['--partition-bytes=65536'],
      // A machine is named after its host, and the names of hosts are long in a cloud.
      flagsOf: (i) => ['--region', regions[i] ?? '', '--machine', `host${i + 1}.euwest1.compute.internal`],
    });
    onTestFinished(() => cluster.close());
    const chromium = await openChromium();
    onTestFinished(() => chromium.close());
    const url = cluster.nodes[0]?.url ?? '';
    const page = await chromium.browser.newPage({ viewport: { width: 360, height: 740 } });
    const faults: string[] = [];
    page.on('pageerror', (error) => faults.push(error.message));
    const shows = (id: string, text: RegExp) =>
      expect.poll(async () => (await page.innerText(`#${id}`)).replaceAll(/\s+/gu, ' '), polling).toMatch(text);
    await page.goto(url);
    await shows('tables', /no table yet/u);
    await shows('verdict', /Healthy/u);

    const client = clientOf(url);
    await client.create('accounts');
    await client.create('notes', [{ Key: 'quorate:leader-region', Value: 'eu' }]);
    await client.fill('notes', 15);
    await shows('tables', /notes led from eu ok partitions: 2/u);
    await page.getByRole('link', { name: 'notes' }).click();
    await shows('partitions', /Partitions of notes .* KiB n3 <img src=x> n1 eu · leader n2 us ok/u);

    await cluster.nodes[1]?.end('SIGKILL');
    await shows('problems', /Nodes that are down: n2/u);
    await shows('partitions', /n2 us · down under-replicated 2 of 3 voters are up/u);
    await shows('nodes', /n2 us · host2\.euwest1\.compute\.internal \d+ 0 down/u);
    expect([faults, await page.locator('img').count(), await page.evaluate('document.documentElement.scrollWidth')]).toEqual([
      [],
      0,
      360,
    ]);
  },
);
