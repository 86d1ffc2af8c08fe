import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';

const program = join(import.meta.dirname, '../../bin/quorate-bench.mjs');
const coarse =
  'const exact = setTimeout; globalThis.setTimeout = (run, ms = 1, ...rest) => exact(run, Math.max(16, ms), ...rest);';

test('compare reports the round trip that it got from coarse timers', { timeout: 180_000 }, async () => {
  const cwd = mkdtempSync(join(tmpdir(), 'quorate-timers-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const line = `compare --quick --protocols raft --storages memory --workloads put --round-trip 4 --in-flight 1 --repeats 1 --seconds 1
    --warm-up 1 --keys 10 --load-steps 0 --failover-trials 0 --detector-seconds 0 --json result.json`;
  const env = { ...process.env, NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(coarse)}` };
  const { stdout } = await promisify(execFile)(process.execPath, [program, ...line.split(/\s+/u)], { cwd, env });
  expect(stdout).toContain('COARSE TIMERS');
  // A busy machine only adds to these times.
  const isLate = expect.toSatisfy((ms: number) => ms > 10);
  const { coarseTimers } = JSON.parse(readFileSync(join(cwd, 'result.json'), 'utf8'));
  expect(coarseTimers).toEqual({ tickMs: isLate, roundTrips: [{ askedMs: 4, tookMs: isLate }] });
});
