import { readFile } from 'node:fs/promises';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { chromiumPath, openChromium, skipReason } from '@quorate/chromium';
import type { OpenChromium } from '@quorate/chromium';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { openTestListeners, type TestListeners } from '../fixtures/test-listener.ts';

const installed = chromiumPath !== undefined || process.env['CI'] === 'true';
const built = new URL('../../dist/', import.meta.url);

/** A web site with an empty page, and the files of the client as they are published. */
async function openSite(): Promise<{ readonly server: Server; readonly port: number }> {
  const server = createServer((request, response) => {
    const path = request.url ?? '/';
    response.setHeader('Content-Type', path === '/' ? 'text/html' : 'text/javascript');
    if (path === '/') response.end('<!doctype html><title>a page</title>');
    else
      void readFile(new URL(`.${path}`, built)).then(
        (text) => response.end(text),
        () => response.writeHead(404).end(),
      );
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return { server, port: (server.address() as AddressInfo).port };
}

/** A page that uses the client: it acquires a lock, and observes an election. */
const visit = (url: string): string => `(async () => {
  const { lockClient } = await import('/client/index.js');
  const client = lockClient({ endpoints: ['${url}'] });
  try {
    const lock = await client.acquire('from a page', { timeoutMs: 2000 });
    const seen = [];
    for await (const leader of client.observe('boss')) {
      seen.push(leader?.value);
      if (seen.length > 1) break;
      void client.campaign('boss', { value: 'the page' });
    }
    await lock.release();
    return { token: lock.token > 0, seen };
  } catch (error) {
    return error.message;
  } finally {
    await client.close();
  }
})()`;

describe.skipIf(!installed)(`a page in headless Chromium${installed ? '' : ` — skipped: ${skipReason}`}`, () => {
  let site: { readonly server: Server; readonly port: number };
  let listeners: TestListeners;
  let chromium: OpenChromium;
  let url = '';
  beforeAll(async () => {
    site = await openSite();
    listeners = await openTestListeners(1, { origins: [`http://localhost:${site.port}`] });
    [url = ''] = listeners.urls;
    chromium = await openChromium();
  });
  afterAll(async () => {
    await chromium.close();
    await listeners.close();
    site.server.close();
  });

  async function visited(host: string): Promise<unknown> {
    const page = await chromium.browser.newPage();
    await page.goto(`http://${host}:${site.port}/`);
    return page.evaluate(visit(url));
  }

  test('of an allowed origin locks, campaigns and observes', async () => {
    expect(await visited('localhost')).toEqual({ token: true, seen: [undefined, 'the page'] });
  });

  test('of another origin is told what it lacks', async () => {
    expect(await visited('127.0.0.1')).toBe(
      `E_TIMEOUT: no server answered at ${url} (Failed to fetch). Is the lock service running there, with --cors http://127.0.0.1:${site.port}?`,
    );
  });
});
