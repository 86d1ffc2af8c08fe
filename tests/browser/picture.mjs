// Makes the picture of the playground that the README shows. Needs a built checkout and Chromium.
// Usage: node tests/browser/picture.mjs [FILE]
import { writeFileSync } from 'node:fs';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { openChromium } from '@quorate/chromium';
import { startView } from './view-server.mjs';

const path = process.argv[2] ?? fileURLToPath(new URL('../../docs/guides/playground.webp', import.meta.url));
const view = await startView(['lesson=split-brain&at=2870']);
try {
  const chromium = await openChromium();
  try {
    const page = await chromium.browser.newPage({ viewport: { width: 1400, height: 916 }, colorScheme: 'light' });
    await page.goto(view.url);
    await page.locator('main[aria-busy=false]').waitFor();
    // Playwright offers only PNG and JPEG, which are too large for the repository.
    const session = await page.context().newCDPSession(page);
    const { data } = await session.send('Page.captureScreenshot', { format: 'webp', quality: 70 });
    writeFileSync(path, data, 'base64');
  } finally {
    await chromium.close();
  }
} finally {
  await view.stop();
}
console.log(path);
