import { once } from 'node:events';
import { readFileSync, rmSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { describe, expect, onTestFinished, test } from 'vitest';
import { copyOfExamples, run } from '../../../apps/examples/test/running.ts';
import { lacksChromium, useChromium } from './fixtures/browser.ts';

const soon = { timeout: 60_000, interval: 20 };

/** Passes each connection to the port that `target` returns, as a load balancer does. */
async function balancer(target: () => number): Promise<string> {
  const server = createServer((socket) => void pipeline(socket, connect(target(), '127.0.0.1'), socket, () => undefined));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
}

describe.skipIf(lacksChromium)('the feature flags of the guide', () => {
  const chromium = useChromium();

  test('validates, changes at a given time, and its page misses no change while each member is killed', async () => {
    const folder = await copyOfExamples();
    const base = Number(/listen\((\d+)/u.exec(readFileSync(join(folder, 'flags.mjs'), 'utf8'))?.[1]);
    const members = [1, 2, 3].map((n) => run(folder, 'flags', `n${n}`));
    onTestFinished(async () => {
      await Promise.all(members.map((member) => (member.interrupt('SIGKILL'), member.ended)));
      rmSync(folder, { recursive: true });
    });
    const post = (i: number, body: object) =>
      fetch(`http://127.0.0.1:${base + 1 + (i % 3)}/flags`, {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify(body),
      });
    const acknowledged: string[] = [];
    let count = 0;
    const setOne = (i: number) =>
      expect
        .poll(async () => {
          const name = `f${++count}`;
          return (await post(i, { name, isOn: true })).ok && acknowledged.push(name) > 0;
        }, soon)
        .toBe(true);
    for (const i of [0, 1, 2]) await setOne(i);
    const refused = await post(0, { name: 'f', isOn: 'yes' });
    expect([refused.status, await refused.json()]).toEqual([400, [{ message: expect.any(String), path: ['isOn'] }]]);

    let serving = 0;
    const page = await chromium().newPage();
    onTestFinished(() => page.close());
    await page.addInitScript(`globalThis.got = [];
      globalThis.EventSource = class extends EventSource {
        constructor(url) { super(url); this.addEventListener('message', ({ data }) => got.push(JSON.parse(data))); }
      };`);
    await page.goto(await balancer(() => base + 1 + serving));
    const shows = (selector: string, text: string) => expect.poll(() => page.textContent(selector), soon).toContain(text);
    await shows('#flags', `"${acknowledged.splice(0).at(-1)}"`);
    for (const i of [0, 1, 2]) {
      members[i]?.interrupt('SIGKILL');
      await shows('#status', 'May be out of date');
      for (let n = 0; n < 3; n++) await setOne(i + 1);
      serving = (i + 1) % 3;
      await shows('#status', 'Live');
      members[i] = run(folder, 'flags', `n${i + 1}`);
      await setOne(i);
    }
    const atMs = Date.now() + 1000;
    expect((await post(0, { name: 'later', isOn: true, at: new Date(atMs).toISOString() })).status).toBe(204);
    await shows('#flags', '"later": true');
    expect(Date.now()).toBeGreaterThanOrEqual(atMs);

    const [, ...changes] = await page.evaluate<{ event?: { name: string } }[]>('got');
    const names = changes.map(({ event }) => event?.name ?? 'a second value');
    // A write whose outcome was unknown may be among them.
    expect(names.filter((name) => acknowledged.includes(name) || !/^f\d/u.test(name))).toEqual([...acknowledged, 'later']);
  }, 240_000);
});
