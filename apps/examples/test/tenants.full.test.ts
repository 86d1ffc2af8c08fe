import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { inBundledCopy } from '../../../tests/support/bundled-copy.ts';
import { storyProtocols } from '../../../tests/support/story-protocols.ts';
import { freeRange, run } from './running.ts';

interface Listed {
  readonly name: string;
  readonly leader?: string;
  readonly health: string;
  readonly replicas: readonly { readonly node: string; readonly change?: string }[];
}

const root = new URL('../../../', import.meta.url);
const guide = readFileSync(new URL('docs/guides/groups.md', root), 'utf8');
const [start = '', requests = ''] = [...guide.matchAll(/```sh\n(.+?)```/gsu)].map(([, block]) => block);
const program = inBundledCopy(fileURLToPath(new URL(/^node (\S+)\.mjs\n$/u.exec(start)?.[1] ?? '', root)));
const names = ['eu-1', 'eu-2', 'us-1', 'us-2', 'ap-1', 'ap-2'];
const tenants = Array.from({ length: 12 }, (_, i) => `tenant-${i}`);
const patience = { timeout: 60_000, interval: 200 };

/** Writes unique notes through one node until it is stopped or the node is gone, and records what became of each. */
function startWriter(url: string, name: string) {
  const writer = { acknowledged: [] as string[], refused: [] as string[], isStopped: false, pauseMs: 0 };
  const write = async (note: string): Promise<void> => {
    const response = await fetch(`${url}/${note.split(' ')[0]}`, { method: 'POST', body: note });
    const { outcome } = (await response.json()) as { outcome?: string };
    if (response.ok) writer.acknowledged.push(note);
    else if (outcome === 'not-applied') writer.refused.push(note);
  };
  const loop = async (): Promise<void> => {
    for (let i = 0; !writer.isStopped; i++) {
      await write(`${tenants[i % tenants.length]} ${name} ${i}`);
      if (writer.pauseMs > 0) await sleep(writer.pauseMs);
    }
  };
  return Object.assign(writer, { ended: loop().catch((error: unknown) => error) });
}

// The simulator's workload `groups` loses regions on every protocol.
test.each(storyProtocols('zab'))(
  '%s: the tenants lose nothing with the region of their leaders, heal, and return to it',
  { timeout: 180_000 },
  async (protocol) => {
    const folder = mkdtempSync(join(tmpdir(), 'quorate-tenants-'));
    const port = await freeRange([0, 10, 20].flatMap((base) => names.map((_, i) => base + 1 + i)));
    const example = run(folder, program, '--protocol', protocol, '--port', String(port));
    onTestFinished(async () => {
      example.interrupt();
      await example.ended;
      rmSync(folder, { recursive: true, force: true });
    });
    const urls = await Promise.all(
      names.map(async (name) => (await example.waitFor(new RegExp(`${name} serves (.+)`, 'u')))[1] ?? ''),
    );
    const survivor = urls[4] ?? '';
    const call = async (path: string, method = 'GET'): Promise<unknown> =>
      (await fetch(`${survivor}/${path}`, { method })).json();
    /** The distinct states of the groups, each as its health, its leader's region and the regions of its replicas. */
    const states = async (): Promise<string[]> => [
      ...new Set(
        ((await call('')) as Listed[]).map(({ health, leader, replicas }) => {
          const regions = replicas.map(({ node, change }) => change ?? node.slice(0, 2));
          return `${health} ${leader?.slice(0, 2)} ${regions.toSorted().join()}`;
        }),
      ),
    ];
    const script = requests.replaceAll(/\b71(\d\d)\b/gu, (_, offset: string) => String(port + Number(offset)));
    expect((await promisify(execFile)('bash', ['-ec', script])).stdout).toMatch(
      /^"created"\n1\n\["a note"\]\n\[\{"name":"acme"/u,
    );
    expect(await Promise.all(tenants.map((name) => call(name, 'PUT')))).toEqual(tenants.map(() => 'created'));
    await expect.poll(states, patience).toEqual(['ok eu ap,eu,us']);

    const writers = urls.map((url, i) => startWriter(url, names[i] ?? ''));
    const survivors = writers.slice(2);
    const eachWrites = async (those: typeof writers): Promise<void> => {
      const goals = those.map(({ acknowledged }) => acknowledged.length + tenants.length);
      await expect.poll(() => those.every(({ acknowledged }, i) => acknowledged.length >= (goals[i] ?? 0)), patience).toBe(true);
    };
    await eachWrites(writers);
    example.type('kill eu');
    await Promise.all(writers.slice(0, 2).map(({ ended }) => ended));
    const unhealed = async () => (await states()).filter((state) => !/^at-risk (?:ap|us) ap,(?:ap|us),us$/u.test(state));
    await eachWrites(survivors);
    // The kill had to find writes in flight. Healing takes many seconds, in which a trickle is enough.
    for (const writer of survivors) writer.pauseMs = 100;
    await expect.poll(unhealed, patience).toEqual([]);

    example.type('start eu');
    await expect.poll(states, patience).toEqual(['ok eu ap,eu,us']);
    for (const writer of survivors) writer.isStopped = true;
    expect(await Promise.all(survivors.map(({ ended }) => ended))).toEqual(survivors.map(() => undefined));

    const stored = (await Promise.all(tenants.map((name) => call(name) as Promise<string[]>))).flat();
    const unique = new Set(stored);
    expect(unique.size).toBe(stored.length);
    expect(writers.flatMap(({ acknowledged }) => acknowledged).filter((note) => !unique.has(note))).toEqual([]);
    expect(writers.flatMap(({ refused }) => refused).filter((note) => unique.has(note))).toEqual([]);
    example.interrupt();
    expect(await example.ended).toBe(0);
  },
);
