import { kvStateMachine } from '@quorate/kv/state-machine';
import { defineState } from '@quorate/member';
import { raft } from '@quorate/raft';
import { memoryStorage } from '@quorate/storage-memory';
import { describe, expect, it } from 'vitest';
import { configProblems } from '../../src/config/check-config.ts';
import { describeSystems } from '../../src/config/describe-config.ts';
import { defineConfig, htmlReport, reportDocument } from '../../src/index.ts';
import { markdownReport } from '../../src/report/markdown.ts';
import { terminalReport } from '../../src/report/terminal.ts';
import type { BenchResult, Cell, StateWorkload, StorageContext, System, Workload } from '../../src/index.ts';
import { buildGroup } from '../../src/measure/build-group.ts';
import { Fault } from '../../src/measure/faults.ts';
import { recordFailure, withdrawFaulty } from '../../src/measure/record-failure.ts';
import { partsSection } from '../../src/report/sections/parts.ts';
import { planCompare } from '../../src/studies/compare/compare-plan.ts';
import { quietRun } from '../fixtures/bench-run.ts';
import { builtInChoices } from '../fixtures/compare-choices.ts';
import { sampleResult } from '../fixtures/sample-result.ts';

const stack = defineState({
  name: 'stack',
  initial: { items: [] as number[] },
  commands: { push: (state, { item }: { item: number }) => state.items.push(item), pop: (state) => state.items.pop() },
});
const sized = { ...stack, queries: { size: () => 0 } };
const pushes: Workload = { state: stack, command: () => ({ type: 'push', item: 1 }) };
const released: StateWorkload<Parameters<typeof stack.apply>[1]> = { state: stack, command: () => ({ type: 'pop' }) };
const sqlite = ({ host }: StorageContext) => memoryStorage({ host });

describe('a config', () => {
  it("checks a workload's commands against its state when it is compiled", () => {
    const right = defineConfig({
      systems: { 'no pre-vote': { core: raft({ preVote: false }) }, sqlite: { storage: ({ host }) => memoryStorage({ host }) } },
      workloads: {
        put: 'put',
        pushes,
        released: { state: stack, command: ({ random, sequence }) => released.command({ random, sequence }), readShare: 0.5 },
        shared: {
          state: sized,
          command: (random, { id }) => ({ type: 'push', item: random.integer(0, id) }),
          read: () => ({ type: 'size' }),
        },
        bytes: {
          stateMachine: kvStateMachine,
          command: (random) => random.bytes(8),
          read: ({ sequence }) => Uint8Array.of(sequence),
        },
        stack: { state: stack, command: ({ sequence }) => (sequence % 2 === 0 ? { type: 'push', item: 1 } : { type: 'pop' }) },
      },
    });
    expect(configProblems(right)).toEqual([]);
    // @ts-expect-error: the state has no such command.
    defineConfig({ workloads: { stack: { state: stack, command: () => ({ type: 'peek' }) } } });
  });

  it.each([
    [[], 'the default export is an array'],
    [{}, 'the default export is empty'],
    [{ system: { raft: {} } }, 'system is unknown. Did you mean systems?'],
    [{ systems: [{ name: 'raft' }] }, 'systems is an array. It must be an object with at least one entry'],
    [{ systems: {} }, 'systems is an empty object'],
    [{ systems: { a: raft() } }, 'systems["a"] is a core. It must be an object of parts'],
    [{ systems: { a: { protocol: 'zab' } } }, 'systems["a"].protocol is unknown. Did you mean core?'],
    [{ systems: { a: { core: 'paxos' } } }, 'systems["a"].core is "paxos". It must be one of raft, multi-paxos, zab'],
    [{ systems: { a: { storage: { open: sqlite } } } }, 'or a function that creates one for each member'],
    [{ systems: { a: { storage: 'memory', durable: true } } }, 'the storage memory loses its data'],
    [{ systems: { a: { scheme: 'ws' } } }, 'scheme applies only to a transport of your own'],
    [{ systems: { a: { limits: 1 } } }, 'systems["a"].limits is 1. It must be an object such as'],
    [{ systems: { a: { limits: { core: { windowMessages: -1 } } } } }, 'systems["a"].limits.core.windowMessages is -1 (allowed:'],
    [{ systems: { a: { limits: { windowMessages: 1 } } } }, 'unknown option systems["a"].limits.windowMessages (allowed:'],
    [{ workloads: { a: 'puts' } }, 'workloads["a"] is "puts". It must be one of put,'],
    [{ workloads: { a: { state: stack } } }, 'workloads["a"] needs command'],
    [{ workloads: { a: { command: sqlite } } }, 'needs either state or stateMachine'],
    [{ workloads: { a: { state: stack, command: sqlite, readShare: 50 } } }, 'readShare is 50. It must be a number from 0 to 1'],
    [{ workloads: { a: { stateMachine: sqlite, command: sqlite, readShare: 1 } } }, 'so it needs read'],
    [{ workloads: { a: { state: stack, command: sqlite, read: sqlite } } }, 'has read, but its state has no queries'],
    [{ workloads: { a: { state: { ...stack, queries: {} }, command: sqlite, read: sqlite } } }, 'its state has no queries'],
    [{ workloads: { a: { state: { ...stack, name: 1 }, command: sqlite } } }, 'an object with name, initial and apply'],
    [{ workloads: { a: { state: { ...stack, initial: 1 }, command: sqlite } } }, 'an object with name, initial and apply'],
    [{ workloads: { a: { state: { ...stack, apply: 1 }, command: sqlite } } }, 'an object with name, initial and apply'],
  ])('has one clear problem in case %#', (config, problem) => {
    expect(configProblems(config)).toEqual([expect.stringContaining(problem)]);
  });

  it('may have a readShare without read, also for a state with queries', () => {
    expect(configProblems({ workloads: { a: { state: sized, command: sqlite, readShare: 0.1 } } })).toEqual([]);
  });

  it('describes limits only for a system that has some', () => {
    const [plain, narrow] = describeSystems({ plain: {}, narrow: { limits: { core: { windowMessages: 1 } } } });
    expect(plain).not.toHaveProperty('limits');
    expect(narrow).toMatchObject({ limits: ' (windowMessages 1)', parts: { protocol: 'raft (windowMessages 1)' } });
  });

  it('gives equal parts equal names, and different parts different names', () => {
    const systems = {
      raft: { core: raft({ preVote: false }) },
      a: { storage: sqlite },
      b: { core: 'zab', storage: sqlite },
      inline: { storage: (context) => sqlite(context) },
    } satisfies Record<string, System>;
    expect(describeSystems(systems).map(({ parts }) => Object.values(parts).join(', '))).toEqual([
      'raft (own), tcp, file',
      'raft, tcp, sqlite',
      'zab, tcp, sqlite',
      'raft, tcp, inline',
    ]);
  });
});

describe('the report of a config', () => {
  const sample = sampleResult();
  const [model] = sample.cells;
  const repeat = model?.repeats[0];
  if (model === undefined || repeat === undefined) throw new Error('the sample has no measurement');
  const systems: Record<string, System> = {
    base: {},
    zab: { core: 'zab' },
    zeromq: { transport: 'zeromq' },
    '<sqlite>': { storage: sqlite },
    everything: { core: 'multi-paxos', transport: 'zeromq', storage: sqlite },
  };
  const rates = [100, 90, 50, 200, 400];
  const cells = planCompare(builtInChoices({ systems: describeSystems(systems), isNamed: true })).systems.map(
    ({ key, system }, position): Cell => {
      const median = rates[position] ?? 0;
      const repeats = Array.from({ length: 12 }, (_, round) => ({
        ...repeat,
        round,
        operationsPerSecond: median + round / 100,
      }));
      const figures = { repeats, operationsPerSecond: { median, low: median, high: median } };
      return {
        ...model,
        ...figures,
        id: key,
        system,
        loop: { kind: 'closed', inFlight: 1 },
        verdict: { rankable: true, reasons: [] },
      };
    },
  );
  const group = buildGroup({ id: 'put', text: 'put' }, cells);

  it('ranks each part among the systems that differ in nothing else', () => {
    expect(group.byPart?.map(({ part, ranking }) => [part, ...ranking.map(({ cell, place }) => `${place} ${cell}`)])).toEqual([
      ['protocol', '1 base', '2 zab'],
      ['transport', '1 base', '2 zeromq'],
      ['storage', '1 <sqlite>', '2 base'],
    ]);
  });

  it('names the part to which the ratios of each ranking refer', () => {
    const blocks = partsSection({ ...sample, cells, groups: [group] })?.blocks;
    expect(JSON.stringify(blocks).match(/(?<=")÷ [^"]*/gu)).toEqual(['÷ raft', '÷ tcp', '÷ file']);
  });

  it('names systems and parts, and shows latency against load, in every format', () => {
    const points = [
      { offeredPerSecond: 50, servedPerSecond: 50, p50Ms: 1, p99Ms: 2 },
      { offeredPerSecond: 100, servedPerSecond: 70, p50Ms: 300, p99Ms: 900 },
    ];
    const loadCurves = cells.map(({ system }) => ({ system, workload: 'put', points }));
    const measured: BenchResult = { ...sample, cells, groups: [group], failovers: [], loadCurves };
    const document = reportDocument({ measured });
    const text = terminalReport(document, 200);
    expect(text).toMatch(/Storages with raft and tcp: put\nrank +storage .*\n1 +sqlite +<sqlite> +200\/s .* 2\.00/u);
    expect(text).toContain('No other system differs in exactly one part from everything');
    expect(text).toMatch(/zeromq +100\/s +70\.0\/s .* saturated/u);
    expect(markdownReport(document)).toContain('Transports with raft and file');
    expect(htmlReport(document)).toContain('p99 latency against load: put');
    expect(htmlReport(document)).not.toContain('<sqlite>');
  });

  it('withdraws the earlier figures of a faulty system, and ranks the others again', () => {
    const run = { ...quietRun(''), cells: [...cells], groups: [group] };
    recordFailure(run, 'round 6', new Fault('lost-writes', '3 of 9 were missing'), {
      system: { ...model.system, name: '<sqlite>' },
    });
    withdrawFaulty(run);
    expect(run.groups[0]?.ranking.map(({ cell }) => cell)).toEqual(['everything', 'base', 'zab', 'zeromq']);
    const { groups, notMeasured } = run;
    const document = reportDocument({ measured: { ...sample, cells: run.cells, groups, failovers: [], notMeasured } });
    expect(htmlReport(document)).toContain('<main>\n<section id="faults"><h2>Faults</h2>');
    const text = terminalReport(document, 200);
    expect(text.split('\n').filter((line) => line.includes('<sqlite>'))).toEqual([
      '* The system “<sqlite>” lost acknowledged writes. 3 of 9 were missing. Seen in: round 6.',
    ]);
  });
});
