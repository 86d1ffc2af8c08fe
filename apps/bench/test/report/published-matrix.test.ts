import { expect, test } from 'vitest';
import { protocolsByName } from '../../src/report/systems.ts';
import { isRounded, publishedRow } from '../fixtures/published-figures.ts';

const rowOf = (page: string, name: string) => publishedRow(page, `| ${name}`);
const rowsOf = (parts: string) => protocolsByName.map((name) => rowOf('docs/reference/performance.md', `${name}, ${parts}`));

test.each(['tcp', 'zeromq', 'memory'])('the manual has four figures for each combination with the transport %s', (transport) => {
  expect([...rowsOf(`${transport}, file`), ...rowsOf(`${transport}, memory`)].flat()).toHaveLength(24);
});

test.each(['TCP', 'ZeroMQ'])('the README repeats the throughput of %s', (transport) => {
  expect(rowOf('README.md', transport)).toEqual(rowsOf(`${transport.toLowerCase()}, file`).map(([rate]) => rate));
});

test.each(['process is killed', 'machine falls silent'])("the README repeats the pauses when the leader's %s", (what) => {
  expect(publishedRow('README.md', what)).toEqual(publishedRow('docs/reference/performance.md', what));
});

test('a published figure stands for the values that can be rounded to it', () => {
  expect([0.019, 0.024, 0.039, 0.041].map((value) => isRounded('0.03 s', value))).toEqual([false, true, true, false]);
  expect(isRounded('', 0)).toBe(false);
});
