import { expect, test } from 'vitest';
import { agrees } from '../../src/report/studies/faults-real.ts';
import { faultsReport } from '../../src/report/studies/faults-report.ts';
import { runFaultStudy } from '../fixtures/run-faults.ts';

test('--real puts a run behind throttled relays beside its prediction', { timeout: 120_000 }, async () => {
  const { study, text } = await runFaultStudy(
    '--faults packet-loss,needed-behind,late-leader --protocols raft --members 3 --seeds 1 --real tcp',
  );
  const { runs, real: [real = expect.unreachable()] = [] } = study.faults[1]?.cells[0] ?? expect.unreachable();
  // The quorum needs 1 MB at 500 kB/s. The nightly tier has the upper bounds, which a busy machine could miss.
  expect(real.pauseMs).toBeGreaterThan(1500);
  expect(real.elections).toBeGreaterThan(0);
  expect(text).toMatch(/needed-behind 3 Raft tcp .* m?s \/ [\d.]+ m?s/u);
  expect(study.faults[2]?.cells[0]?.real?.[0]?.pauseMs).toBeGreaterThan(100);
  expect(text).toMatch(/median latency.*time to heal.*agrees/u);
  expect(study.leftOut).toEqual([{ what: 'packet-loss on real processes', why: expect.stringContaining('lose-packets') }]);
  expect(
    Object.keys(faultsReport.rows(study)[1] ?? {})
      .slice(-4)
      .join(),
  ).toBe('members,tcpAvailability,tcpPauseMs,tcpElections');
  const changes = [{}, { pauseMs: 0 }, { pauseMs: 9000 }, { availability: 0 }];
  expect(changes.map((change) => agrees(runs, { ...real, ...runs[0], ...change }, 1000))).toEqual([true, false, false, false]);
});
