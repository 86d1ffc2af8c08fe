import { at } from '@quorate/interface';
import { expect, test } from 'vitest';
import { parseCommandLine } from '../../src/cli/command-line.ts';
import { compareChoices } from '../../src/cli/compare-command.ts';
import { runSettings } from '../../src/cli/run-settings.ts';
import { buildGroup } from '../../src/measure/build-group.ts';
import { matrixDocument } from '../../src/report/matrix/matrix-document.ts';
import { markdownReport } from '../../src/report/markdown.ts';
import { answersOnly, reportDocument } from '../../src/report/report-document.ts';
import type { SystemUnderTest } from '../../src/report/result/cell.ts';
import { planSweep } from '../../src/studies/compare/compare-plan.ts';
import { balancedBatches } from '../../src/studies/compare/run-matrix.ts';
import { readPoints } from '../../src/studies/distance/read-points.ts';
import { sampleResult } from '../fixtures/sample-result.ts';

const sample = sampleResult();
const model = at(sample.cells, 0);
const usualSpeed = ({ transport, storage }: SystemUnderTest): number =>
  ({ zeromq: 500, memory: 3000 }[transport] ?? 1000) * (storage === 'memory' ? 2 : 1);

/** Returns the summary of `compare` with these flags, for two starts of eight slices at made-up speeds. */
function summaryOf(flags: string, speed: (system: SystemUnderTest, round: number) => number = usualSpeed): string {
  const line = parseCommandLine(['compare', ...flags.split(' ')], '');
  if (line.kind !== 'compare') return JSON.stringify(line);
  const contests = planSweep(compareChoices(line.values, ''), readPoints(line.values, line.given)).contests.map((contest) => {
    const cells = contest.systems.map(({ key, system }) => {
      const repeats = Array.from({ length: 16 }, (_, round) => ({
        ...at(model.repeats, 0),
        round,
        start: round >> 3,
        operationsPerSecond: speed(system, round),
      }));
      const operationsPerSecond = { ...model.operationsPerSecond, median: speed(system, 0) };
      return {
        ...model,
        id: key + contest.id,
        system,
        repeats,
        operationsPerSecond,
        workload: { ...model.workload, name: contest.workload },
      };
    });
    return { cells, group: buildGroup(contest, cells) };
  });
  const [cells, groups] = [contests.flatMap((one) => one.cells), contests.map(({ group }) => group)];
  const measured = { ...sample, cells, groups, failovers: [], notMeasured: [], settings: runSettings(line.values) };
  return markdownReport(answersOnly(reportDocument({ measured }))).replaceAll('\u00A0', ' ');
}

test.each([
  ['--transports=tcp,zeromq', /Raft · zeromq completes 50 % fewer puts[^]*Raft · zeromq \| 500\/s/u],
  ['--extra-transports=zeromq', /Raft · zeromq \| 500\/s[^]*median latency[^*]*\*\*[^*]*Raft · zeromq \| [\d.]+ ms/u],
  ['--storages=file,memory', /\(file storage\).* 1000\/s[^]*\(memory storage, not durable\).* 2000\/s/u],
  ['--transports=tcp,memory', /completed 1000 puts \(tcp\) and 3000 puts \(memory, one process\)/u],
  ['--members=3,5', /Puts \(3 members\)[^]*Puts \(5 members\)/u],
])('the summary names what %s varies', (flag, text) => {
  expect(summaryOf(`--protocols=raft --workloads=put ${flag}`)).toMatch(text);
});

test('noise is not reported as a bound on the difference', () => {
  const text = summaryOf('--workloads=put', ({ protocol }, round) => (protocol === 'zab' ? at([500, 2000], round % 2) : 1000));
  expect(text).toMatch(/have not resolved which is faster[^]*too short or too noisy/u);
  expect(text).not.toContain('at most');
});

test('the matrix has all combinations, and marks those that are no real clusters', () => {
  const text = summaryOf('--matrix');
  const rows = [...text.matchAll(/^\| \S+ · \S+ · \w+(\S*) \|/gmu)].map(([, marks]) => marks);
  expect(rows.join()).toBe(',,,,,,‡,‡,‡,‡,‡,‡,†,†,†,†‡,†‡,†‡');
  expect(text).toContain('| ZAB · zeromq · file | 500 (500–500) |');
  expect(text).toContain('file: 100 % higher throughput. It is not durable.');
  expect(text).toMatch(
    /depend on the transport and the storage[^]*tcp: 50 % lower throughput[^]*memory† ÷ tcp[^]*memory‡ ÷ file/u,
  );
  expect(text).not.toContain('are missing');
});

test('the cost of a choice does not depend on the speed of the machine during each batch', () => {
  const batchOf = (system: SystemUnderTest, start: number) =>
    balancedBatches([{ system }], start).findIndex(({ length }) => length > 0);
  const text = summaryOf('--matrix', (system, round) => usualSpeed(system) / (1 + batchOf(system, round >> 3)));
  expect(text).toContain('| zeromq ÷ tcp | 0.50 (0.47–0.53) |');
  expect(text).toContain('| ZAB ÷ Raft | 1.00 (0.94–1.07) |');
  expect(text).toContain('ZAB instead of the default, Raft: this run has not established a difference.');
});

test.each(['--protocols=raft', '--members=3,5', '--slices=1', '--simulated'])('the matrix refuses %s', (flag) => {
  expect(summaryOf(`--matrix ${flag}`)).toMatch(/E_FLAG_.*--matrix/u);
});

test('the matrix counts the combinations that were still cold, and keeps the caveats of the machine', () => {
  const cold = { ...model, repeats: [{ ...at(model.repeats, 0), steady: false }] };
  const warnings = [{ ...at(sample.warnings, 0), cell: undefined, text: 'a busy machine' }];
  const text = markdownReport(matrixDocument({ ...sample, cells: [cold, cold, cold, cold], warnings }));
  expect(text).toMatch(/out of time for 4\scombinations[^]*a busy machine/u);
});
