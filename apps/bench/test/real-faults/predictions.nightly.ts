import { expect, test } from 'vitest';
import { agrees } from '../../src/report/studies/faults-real.ts';
import { faultCases, stepsOf } from '../../src/studies/faults/fault-cases.ts';
import { realActions } from '../../src/studies/faults/real/real-run.ts';
import { runFaultStudy } from '../fixtures/run-faults.ts';

const faults = Object.entries(faultCases).filter(([, fault]) => stepsOf(fault, 5, 1000).every(([, name]) => name in realActions));

test.each(faults.map(([name]) => name))('virtual time predicts %s on TCP and ZeroMQ', { timeout: 600_000 }, async (fault) => {
  const { study, text } = await runFaultStudy(`--faults ${fault} --seeds 5 --real tcp,zeromq`);
  expect(text).toContain('Median in virtual time / real run');
  for (const { members, cells } of study.faults) {
    expect(cells.map(({ real }) => real?.length)).toEqual([2, 2, 2]);
    for (const { system, runs, real = [] } of cells) {
      const predicted = `${system}, ${members} members, predicted pauses ${runs.map(({ pauseMs }) => Math.round(pauseMs)).join(', ')}`;
      expect
        .soft(
          real.filter((one) => !agrees(runs, one, 1000)),
          predicted,
        )
        .toEqual([]);
    }
  }
});
