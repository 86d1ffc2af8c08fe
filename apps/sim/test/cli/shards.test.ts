import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Answer, Task } from '../../src/campaign/task.ts';
import { simProgram } from '../../src/cli/sim-program.ts';
import type { Report } from '../../src/report/report.ts';
import { FakeIo } from '../fixtures/fake-io.ts';
import { inlineExecutor } from '../fixtures/inline-executor.ts';
import { seedAnswer } from '../fixtures/seed-answer.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-sim-test-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** Each seed has its own figures. Two in three fail from seed 50 on, which soon makes more failures than a report keeps. */
function answer(task: Task): Answer {
  const found = { invariant: 'same-commands', text: 'two states', atMs: 5 } as const;
  if (task.kind !== 'seed') return { kind: 'injected-bug', report: { plant: 'bug', text: 'a bug', found, seed: 1, runs: 1 } };
  const { seed, twice } = task;
  return seedAnswer(seed, {
    operations: seed ** 2,
    runs: twice ? 2 : 1,
    failures: seed >= 50 && seed % 3 > 0 ? [{ seed, ...found }] : [],
  });
}

async function sim(...words: readonly string[]): Promise<{ readonly code: number; readonly out: string; readonly err: string }> {
  const io = new FakeIo();
  const code = await simProgram(words, (jobs) => inlineExecutor(jobs, answer), io);
  return { code, out: io.out, err: io.err };
}

let files = 0;
function fileWith(text: string): string {
  const path = join(folder, `${files++}.json`);
  writeFileSync(path, text);
  return path;
}

const run = (flags: string): ReturnType<typeof sim> =>
  sim('run', ...flags.split(' '), '--json', '--keep-going', '--trace-dir', folder);
const shard = async (flags: string): Promise<string> => fileWith((await run(flags)).out);

function resultOf(json: string): object {
  const { speed, ...rest } = JSON.parse(json) as Report;
  return { ...rest, events: speed.events, simulatedSeconds: speed.simulatedSeconds };
}

test.each([
  ['clean seeds', '--seeds 41 --first-seed 3', 0],
  ['failing seeds', '--seeds 301', 1],
  ['fewer seeds than shards', '--seeds 2', 0],
])('merged shards equal the whole run: %s', async (_name, flags, code) => {
  const shards = await Promise.all([2, 0, 1].map((i) => shard(`${flags} --shard ${i}/3`)));
  const [whole, merged] = [await run(flags), await sim('merge', ...shards, '--json')];
  expect([whole.code, merged.code]).toEqual([code, code]);
  expect(resultOf(merged.out)).toEqual(resultOf(whole.out));
});

describe('merge', () => {
  let [first, second] = ['', ''];
  beforeAll(async () => {
    [first, second] = await Promise.all([shard('--seeds 9 --shard 0/2'), shard('--seeds 9 --shard 1/2')]);
  });
  const changed = (change: (report: Report) => object): string => {
    const report = JSON.parse(readFileSync(second, 'utf8')) as Report;
    return fileWith(JSON.stringify({ ...report, ...change(report) }));
  };

  test('reads logs that hold progress lines and several reports', async () => {
    const progress = '[####....]  2/5 seeds\n  run 3: cut after the failure\n';
    const log = [first, second].map((path) => progress + readFileSync(path, 'utf8').replace('\n', `\n${progress}`)).join('');
    expect((await sim('merge', fileWith(log))).out).toMatch(/clean: 9 seeds\n$/u);
  });

  test('is not clean if one shard was interrupted, or missed the injected bug', async () => {
    expect(
      (
        await sim(
          'merge',
          first,
          changed(() => ({ verdict: 'interrupted' })),
        )
      ).code,
    ).toBe(130);
    expect(
      (
        await sim(
          'merge',
          first,
          changed(({ plant }) => ({ plant: { ...plant, found: undefined } })),
        )
      ).out,
    ).toMatch(/VOID/u);
  });

  test.each<[string, () => string[] | Promise<string>, number, RegExp]>([
    ['a missing shard', () => [], 65, /^E_SHARDS: shards are missing: 1\/2\./u],
    ['a repeated shard', () => [second, second], 65, /^E_SHARDS: shard 1\/2 is repeated/u],
    ['other seeds', () => shard('--seeds 10 --shard 1/2'), 65, /^E_SHARDS: .*--seeds is 10 in one and 9 in the other/u],
    ['another protocol', () => shard('--seeds 9 --shard 1/2 --protocol zab'), 65, /--protocol is zab/u],
    ['another split', () => shard('--seeds 9 --shard 1/3'), 65, /number of shards is 3/u],
    ['another commit', () => [changed(() => ({ commit: 'abc' }))], 65, /the commit is abc/u],
    ['another config', () => [changed((report) => ({ shard: { ...report.shard, configChecksum: 'f' } }))], 65, /--config is f/u],
    ['a whole run', () => shard('--seeds 9'), 65, /^E_FORMAT: .*without --shard/u],
    ['a truncated report', () => [fileWith(readFileSync(second, 'utf8').slice(0, 900))], 65, /no complete report/u],
    ['other JSON', () => [fileWith('[]')], 65, /report must be an object/u],
    ['a file that is not there', () => [join(folder, 'none')], 74, /^E_FILE: .*ENOENT/u],
  ])('refuses %s', async (_name, others, code, text) => {
    expect(await sim('merge', first, ...[await others()].flat())).toEqual({
      code,
      out: '',
      err: expect.stringMatching(text) as string,
    });
  });
});

test.each(['merge', 'run --shard 2/2', 'run --shard 1', 'run --shard 0/0', 'run extra', 'run --config x --workload kv'])(
  'the command line "%s" is refused',
  async (line) => {
    expect((await sim(...line.split(' '))).code).toBe(64);
  },
);
