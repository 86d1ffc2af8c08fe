import { expect, it } from 'vitest';
import { overloadReport } from '../../src/studies/overload/overload-report.ts';
import { terminalReport } from '../../src/report/terminal.ts';
import { overloadFormat } from '../../src/report/result/overload.ts';
import type { OverloadRound } from '../../src/report/result/overload.ts';
import { overloadRows } from '../../src/report/csv/csv-rows.ts';

const round = (more: Partial<OverloadRound>): OverloadRound => ({
  protocol: 'raft',
  request: 'txn',
  factor: 3,
  leaderKilled: false,
  bearable: 100,
  recovered: 57,
  twin: 60,
  offered: 300,
  committed: 90,
  refused: 210,
  failed: 0,
  memoryRatio: 1.02,
  leaderLost: false,
  ...more,
});

it('shows the medians of each load, and flags a lost leader', () => {
  const rounds = [
    round({}),
    round({ committed: 40 }),
    round({ committed: 80 }),
    round({ factor: 10, committed: 50, recovered: 50, memoryRatio: 1.2, leaderLost: true }),
  ];
  const result = {
    format: overloadFormat,
    version: '1.2.3',
    commandLine: [],
    startedAt: '',
    interrupted: false,
    rounds,
  } as const;
  const report = overloadReport(result);
  const [table] = report.sections[0]?.blocks ?? [];
  const rows = table?.kind === 'table' ? table.rows.map(({ cells }) => cells) : [];
  expect(rows).toEqual([
    ['raft', 'txn', '3 x', '100', '3.0 x', '80 %', '210', '0.0', '95 %', '102 %', 'stayed'],
    ['raft', 'txn', '10 x', '100', '3.0 x', '50 %', '210', '0.0', '83 %', '120 %', { text: 'lost in 1 of 1', flag: 'deviates' }],
  ]);
  expect(terminalReport(report, 140)).toMatch(/raft +txn +3 x/u);
});

it('leaves out the memory of a round that committed too little for a comparison', () => {
  const rounds = [round({ memoryRatio: Number.NaN }), round({}), round({ factor: 10, memoryRatio: Number.NaN })];
  const result = { format: overloadFormat, version: '', commandLine: [], startedAt: '', interrupted: false, rounds } as const;
  expect(terminalReport(overloadReport(result), 140)).toMatch(/3 x .* 102 % +stayed\n.*10 x .* n\/a +stayed/u);
});

it('numbers the rounds of each load for --csv', () => {
  const rounds = [round({}), round({ factor: 5 }), round({})];
  const rows = overloadRows({ format: overloadFormat, version: '', commandLine: [], startedAt: '', interrupted: false, rounds });
  expect(rows).toMatchObject([{ round: 1, capacity: 100 }, { round: 1, factor: 5 }, { round: 2 }]);
});
