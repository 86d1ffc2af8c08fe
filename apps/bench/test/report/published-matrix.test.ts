import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { protocolsByName } from '../../src/report/systems.ts';

function rowOf(path: string, name: string): string[] {
  const lines = readFileSync(new URL(`../../../../${path}`, import.meta.url), 'utf8').split('\n');
  const cells = lines.find((line) => line.startsWith(`| ${name}`))?.split('|') ?? [];
  return cells.slice(2, -1).map((cell) => cell.replace(/[(/].*/u, '').trim());
}

const rowsOf = (parts: string) => protocolsByName.map((name) => rowOf('docs/reference/performance.md', `${name}, ${parts}`));

test.each(['tcp', 'zeromq', 'memory'])('the manual has four figures for each combination with the transport %s', (transport) => {
  expect([...rowsOf(`${transport}, file`), ...rowsOf(`${transport}, memory`)].flat()).toHaveLength(24);
});

test.each(['TCP', 'ZeroMQ'])('the README repeats the throughput of %s', (transport) => {
  expect(rowOf('README.md', transport)).toEqual(rowsOf(`${transport.toLowerCase()}, file`).map(([rate]) => rate));
});
