import { existsSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts } from '@quorate/processes';
import { describe, expect, test, vi } from 'vitest';
import { root } from '../../../../tooling/setup/repository.mjs';
import { checkoutEnvironment } from '../../../support/wine/checkout.mjs';
import type { Started, Wine } from '../../../support/wine/open-wine.mjs';
import { skipsWine, useWine } from '../../../support/wine/use-wine.ts';

const names = ['n1', 'n2', 'n3'];
const startup = { timeout: 180_000, interval: 200 };

/** Saves the first code blocks of a page as `files`, with free ports. Returns a function that starts Node beside them. */
async function savePrograms(wine: Wine, page: string, files: readonly string[]): Promise<(...args: string[]) => Started> {
  const env = await checkoutEnvironment();
  const ports = await freePorts(3);
  const text = readFileSync(join(root, page), 'utf8').replaceAll(/:700([123])/gu, (_, n: string) => `:${ports[Number(n) - 1]}`);
  const blocks = text.match(/(?<=^```[jt]s\n)[^]*?(?=^```$)/gmu) ?? [];
  for (const [i, file] of files.entries()) writeFileSync(join(wine.folder, file), blocks[i] ?? expect.unreachable());
  symlinkSync(join(root, 'node_modules'), join(wine.folder, 'node_modules'));
  return (...args) => wine.startNode(args, { cwd: wine.folder, env });
}

function pressCtrlC(members: readonly Started[]): Promise<(number | null)[]> {
  for (const member of members) member.pressCtrlC();
  return Promise.all(members.map(({ ended }) => ended));
}

function totalOf({ output }: Started): Promise<string> {
  return vi.waitFor(() => /^\d+$/mu.exec(output())?.[0] ?? expect.unreachable(output()), startup);
}

describe.skipIf(skipsWine /* needs Wine */)('under Wine', { timeout: 600_000 }, () => {
  test("the README's counter keeps its total through Ctrl-C", async () => {
    const node = await savePrograms(await useWine(), 'README.md', ['counter.mjs']);
    const members = names.map((name) => node('counter.mjs', name));
    expect((await Promise.all(members.map(totalOf))).toSorted()).toEqual(['1', '2', '3']);
    await pressCtrlC(members.slice(0, 1));
    expect(await totalOf(node('counter.mjs', 'n1'))).toBe('4');
  });

  test("the tutorial's service shuts down gracefully on Ctrl-C, and keeps its bookings", async () => {
    const wine = await useWine();
    const node = await savePrograms(wine, 'docs/tutorial.md', ['seats.mjs', 'server.mjs']);
    const ports = await freePorts(3);
    const start = (i: number): Started => node('server.mjs', `${names[i]}`, `${ports[i]}`);
    const ask = async (i: number, path: string, method = 'GET'): Promise<string> =>
      (await fetch(`http://127.0.0.1:${ports[i]}${path}`, { method })).text();
    const members = [0, 1, 2].map(start);
    await expect.poll(() => ask(0, '/seats/1/ann', 'PUT'), startup).toBe('booked\n');
    // Under Wine an unhandled Ctrl-C also ends with code 0, but only a graceful shutdown removes the lock file.
    const lock = join(wine.folder, 'n1.quorate/lock');
    expect(existsSync(lock)).toBe(true);
    expect(await pressCtrlC(members.slice(0, 1))).toEqual([0]);
    expect(existsSync(lock)).toBe(false);
    start(0);
    await expect.poll(() => ask(0, '/seats/1'), startup).toBe('ann\n');
  });
});
