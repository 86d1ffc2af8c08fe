import { fileURLToPath } from 'node:url';
import { flagValues, parseFlags } from '@quorate/server/internal';
import { describe, expect, test } from 'vitest';
import { describeSystems } from '../../src/config/describe-config.ts';
import type { SystemDescription } from '../../src/config/describe-config.ts';
import { adviceReport } from '../../src/report/studies/advice-report.ts';
import { adviceFormat, meanOf, memberNames } from '../../src/report/studies/advice-result.ts';
import type { Needs, ReadMethod, Setup, Simulated } from '../../src/report/studies/advice-result.ts';
import { terminalReport } from '../../src/report/terminal.ts';
import { runAdviceTrial } from '../../src/studies/advise/advice-trial.ts';
import { commandsOf } from '../../src/studies/advise/commands.ts';
import { offerOf, optionsOf } from '../../src/studies/advise/offers.ts';
import { memberTimes, predict } from '../../src/studies/advise/predict.ts';
import { needFlags, readNeeds } from '../../src/studies/advise/read-needs.ts';
import { search } from '../../src/studies/advise/search.ts';
import { simulateLatency } from '../../src/studies/distance/simulate-latency.ts';
import { coreTimers } from '../../src/studies/distance/protocol-options.ts';
import { pointsOf } from '../fixtures/compare-points.ts';

const file = fileURLToPath(new URL('../fixtures/five-sites.csv', import.meta.url));
const [raft, paxos] = describeSystems({ raft: {}, paxos: { core: 'multi-paxos' } }) as [SystemDescription, SystemDescription];

function needsOf(...flags: string[]): Needs {
  const { values } = flagValues(needFlags, parseFlags(needFlags, { argv: flags, env: {} }));
  return readNeeds({ values, operands: [file] });
}

async function shortlist(...flags: string[]): Promise<readonly string[]> {
  const needs = needsOf(...flags);
  const offers = await Promise.all([raft, paxos].map((system) => offerOf({ system, text: '', ...needs })));
  return search(
    needs,
    offers.map(({ quorums }) => quorums),
  ).setups.map(({ goal, setup }) => {
    const sites = setup.placement.map((site) => needs.names[site]?.[0]).join('');
    return `${goal}: ${sites} ${setup.commit}/${setup.needed} ${meanOf(needs, setup.clientMs).toFixed(1)} ${setup.reads ?? ''}`.trim();
  });
}

describe('the search', () => {
  test('lists only setups that are clearly better at something', async () => {
    expect(await shortlist()).toEqual(['mean: VOI 2/2 167.6', 'after loss: VOTIS 2/4 167.6', 'tolerance: VOIST 3/3 173.6']);
  });

  test('moves the leader to the heavier clients', async () => {
    expect(await shortlist('--client-sites=tokyo=9,Ireland', '--members=3')).toEqual([
      'mean: TOV 2/2 110.2',
      'slowest: OTV 2/2 180.8',
    ]);
  });

  test('puts all members beside the clients if no site may be lost', async () => {
    const [first] = await shortlist('--client-sites=Tokyo', '--survive-sites=0', '--survive-members=1');
    expect(first).toBe('mean: TTT 2/2 0.0');
  });

  test('takes no small commit quorum whose survivors could not elect a leader', async () => {
    expect(await shortlist('--survive-sites=2')).not.toContainEqual(expect.stringContaining(' 2/'));
    expect(await shortlist('--members=5', '--member-sites=Virginia,Oregon,Ireland')).toEqual(['mean: VVOOI 3/3 167.6']);
  });

  test('keeps a setup for systems that cannot run the best one', () => {
    const offers = [[{ members: 3, commit: 2, needed: 2 }], [{ members: 5, commit: 4, needed: 4 }]];
    expect(search(needsOf(), offers).setups.map(({ goal, setup }) => [goal, setup.commit])).toEqual([
      ['mean', 2],
      ['system', 4],
    ]);
  });

  test('finds nothing for a core that needs all its members', () => {
    expect(search(needsOf(), [[{ members: 3, commit: 3, needed: 3 }]])).toEqual({ searched: 0, setups: [] });
  });

  test('refuses more placements than it can rank', () => {
    expect(() => search({ ...needsOf(), memberSites: [...Array(16).keys()], memberCounts: [9] }, [])).toThrow('--member-sites');
  });

  test.each([
    [['--client-sites=Paris'], 'unknown site "Paris"'],
    [['--member-sites=Tokyo,tokyo'], 'lists Tokyo twice'],
    [['--client-sites=Tokyo=0'], 'a weight above 0'],
    [['--reads=local'], 'Give --read-share'],
    [['--survive-sites=0'], 'must add up to between 1 and 4'],
    [['--survive-sites=3'], 'members must run in 7, but there are only 5. Add sites, or give --survive-sites 2.'],
    [['--survive-sites=2', '--survive-members=1'], 'not even 9 members'],
    [['--survive-sites=2', '--members=3'], '3 members cannot survive that in these sites. Give --members some of 5,9.'],
  ])('refuses %s', (flags, cause) => {
    expect(() => needsOf(...flags)).toThrow(cause);
  });
});

describe('a setup with flexible quorums', () => {
  const needs = needsOf();
  const setup = predict(needs, [0, 1, 2, 3, 4], { members: 5, commit: 2, needed: 4 });
  const times = { electionTimeoutMs: 1200, heartbeatMs: 120 };
  const distancesMs = setup.placement.map((from) => setup.placement.map((to) => (needs.roundTripsMs[from]?.[to] ?? 0) / 2));
  const trial = { system: paxos, text: '', seed: 1, times, options: optionsOf(paxos, setup), distancesMs, stallMs: 500 };

  test('has the predicted latencies in the simulator, also after the loss', async () => {
    expect(await runAdviceTrial({ ...trial, hasReads: true, loss: setup.worstLoss })).toEqual({
      before: memberTimes(needs, setup.placement, setup),
      after: memberTimes(needs, setup.placement.slice(1), setup),
      pauseMs: expect.toSatisfy((ms: number) => ms > 1200 && ms < 4000),
    });
  });

  test('fails in the simulator if too few are left to elect', async () => {
    const loss = { members: [0, 1], leader: 2, clientMs: [] };
    expect(await runAdviceTrial({ ...trial, loss })).toEqual({ failure: 'no write succeeded after the loss' });
  });

  test('is in both commands', () => {
    const { start, measure } = commandsOf(needs, setup, { file: 'my sites.csv', system: paxos, times });
    const flags = 'multi-paxos --protocol-options q1Size=4,q2Size=2 --election-timeout 1200 --heartbeat-interval 120';
    expect(start.join('\n')).toContain(`--preferred-leaders virginia,oregon,tokyo,ireland,são-paulo \\\n    --protocol ${flags}`);
    expect(measure.join('\n')).toContain("--round-trips 'my sites.csv' --placement 'Virginia,Oregon,Tokyo,Ireland,São Paulo'");
    expect(measure.at(-1)).toBe(`  --protocols ${flags}`);
  });
});

describe('a share of reads', () => {
  const flags = ['--members=3', '--member-sites=Virginia,Oregon,Ireland', '--client-sites=Virginia=3,Ireland'];
  const needs = needsOf(...flags, '--read-share=90');
  const setupOf = (reads: ReadMethod): Setup => predict(needs, [0, 1, 2], { members: 3, commit: 2, needed: 2, reads });
  const timesOf = (reads: ReadMethod) => ({
    electionTimeoutMs: 900,
    heartbeatMs: 90,
    ...(reads === 'lease' && { leaseMs: 353 }),
  });

  test('gets a weaker way to read only if that is allowed and clearly faster, and keeps the stronger ones', async () => {
    // A commit takes 81 ms, and a quarter of the clients are another 81 ms away.
    expect(await shortlist(...flags, '--read-share=2')).toEqual(['mean: VIO 2/2 101.3 read-index']);
    expect(await shortlist(...flags, '--read-share=80')).toEqual([
      'mean: VIO 2/2 36.5 lease',
      'read-index: VIO 2/2 101.3 read-index',
    ]);
    expect(await shortlist(...flags, '--read-share=90', '--reads=local')).toEqual(['mean: VIO 2/2 10.1 local']);
  });

  test.each(describeSystems({ raft: {}, paxos: { core: 'multi-paxos' }, zab: { core: 'zab' } }))(
    'takes the predicted times in the simulator with $name, at the leader and at followers',
    async (system) => {
      for (const reads of ['read-index', 'lease'] as const) {
        const setup = setupOf(reads);
        const distancesMs = setup.placement.map((a) => setup.placement.map((b) => (needs.roundTripsMs[a]?.[b] ?? 0) / 2));
        const trial = { system, text: '', seed: 1, times: timesOf(reads), options: undefined, distancesMs, stallMs: 500 };
        expect(await runAdviceTrial({ ...trial, hasReads: true, loss: setup.leaderLoss })).toMatchObject({
          before: memberTimes(needs, setup.placement, setup),
          after: memberTimes(needs, setup.placement.slice(1), setup),
        });
      }
    },
  );

  test.each([
    ['read-index', [81, 162]],
    ['lease', [0, 81]],
    ['local', [0, 0]],
  ] as const)('is in the printed commands, with the weights of the clients and %s reads', async (reads, expected) => {
    const { start, measure } = commandsOf(needs, setupOf(reads), { file: 'FILE', system: raft, times: timesOf(reads) });
    const line = measure
      .join('')
      .replaceAll(/[\\ ]+/gu, ' ')
      .replace('npx quorate-bench compare ', '');
    const distance = pointsOf(line)[0]?.distance ?? expect.unreachable();
    expect(distance.shares).toEqual([0.75, 0.25]);
    expect(line).toContain('mixed --read-share 90');
    expect(start.join().includes('--read-lease 353')).toBe(reads === 'lease');
    const times = coreTimers({ ...timesOf(reads), leaseMs: Number(/--read-lease (\d+)/u.exec(line)?.[1] ?? 0) });
    const load = {
      workload: 'read',
      loop: { kind: 'closed', inFlight: 1 },
      sizes: { keys: 1, keyBytes: 8, valueBytes: 1 },
    } as const;
    expect(await simulateLatency({ ...load, system: raft, distance, times, text: '', syncMs: 0, seed: 1 })).toEqual(expected);
  });

  test('is measured with only the advised system of a config, which gets no lease if it has its own parts', async () => {
    const system = { ...raft, parts: { ...raft.parts, storage: 'mine' } };
    const { measure } = commandsOf(needs, setupOf('read-index'), { file, system, times: timesOf('read-index') });
    expect(measure.join()).toMatch(/systems: \{ "raft": config.systems\["raft"\] \}.*> (\S+\.mjs),.*--config \1/u);
    expect((await offerOf({ system, text: '', ...needs })).quorums.map(({ reads }) => reads)).toEqual(['read-index']);
  });
});

describe('the report', () => {
  const needs = needsOf('--client-sites=Virginia');
  const setup: Setup = predict(needs, [0, 1, 2], { members: 3, commit: 2, needed: 2 });
  const system = (name: string, ms = 81, pauseMs = 1500): Simulated => ({
    system: name,
    electionTimeoutMs: 900,
    heartbeatMs: 90,
    clientMs: [ms],
    afterLossMs: [224],
    pausesMs: [0, 1, 2, 3, 4, 5].map((i) => pauseMs + 20 * i),
  });

  test.each([
    [[system('a'), system('b', 82, 1450)], /Run a .*\n\* a and b show no difference/u],
    [[system('a'), { ...system('a', 81, 1600), electionTimeoutMs: 950 }], /Run a with an election timeout of 950/u],
    [[system('a'), { ...system('a', 81, 1800), electionTimeoutMs: 950 }], /Run a with an election timeout of 900/u],
    [[system('a', 120), system('b')], /Run b .*\n\* a is slower: 120 ms against 81 ms/u],
    [[system('a'), system('b', 120)], /Run a .*\n\* b is slower/u],
    [[system('a', 81, 2000), system('b')], /Run b .*\n\* a is as fast, but pauses longer/u],
    [[{ ...system('a'), failure: 'broke' }, system('b')], /Run b .*\n\* a failed with every timeout/u],
    [[{ ...system('a'), failure: 'broke' }], /confirmed it for no system.*broke/su],
  ])('derives its advice from the figures (%#)', (simulated, text) => {
    const head = { format: adviceFormat, version: '1', commandLine: [], leftOut: [], firstSeed: 1, searched: 1 };
    const document = adviceReport.document({ ...head, needs, advice: [{ goal: 'mean', setup, simulated }] });
    expect(terminalReport(document, 200).replaceAll('\u00A0', ' ')).toMatch(text);
  });

  test('gives members in one site different names', () => {
    expect(memberNames(needs, { ...setup, placement: [4, 0, 4] })).toEqual(['são-paulo.1', 'virginia', 'são-paulo.2']);
  });
});
