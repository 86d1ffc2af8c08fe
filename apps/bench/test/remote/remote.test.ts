import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { encodeIntoCompressedBase64 } from 'hdr-histogram-js';
import { expect, onTestFinished, test } from 'vitest';
import { benchProgram } from '../../src/cli/bench-program.ts';
import { newHistogram, recordMs } from '../../src/measure/load/histogram.ts';
import { Balancer, Unreachable } from '../../src/remote/clients/balancer.ts';
import { resultOf } from '../../src/remote/remote-result.ts';
import type { LoadSettings, RemoteResult } from '../../src/remote/remote-result.ts';

async function run(...argv: string[]): Promise<{ exit: number; text: string }> {
  let text = '';
  const print = (more: string): void => void (text += more);
  const io = {
    version: '1',
    stdout: print,
    stderr: print,
    isTerminal: false,
    columns: () => 80,
    nowMs: () => 0,
    wallMs: () => 0,
  };
  return { exit: await benchProgram(argv, { ...io, onInterrupt: () => () => {} }), text };
}

const settings: LoadSettings = {
  workload: 'put',
  text: 'puts',
  client: 'gRPC',
  inFlight: 1,
  rate: 0,
  seconds: 3,
  intervalSeconds: 1,
  shards: 2,
};

/** The output of a generator that had `count` operations of `ms` each, and one failure, in each of three seconds. With `refused`, the operations have a type. */
function shard(number: number, { from = 100, count = 1, ms = 1, inFlight = 1, id = `id${number}`, refused = -1 } = {}): string {
  const histogram = newHistogram();
  for (let i = 0; i < count; i++) recordMs(histogram, ms);
  const latency = encodeIntoCompressedBase64(histogram);
  const calls = refused < 0 ? [] : [{ type: 'book', isRead: false, refused, latency }];
  const intervals = [0, 1, 2].map((second) => ({ atSeconds: from + second, succeeded: count, failed: 1, latency, calls }));
  const generator = { id, shard: number, host: 'h', endpoints: [], busyShare: 0, reasons: [], notes: [], intervals };
  return JSON.stringify(resultOf({ ...settings, inFlight }, [generator]));
}

function merge(lines: readonly string[], ...flags: string[]): ReturnType<typeof run> {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-bench-merge-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'log'), lines.map((line) => `Loading the cluster\n[pod/a] ${line}\n`).join(''));
  return run('merge', ...flags, join(folder, 'log'));
}

test('merge adds up histograms, over the seconds that all generators measured', async () => {
  const { exit, text } = await merge([shard(1, { from: 101, count: 2, ms: 500 }), shard(0, { count: 98 })], '--json', '-');
  const { latency, ...totals } = (JSON.parse(text) as RemoteResult).totals;
  expect([exit, totals]).toEqual([0, { seconds: 2, succeeded: 200, failed: 4, operationsPerSecond: 100, lowestPerSecond: 100 }]);
  // The mean of the two generators' percentiles would be 250 ms for each of them.
  expect([latency.p50Ms, latency.p90Ms, Math.round(latency.p99Ms)]).toEqual([1, 1, 500]);
  expect((await merge([text])).text).toMatch(/2 s in which all generators ran.*Not measured from outside/su);
});

test.each([0, 2])('merge adds up the types of calls, and explains %i refusals a second', async (refused) => {
  const { text } = await merge([shard(0, { count: 6, refused }), shard(1, { count: 4, refused: 0 })]);
  expect(text).toMatch(new RegExp(`Calls +book: 10(?:\\.0)?/s, .* ${10 * refused}\\s% refused`, 'u'));
  expect(text.includes('A call is refused if')).toBe(refused > 0);
});

test.each([
  [/^E_SHARDS: there are 0 results of shard 1\/2/u, () => [shard(0)]],
  [/^E_SHARDS: there are 2 results of shard 0\/2/u, () => [shard(0), shard(0, { id: 'again' }), shard(1)]],
  [/^E_SHARDS: a result is given twice/u, () => [shard(0), shard(0), shard(1)]],
  [/^E_SHARDS: the results differ in inFlight \(1; 2\)/u, () => [shard(0), shard(1, { inFlight: 2 })]],
  [/^E_SHARDS: the generators never measured at the same time/u, () => [shard(0), shard(1, { from: 103 })]],
  [/^E_FORMAT: .* truncated/u, () => [shard(0), shard(1).slice(0, -20)]],
  [/^E_FORMAT: .* has no result/u, () => ['{}']],
])('merge refuses with %s', async (text, lines) => {
  expect(await merge(lines())).toEqual({ exit: 65, text: expect.stringMatching(text) as string });
});

test.each([
  ['run', 64, /^E_FLAG_MISSING: --endpoints/u],
  ['run --endpoints http://me:secret@127.0.0.1:1', 64, /^E_URL: (?!.*secret)/u],
  ['run --endpoints tcp://127.0.0.1', 64, /^E_URL/u],
  ['run --endpoints tcp://127.0.0.1:1,http://127.0.0.1:1', 64, /^E_FLAG_CONFLICT/u],
  ['run --endpoints http://127.0.0.1:1 --cacert ca.crt', 64, /^E_FLAG_CONFLICT/u],
  ['run --endpoints 127.0.0.1:1 --cacert /absent/ca.crt', 74, /^E_FILE/u],
  ['run --endpoints 127.0.0.1:1 --json /absent/result.json', 74, /^E_FILE/u],
  ['run --endpoints 127.0.0.1:1 --shard 2/2', 64, /^E_FLAG_VALUE: --shard/u],
  ['run --endpoints 127.0.0.1:1 --workload lock-handover', 64, /^E_FLAG_VALUE: --workload/u],
  ['merge', 64, /^E_ARGUMENT/u],
  ['merge /absent/shard.json', 74, /^E_FILE/u],
])('%s exits with %i before it connects', async (line, exit, text) => {
  expect(await run(...line.split(' '))).toEqual({ exit, text: expect.stringMatching(text) as string });
});

test('calls avoid an endpoint that hangs, and one that was unreachable', async () => {
  const balancer = new Balancer([{ url: 'hangs' }, { url: 'refuses' }, { url: 'works' }]);
  const called: string[] = [];
  const call = ({ url }: { url: string }): Promise<void> => {
    called.push(url);
    return url === 'works' ? Promise.resolve() : url === 'hangs' ? new Promise(() => {}) : Promise.reject(new Unreachable('no'));
  };
  for (let i = 0; i < 20; i++)
    await Promise.race([balancer.once(call).catch(() => {}), new Promise((resolve) => setImmediate(resolve))]);
  expect(called.filter((url) => url !== 'works').toSorted()).toEqual(['hangs', 'refuses']);
});
