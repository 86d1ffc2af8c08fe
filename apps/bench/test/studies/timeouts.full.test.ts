import { expect, test } from 'vitest';
import type { TimeoutFindings } from '../../src/report/studies/timeouts-result.ts';
import { runStudy } from '../fixtures/run-study.ts';

const brief = 'timeouts --minutes 1 --failovers 2';

test('a longer timeout trades needless elections and traffic for a slower recovery', { timeout: 120_000 }, async () => {
  const flags = '--protocols raft --election-timeouts 300,2000 --heartbeats 3 --pause-ms 800 --pause-every 3 --seed 4';
  const { exit, result, stdout } = await runStudy<TimeoutFindings>(`${brief} ${flags}`);
  expect(exit).toBe(0);
  const [short, long] = result?.points ?? [];
  expect(short?.idle?.elections).toBeGreaterThan(0);
  expect(long?.idle?.elections).toBe(0);
  // Each of 90 heartbeats is a request to two followers, and their responses. Pauses delay some.
  // Each member also probes both peers every second, and more often after a pause.
  const probes = 3 * 2 * 2 * 60;
  expect(long?.idle?.messages).toBeGreaterThan(0.8 * 360 + probes);
  // Six entries record the time. Each is replicated and committed, and makes the members report their progress to each other.
  const steady = 1.02 * 360 + 6 * 18 + probes;
  // How many probes the pauses add depends on the seed, so this bound holds only for some.
  expect(long?.idle?.messages).toBeLessThan(steady + 0.3 * probes);
  const calm = await runStudy<TimeoutFindings>(`${brief} --protocols raft --election-timeouts 2000 --heartbeats 3 --pause-ms 0`);
  expect(calm.result?.points[0]?.idle?.messages).toBeLessThan(1.02 * steady);
  expect(Math.max(...(short?.recoveriesMs as number[]))).toBeLessThan(Math.min(...(long?.recoveriesMs as number[])));
  expect(stdout).toMatch(/Raft had no needless election in 1 minute with a timeout of 2000\sms/u);
});

test.each([
  ['timeouts --election-timeouts 100,fast', '--election-timeouts has the value "fast"'],
  ['timeouts --heartbeats 2', 'Give integers from 3 to 50'],
  ['timeouts --pause-ms 0 --pause-every 5', '--pause-every has no effect'],
])('refuses %s', async (line, text) => {
  expect(await runStudy(line)).toMatchObject({ exit: 64, stderr: expect.stringContaining(text) });
});
