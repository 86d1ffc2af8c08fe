// Makes the README's picture of the first charts of a report. Needs a built checkout and Chromium.
// Usage: node tests/browser/report-picture.mjs REPORT.html
import process from 'node:process';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { openChromium } from '@quorate/chromium';

const report = process.argv[2];
if (report === undefined) throw new Error('Name the HTML file of a report.');
const path = fileURLToPath(new URL('../../docs/images/report.png', import.meta.url));
const width = 860;
const chromium = await openChromium();
try {
  const page = await chromium.browser.newPage({
    viewport: { width, height: 640 },

    colorScheme: 'light',
  });
  await page.goto(pathToFileURL(report).href);
  // One row of charts stays below the repository's limit of 100 kB for a file.
  const chart = await page.locator('.card').first().boundingBox();
  await page.screenshot({
    path,
    fullPage: true,
    clip: { x: 0, y: chart.y - 12, width, height: chart.height + 24 },
  });
} finally {
  await chromium.close();
}
console.log(path);
