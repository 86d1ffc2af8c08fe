import { fileURLToPath } from 'node:url';
import { chromiumPath, openChromium } from '@quorate/chromium';
import { parseLink, runScenario } from '@quorate/playground';
import type { ProtocolName } from '@quorate/playground';
import { describe, expect, onTestFinished, test } from 'vitest';
import { describeSystems } from '../../src/config/describe-config.ts';
import { faultCases as judged } from '../../src/report/answer/cases.ts';
import { htmlReport } from '../../src/report/html/html-report.ts';
import { reportDocument } from '../../src/report/report-document.ts';
import { faultCases, stepsOf, unitOf } from '../../src/studies/faults/fault-cases.ts';
import { faultTrial } from '../../src/studies/faults/fault-trial.ts';
import { localPlayground } from '../../src/studies/faults/run-faults.ts';
import { configPath } from '../fixtures/run-config.ts';
import { runFaultStudy } from '../fixtures/run-faults.ts';
import { studyInProcess } from '../fixtures/shared-trials.ts';

const protocols: readonly ProtocolName[] = ['raft', 'multi-paxos', 'zab'];
const usual = { members: 5, electionTimeoutMs: 1000, heartbeatMs: 100, delayMs: 1, seed: 1 };

async function runOf(core: ProtocolName, fault: string, cluster = usual) {
  const [system = expect.unreachable()] = describeSystems({ [core]: { core } });
  const settings = { ...cluster, seeds: 1, playground: localPlayground };
  const steps = stepsOf(faultCases[fault] ?? expect.unreachable(), cluster.members, unitOf(cluster));
  return (await faultTrial({ ...cluster, system, steps, settings, text: '' })).run ?? expect.unreachable();
}

test.each([
  { members: 3, electionTimeoutMs: 50, heartbeatMs: 20, delayMs: 1, seed: 0 },
  { members: 7, electionTimeoutMs: 3000, heartbeatMs: 1499, delayMs: 200, seed: 999_001_000 },
])('a run has a valid link at the limits of the flags, with $members members', async (limit) => {
  for (const fault of ['stale-star', 'rolling-restart'])
    expect(parseLink((await runOf('raft', fault, limit)).link)).toMatchObject({ scenario: { members: limit.members } });
});

describe.each(protocols)('%s', (core) => {
  test('the link of a cell is the same run in the playground', async () => {
    const { link, traceHash, figures } = await runOf(core, 'stale-star');
    const parsed = parseLink(link);
    expect('scenario' in parsed && runScenario(parsed.scenario, core).traceHash).toBe(traceHash);
    // Only Multi-Paxos can elect a member whose log is stale.
    expect(figures.availability > 0.5).toBe(core === 'multi-paxos');
  });

  test('a member catches up over a slow link, which is not filled with copies', async () => {
    const { figures } = await runOf(core, 'needed-behind');
    // 1 MB takes 2 s on that link, and four followers need it.
    expect(figures.pauseMs).toBeLessThan(2500);
    expect(figures.availability).toBeGreaterThan(0.75);
    expect(figures.bytes).toBeLessThan(9e6);
  });
});

test('another jitter makes no other protocol, and a fixed timer is named as a setting', { timeout: 240_000 }, async () => {
  const flags = '--faults leader-silent --members 3 --config';
  const { study, text } = await runFaultStudy(flags, configPath('handicaps'));
  expect(judged(study)).toMatchObject([{ judgment: { behind: [{ name: 'fixed and slow' }] } }]);
  expect(new Set(judged(study)[0]?.causes?.map(({ kind }) => kind))).toEqual(new Set(['a setting']));
  expect(text).toContain('Take raft: no other system does better under these faults, and it is listed first.');
  const [, raft, jitter] = study.systems.map(({ terms }) => terms?.[0]?.toleranceMs ?? 0);
  expect(Math.abs((raft ?? 0) - (jitter ?? 0))).toBeLessThan(50);
});

test('with --same-timers, the lead of ZAB is named as a setting', { timeout: 240_000 }, async () => {
  const study = await studyInProcess('--faults leader-silent --members 3 --protocols multi-paxos,zab --same-timers --seeds 16');
  expect(judged(study)).toMatchObject([{ judgment: { best: [{ name: 'ZAB' }] }, causes: [{ kind: 'a setting' }] }]);
});

test('takes the workload and a fault of a config, at a rate', { timeout: 240_000 }, async () => {
  const flags = '--faults outage --members 3 --protocols raft --seeds 1 --rate 50 --same-timers --config';
  const { study, text } = await runFaultStudy(flags, configPath('own-fault'));
  const [run] = study.faults[0]?.cells[0]?.runs ?? [];
  expect(study.settings.workload).toBe('counter');
  expect(run?.pauseMs).toBeGreaterThan(4000);
  expect(run?.operationsPerSecond).toBeCloseTo(50 * (run?.availability ?? 0), 0);
  expect(text).toContain('Choose it with --workload.');
  expect(text).toContain('there is no n7');
});

test('takes a matrix and a mix of YCSB', { timeout: 240_000 }, async () => {
  const sites = fileURLToPath(new URL('../fixtures/five-sites.csv', import.meta.url));
  const flags = '--faults none --protocols zab --seeds 1 --workload ycsb-f --placement Virginia,Oregon,Tokyo --leader Oregon';
  const { study } = await runFaultStudy(`${flags} --same-timers --round-trips`, sites);
  // A read and then a write each take the round trip from Oregon to Virginia. The read may wait for an earlier round.
  const p99Ms = study.faults[0]?.cells[0]?.runs[0]?.p99Ms;
  expect(p99Ms).toBeGreaterThan(2 * 87);
  expect(p99Ms).toBeLessThan(3 * 87);
});

test.skipIf(chromiumPath === undefined && process.env['CI'] !== 'true')(
  'a cell opens its run without a server',
  async () => {
    const { study } = await runFaultStudy('--faults leader-killed --protocols raft --seeds 1 --same-timers');
    const hostile = { ...study, settings: { ...study.settings, playground: 'javascript:alert(1)' } };
    expect(htmlReport(reportDocument({ study: hostile }))).not.toContain('href="javascript');
    const chromium = await openChromium();
    onTestFinished(() => chromium.close());
    const tab = await chromium.browser.newPage({ viewport: { width: 390, height: 800 }, offline: true });
    await tab.setContent(htmlReport(reportDocument({ study })));
    const open = tab.locator('.run:visible');
    await tab.locator('.heat td a').first().click();
    expect(await open.textContent()).toMatch(/Raft, 3 members.*Killed n\d.*is ready to lead/su);
    await open.getByText('Close', { exact: true }).click();
    expect(await open.count()).toBe(0);
    expect(await tab.evaluate('document.documentElement.scrollWidth')).toBe(390);
  },
  240_000,
);
