import { expect } from 'vitest';
import type { Example } from '../harness/example.ts';
import { compile, printedFile } from '../harness/printed.ts';
import { unlessFailed } from '../harness/trial.ts';
import type { Trial } from '../harness/trial.ts';

const names = ['n1', 'n2', 'n3'];

/** Returns what the lines that match have in the pattern's first group, with the time and the process of each. */
function matches(trial: Trial, pattern: RegExp) {
  return trial.printed.flatMap((printed) => {
    const value = pattern.exec(printed.line)?.[1];
    return value === undefined ? [] : { ...printed, value };
  });
}

const rateLimiter: Example = {
  name: 'the rate limiter',
  source: () => printedFile('apps/examples/rate-limiter.mjs'),
  async run(trial) {
    await trial.startMembers();
    const allowed: { startMs: number; endMs: number }[] = [];
    const ask = async (client: string): Promise<number> => {
      const startMs = trial.cluster.now();
      const { status } = await trial.process().request('GET', `/?client=${client}`);
      if (status === 200 && client === 'alice') allowed.push({ startMs, endMs: trial.cluster.now() });
      return status;
    };
    await trial.underFaults([() => ask('alice'), () => ask('alice'), () => ask('bob')], () => ask('alice'));
    const within = (fromMs: number): number =>
      allowed.filter(({ startMs, endMs }) => startMs >= fromMs && endMs < fromMs + 10_000).length;
    expect(
      Math.max(...allowed.map(({ startMs }) => within(startMs))),
      'at most five requests pass in ten seconds',
    ).toBeLessThanOrEqual(5);
    await trial.cluster.advance(10_100);
    for (let i = 0; i < 5; i++) expect(await ask('alice'), 'five requests pass after ten seconds of rest').toBe(200);
  },
  bugs: [
    { replace: ['>= 5', '> 5'], breaks: 'at most five requests pass' },
    { replace: ['>= 5', '>= 4'], breaks: 'five requests pass after' },
  ],
};

const worker: Example = {
  name: 'the worker',
  source: () => printedFile('apps/examples/worker.mjs'),
  async run(trial) {
    await trial.startMembers();
    await trial.underFaults([]);
    const jobs = matches(trial, /does job (\d+)/u);
    expect(new Set(jobs.map(({ value }) => value)).size, 'each job is given out once').toBe(jobs.length);
    const workers = new Set(jobs.filter(({ atMs }) => atMs > trial.cluster.now() - 2000).map(({ by }) => by.name));
    expect(workers.size, 'one worker goes on').toBe(1);
  },
  bugs: [
    { replace: ['state.jobs += 1', 'state.jobs += token % 2'], breaks: 'each job is given out once' },
    { replace: ['token < state.token', 'token <= state.token'], breaks: 'one worker goes on' },
  ],
};

const watcher: Example = {
  name: 'the watcher',
  source: () => printedFile('apps/examples/watcher.mjs'),
  async run(trial) {
    await trial.startMembers();
    let colors = 0;
    const type = (): Promise<void> => Promise.resolve(trial.process().type(`color${++colors}`));
    await trial.underFaults([type, type], type);
    trial.process().type('last');
    await trial.cluster.advance(1000);
    const events = matches(trial, /: (\w+ replaced \w+ at entry \d+)$/u);
    const newest = events.at(-1)?.value;
    for (const name of names) {
      const { lines } = trial.process(name);
      expect(lines, 'each process hears of the last color').toContain(`${name}: the color is last`);
      expect(lines, 'each process hears of the last event').toContain(`${name}: ${newest}`);
    }
    for (const process of trial.processes) {
      const entries = events.filter(({ by }) => by === process).map(({ value }) => Number(value.split(' ').at(-1)));
      expect(entries, 'events come once and in order').toEqual([...new Set(entries)].toSorted((a, b) => a - b));
    }
  },
  bugs: [
    { replace: ['(state) => state.color)', "() => 'red')"], breaks: 'each process hears of the last color' },
    { replace: ['out.emit(', 'for (const _ of [1, 2]) out.emit('], breaks: 'events come once and in order' },
  ],
};

const map: Example = {
  name: 'the map and its client',
  source: () => printedFile('apps/examples/map.mjs'),
  async run(trial) {
    const client = await compile(printedFile('apps/examples/client.mjs'));
    const cluster = await trial.startMembers();
    let keys = 0;
    const written: string[] = [];
    const type = (): Promise<void> => Promise.resolve(trial.process().type(`key${++keys} set`));
    const runClient = async (...words: string[]): Promise<string | undefined> => {
      const lines: string[] = [];
      const scope = {
        connect: () => cluster.connect(),
        process: { argv: ['', '', ...words] },
        console: { log: lines.push.bind(lines) },
      };
      await unlessFailed(client(scope));
      return lines[0];
    };
    const write = async (): Promise<void> => {
      const key = `key${++keys}`;
      const line = await runClient(key, 'set');
      if (line !== undefined) written.push(line);
    };
    await trial.underFaults([type, write], type);
    const shown = [...written, ...matches(trial, /: (key\d+ is \w+)$/u).map(({ value }) => value)];
    expect(shown.length, 'writes succeed').toBeGreaterThan(3);
    expect(
      shown.filter((line) => !line.endsWith('is set')),
      'a read sees the write before it',
    ).toEqual([]);
    const process = trial.process();
    const before = process.lines.length;
    for (const line of shown) process.type(line.split(' ')[0] ?? '');
    await trial.cluster.advance(1000);
    expect(process.lines.slice(before), 'no key is lost').toEqual(shown.map((line) => `${process.name}: ${line}`));
  },
  bugs: [
    { replace: ['await member.execute(', 'void String('], breaks: 'a read sees the write before it' },
    { replace: ['] = value;', '$& delete state[Object.keys(state).at(-9)];'], breaks: 'no key is lost' },
  ],
};

export const programs: readonly Example[] = [rateLimiter, worker, watcher, map];
