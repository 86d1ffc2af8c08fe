import { tmpdir } from 'node:os';
import process from 'node:process';
import { expect, it } from 'vitest';
import { measureFailover } from '../../src/studies/compare/measure-failover.ts';
import { quietRun, shortSettings } from '../fixtures/bench-run.ts';
import { sizes } from '../fixtures/run-config.ts';

it('measures a failover whose first commit comes long after the election', async () => {
  const delayMs = 1500;
  let killedAtMs = Infinity;
  const commits = () => [killedAtMs + delayMs].filter((atMs) => atMs <= Date.now());
  const cluster = {
    whyNoFailover() {},
    pids: () => [],
    signal: () => (killedAtMs = Date.now()),
    leadership: () => ({ leader: killedAtMs === Infinity ? 'n1' : 'n2', readyAtMs: killedAtMs }),
  };
  const answers: Record<string, () => unknown> = {
    reading: () => ({ succeeded: commits().length }),
    history: () => ({ sentAtMs: commits(), endedAtMs: commits(), outcomes: commits().map(() => 0) }),
  };
  const started = [cluster, { pid: process.pid, ask: (request: string) => answers[request]?.() }];
  const children = { scope: (work: (own: unknown) => unknown) => work(() => started.shift()) };
  const run = Object.assign(quietRun(tmpdir(), shortSettings({ failoverTrials: 1 })), { children });
  const contestant = { key: 'slow', system: { label: 'slow', members: 3 }, connection() {} };

  await measureFailover(run, { contestant, workload: 'put', sizes, ratePerSecond: 10 } as never);
  expect(run.notMeasured).toEqual([]);
  expect(run.failovers[0]?.trials).toMatchObject([{ killed: 'n1', leader: 'n2', firstCommitMs: delayMs }]);
});
