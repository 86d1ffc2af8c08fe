import { expect, test } from 'vitest';
import { sizeOf, splitArguments } from '../testing/run-tests.mjs';
import { countReport, describeCounts, describeReport, totalLine } from '../testing/test-reports.mjs';

const file = (status: string, ...tests: string[]) => ({
  name: 'packages/a/test/a.test.ts',
  status,
  startTime: 1000,
  endTime: 2000,
  assertionResults: tests.map((test) => ({ status: test })),
});

test('passes filters to turbo and everything else to vitest', () => {
  expect(splitArguments(['--filter', '@quorate/raft', '-t', 'election', '--force', '--phase=long', 'log.test.ts'])).toEqual({
    filters: ['--filter=@quorate/raft'],
    vitest: ['-t', 'election', '--project=library', 'log.test.ts'],
  });
  expect(() => splitArguments(['--phase=short'])).toThrow('no phase "short"');
});

test('shortens only a run that names no tier, test or file', () => {
  for (const args of [[], ['--filter', '@quorate/raft'], ['--affected']]) expect(sizeOf(args)).toBe('quick');
  for (const args of [['--thorough'], ['--rest'], ['--mode=full'], ['-t', 'election'], ['log.test.ts']])
    expect(sizeOf(args)).toBe('thorough');
  expect(splitArguments(['--', '--thorough']).vitest).toEqual([]);
});

test('counts the tests of a report', () => {
  const testResults = [file('failed', 'passed', 'failed'), file('passed', 'passed', 'skipped')];
  expect(countReport({ testResults, success: false })).toEqual({ passed: 2, failed: 1, skipped: 1, seconds: 2 });
});

test('counts a file that failed before its first test', () => {
  const testResults = [file('failed'), file('failed'), file('passed', 'passed')];
  expect(countReport({ testResults, success: false })).toMatchObject({ passed: 1, failed: 2 });
});

test('counts an unhandled error between passing tests, and a run without a report', () => {
  expect(countReport({ testResults: [file('passed', 'passed')], success: false })).toMatchObject({ passed: 1, failed: 1 });
  expect(countReport({ testResults: [], success: false })).toMatchObject({ passed: 0, failed: 1 });
});

test('lists each package', () => {
  const testResults = Array.from({ length: 12 }, (_, i) =>
    Object.assign(file('passed', 'passed'), { name: `packages/${i % 2 ? 'a' : 'b'}/test/${i}.ts`, endTime: 1000 * (i + 1) }),
  );
  const lines = describeReport({ testResults }).replaceAll(/ +/gu, ' ').split('\n');
  expect(lines).toEqual(['✓ packages/a 6 passed (36.0 s)', '✓ packages/b 6 passed (30.0 s)']);
});

test('writes the last line in the form that programs read', () => {
  expect(totalLine(12, 3)).toBe('12 passed, 3 failed');
  expect(describeCounts('packages/a', { passed: 1, failed: 1, skipped: 1, seconds: 2 })).toContain(
    '1 passed, 1 failed, 1 skipped (2.0 s)',
  );
});
