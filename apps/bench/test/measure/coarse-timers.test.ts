import { expect, onTestFinished, test, vi } from 'vitest';
import { measureCoarseTimers } from '../../src/measure/calibrate/coarse-timers.ts';
import { htmlReport } from '../../src/report/html/html-report.ts';
import { markdownReport } from '../../src/report/markdown.ts';
import { answersOnly, reportDocument } from '../../src/report/report-document.ts';
import { terminalReport } from '../../src/report/terminal.ts';
import { sampleResult } from '../fixtures/sample-result.ts';

/** Measures in virtual time, with timers that take `lengthOf` the time that they are set to. */
async function measureWith(lengthOf: (ms: number) => number, roundTripsMs: readonly number[]) {
  vi.useFakeTimers({ toFake: ['setTimeout', 'hrtime'] });
  const exact = setTimeout;
  vi.stubGlobal('setTimeout', (run: () => void, ms: number) => exact(run, lengthOf(ms)));
  onTestFinished(() => void vi.unstubAllGlobals().useRealTimers());
  const [timers] = await Promise.all([measureCoarseTimers(roundTripsMs), vi.runAllTimersAsync()]);
  return timers;
}

const coarseTimers = {
  tickMs: 16,
  roundTrips: [
    { askedMs: 4, tookMs: 32 },
    { askedMs: 80, tookMs: 96 },
  ],
};

test('measures the tick of coarse timers, and what each round trip takes with them', async () => {
  expect(await measureWith((ms) => Math.ceil(ms / 16) * 16, [0, 4, 4, 80])).toEqual(coarseTimers);
});

test('does not take a busy machine, which delays every second timer, for a coarse one', async () => {
  let count = 0;
  expect(await measureWith((ms) => ms + (count++ % 2) * 30, [4])).toBeUndefined();
});

test('every form of the report shows coarse timers before its figures', () => {
  const document = reportDocument({ measured: { ...sampleResult(), coarseTimers } });
  for (const text of [terminalReport(answersOnly(document), 1000), markdownReport(document), htmlReport(document)])
    expect(text).toMatch(/timer of 1\sms took 16(?:\.0)?\sms\. A round trip set to 4\sms took 32.*On this machine/su);
});

test('a result without the field has no such warning, unless its baseline has', () => {
  const measured = sampleResult();
  expect(markdownReport(reportDocument({ measured }))).not.toContain('coarse');
  expect(markdownReport(reportDocument({ measured, baseline: { ...measured, coarseTimers } }))).toContain('Baseline: The timers');
});
