import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { get } from 'node:http';
import type { IncomingMessage } from 'node:http';
import { fileURLToPath } from 'node:url';
import { Recorder } from '@quorate/playground';
import type { Recording } from '@quorate/playground';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { simProgram } from '../../src/cli/sim-program.ts';
import { planOf, protocolNamed, runSeed } from '../../src/index.ts';
import { injectedBugs } from '../../src/injected-bugs/catalogue.ts';
import { protocolNames } from '../../src/protocols.ts';
import { nodeCrc32 } from '../../src/node-crc32.ts';
import { FakeIo } from '../fixtures/fake-io.ts';
import { inlineExecutor } from '../fixtures/inline-executor.ts';

const configOf = (name: string) => fileURLToPath(new URL(`../fixtures/${name}.config.mjs`, import.meta.url));

async function view(...words: readonly string[]) {
  const io = new FakeIo();
  const ended = simProgram(['view', ...words], inlineExecutor, io);
  onTestFinished(async () => {
    io.interrupt();
    expect(await ended).toBe(0);
  });
  await vi.waitFor(() => expect(io.out, io.err).not.toBe(''), 30_000);
  return { io, url: new URL(io.out) };
}

describe('quorate-sim view', () => {
  test('serves the page on loopback, and nothing else', async () => {
    const { url } = await view();
    expect(url.href).toMatch(/^http:\/\/127\.0\.0\.1:\d+\/$/u);
    const status = async (path: string, headers = {}, method = 'GET') => {
      const [response] = (await once(get({ host: url.hostname, port: url.port, path, headers, method }), 'response')) as [
        IncomingMessage,
      ];
      return response.resume().statusCode;
    };
    expect(await (await fetch(url)).text()).toContain('<title>Quorate playground');
    expect([await status('/?a'), await status('/worker.js'), await status('/../index.js'), await status('/seed.json')]).toEqual([
      200, 200, 404, 404,
    ]);
    expect([await status('/', { host: 'other.example' }), await status('/', {}, 'POST')]).toEqual([421, 405]);
    const io = new FakeIo();
    expect(await simProgram(['view', '--port', url.port], inlineExecutor, io)).toBe(74);
    expect(io.err).toContain('E_LISTEN');
  });

  test('the commands of the manual run', async () => {
    const page = readFileSync(new URL('../../../../docs/guides/playground.md', import.meta.url), 'utf8');
    const blocks = [...page.matchAll(/view\.full\.test\.ts -->\n\n```sh\n(.*?)```/gsu)].map(([, block]) => block).join('');
    const commands = [...blocks.matchAll(/^npx quorate-sim view(.*?)(?: +# .*)?$/gmu)].map(([, rest = '']) =>
      rest
        .replaceAll("'", '')
        .split(' ')
        .slice(1)
        .map((word) => (word.startsWith('apps/') ? fileURLToPath(new URL(`../../../../${word}`, import.meta.url)) : word)),
    );
    const fragments = [];
    for (const words of commands) fragments.push((await view(...words)).url.hash.replace(/check=\w+&/u, ''));
    expect(fragments).toEqual(['', '#lesson=split-brain', expect.stringContaining('faults=2000:freeze:leader'), '', '#seed']);
  });

  test.each([
    [['paxos'], 65, 'There is no lesson “paxos”'],
    [['#members=9'], 65, 'Members must be'],
    [['#check=3c1a09b7'], 65, 'Put the link in quotes'],
    [['package.json'], 65, 'Pass a plan file with --plan'],
    [['election', '--seconds', '5'], 64, '--seconds belongs to a seed'],
    [['election', 'catch-up'], 64, 'one link or lesson'],
    [['election', '--seed', '1'], 64, 'E_FLAG_CONFLICT'],
    [['--protocol', 'zab'], 64, 'needs either --seed N or --plan FILE'],
    [['--config', configOf('counter')], 64, 'has no core to play'],
    [['election', '--config', configOf('counter')], 64, 'remove --config'],
    [['--parts', 'missing.mjs'], 74, 'there is no file'],
    [['--parts', configOf('counter')], 65, 'E_PARTS'],
    [['--parts', 'a.mjs', '--seed', '1'], 64, '--seed cannot be combined with --parts'],
    [['--plan', 'missing.json'], 74, 'E_PLAN_READ'],
  ])('refuses %j', async (words, exit, text) => {
    const io = new FakeIo();
    expect([await simProgram(['view', ...words], inlineExecutor, io), io.out]).toEqual([exit, '']);
    expect(io.err).toContain(text);
  });

  test("runs the page's scenarios on the cores of a config, and refuses other requests", async () => {
    const { url } = await view('--config', configOf('variants'));
    expect((await (await fetch(url)).text()).match(/(?<="quorate-lane" content=")[^"]*/gu)).toEqual([
      'no%20%22pre-vote%22',
      'flexible',
    ]);
    const ask = (query: Record<string, string>, headers = {}) =>
      fetch(new URL(`lane.json?${new URLSearchParams(query).toString()}`, url), { headers });
    expect(await (await ask({ protocol: 'no "pre-vote"', link: 'members=3', until: '1000' })).json()).toMatchObject({
      recording: { protocol: 'raft', title: 'no "pre-vote"', toMs: 1000 },
    });
    const refused = [
      ask({ protocol: 'zab' }),
      ask({ protocol: 'flexible', link: 'members=99' }),
      ask({ protocol: 'flexible', until: 'soon' }),
      ask({ protocol: 'flexible' }, { 'sec-fetch-site': 'cross-site' }),
    ];
    expect((await Promise.all(refused)).map(({ status }) => status)).toEqual([404, 400, 400, 403]);
  });

  test('gives a lane to a module of parts', async () => {
    const parts = fileURLToPath(new URL('../../../../apps/examples/viewstamped/src/viewstamped.mjs', import.meta.url));
    const { url } = await view('--parts', parts);
    expect((await (await fetch(url)).text()).match(/(?<="quorate-lane" content=")[^"]*/gu)).toEqual(['viewstamped']);
    const lane = await fetch(new URL('lane.json?protocol=viewstamped&link=members%3D3&until=1000', url));
    expect(await lane.json()).toMatchObject({ recording: { title: 'viewstamped', toMs: 1000 } });
  });

  test('gives a lane to each system of a bench config that has its own core', async () => {
    const { url } = await view('--config', configOf('bench-systems'));
    expect((await (await fetch(url)).text()).match(/(?<="quorate-lane" content=")[^"]*/gu)).toEqual(['eager', 'broken']);
    const ask = async (protocol: string) =>
      (
        await fetch(new URL(`lane.json?${new URLSearchParams({ protocol, link: 'bench=1', until: '900' }).toString()}`, url))
      ).json();
    expect(await ask('eager')).toMatchObject({ recording: { protocol: 'raft', title: 'eager', toMs: 900 } });
    expect(await ask('broken')).toMatchObject({ problem: expect.stringContaining('creating the core failed: no such option') });
  });

  test.each(['lock', 'health'])('serves a seed of the workload %s with the trace hash of replay', async (workload) => {
    const words = ['--protocol', 'zab', '--workload', workload, '--seed', '3', '--seconds', '1'];
    const { url } = await view(...words);
    const { recording } = (await (await fetch(new URL('seed.json', url))).json()) as { recording: Recording };
    const io = new FakeIo();
    await simProgram(['replay', ...words], inlineExecutor, io);
    expect(io.err).toContain(`trace hash ${recording.traceHash},`);
  });
});

describe.each(protocolNames)('a recording of %s', (name) => {
  const protocol = protocolNamed(name) ?? expect.unreachable();
  const record = (run: Omit<Parameters<typeof runSeed>[0], 'protocol'>) => {
    const recorder = new Recorder(name);
    return recorder.finish(runSeed({ protocol, crc32: nodeCrc32, ...run, watch: (scene) => [recorder.watch(scene)] }));
  };

  test.each([
    { realCodec: true, delivery: 'fifo' },
    { realCodec: true, delivery: 'datagram' },
    { realCodec: false, delivery: 'fifo' },
  ] as const)('decodes the messages and does not change the run, with %j', (change) => {
    const plan = { ...planOf(protocol, 7, 1), ...change };
    const { traceHash, messages, commits } = record({ plan });
    const plain = runSeed({ protocol, plan, crc32: nodeCrc32 });
    expect([traceHash, commits.at(-1)?.count]).toEqual([plain.traceHash, plain.committed]);
    expect(
      messages.filter(({ isCore, entries, receivedMs }) => isCore && entries !== '' && receivedMs !== null).length,
    ).toBeGreaterThan(10);
  });

  test('ends at the violation of an injected bug, and names the members', () => {
    const bug = injectedBugs.find(({ name }) => name === 'durable-early') ?? expect.unreachable();
    const { violation, toMs } = record({
      plan: bug.change(planOf(protocol, bug.seeds[0] ?? 0, bug.seconds)),
      plants: bug.plants(),
    });
    expect(violation).toMatchObject({ atMs: toMs, members: expect.arrayContaining([expect.any(Number)]) });
    for (const id of violation?.members ?? []) expect(violation?.text).toContain(`${id}`);
  });
});
