import process from 'node:process';
import { expect, onTestFinished, test, vi } from 'vitest';
import { WorkerPool } from '../../src/campaign/worker-pool.ts';

const task = {
  kind: 'seed',
  protocol: 'raft',
  workload: 'kv',
  seed: 1,
  seconds: 2,
  twice: false,
  traceDirectory: 'nowhere',
} as const;

test.each([
  { cores: 1, threads: 1, seconds: 70 },
  { cores: 2, threads: 2, seconds: 70 },
  { cores: 0.125, threads: 1, seconds: 560 },
  { cores: 0, threads: 1, seconds: 3500 },
])('$threads endless runs on $cores cores fail after $seconds s', async ({ cores, threads, seconds }) => {
  vi.useFakeTimers({ now: 0 });
  const usage = vi.spyOn(process, 'cpuUsage').mockImplementation(() => ({ user: Date.now() * 1000 * cores, system: 0 }));
  const pool = new WorkerPool(threads, new URL('data:text/javascript,for(;;);'));
  onTestFinished(() => {
    usage.mockRestore();
    vi.useRealTimers();
  });
  const answers = Array.from({ length: threads }, () => pool.run(task));
  vi.runAllTimers();
  expect(Math.abs(Date.now() / 1000 - seconds)).toBeLessThan(3);
  for (const answer of await Promise.all(answers))
    expect(answer).toMatchObject({ failures: [{ text: 'the run did not finish within 70 s of CPU time' }] });
});
