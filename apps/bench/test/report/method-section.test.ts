import { expect, test } from 'vitest';
import { methodSection } from '../../src/report/scorecard/method-section.ts';

test.each([
  ['official', false],
  ['check-perf', false],
  ['official,grpc', true],
])('the method of the parts %s describes slices and a warm-up: %s', (parts, isDescribed) => {
  const text = JSON.stringify(methodSection({ parts: parts.split(','), rounds: 3, sliceMs: 100, stages: [] } as never));
  expect([text.includes('warms up with'), text.includes('The products take turns')]).toEqual([isDescribed, !isDescribed]);
});
