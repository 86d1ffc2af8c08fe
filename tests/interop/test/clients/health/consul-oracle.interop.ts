import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { noteFigure, protocols, quick } from '../matrix.ts';
import { Comparison } from './random/comparison.ts';
import { dnsExamples } from './random/dns-operations.ts';
import { examples } from './random/examples.ts';
import { http } from './random/http.ts';
import { intendedDifferences } from './random/intended-differences.ts';
import { sequenceOf } from './random/sequence.ts';
import { useServers } from './random/servers.ts';
import { timedChecks } from './random/timed-checks.ts';

const seeds = (process.env['ORACLE_SEEDS'] ?? (quick ? '1-8' : '1-50')).split(',').flatMap((range) => {
  const [first = 0, last = first] = range.split('-').map(Number);
  return first <= last ? Array.from({ length: last - first + 1 }, (_, at) => String(first + at)) : [range];
});
const texts = intendedDifferences.map(({ text }) => text);

describe.each(protocols)('%s', (protocol) => {
  const servers = useServers(protocol);
  const comparison = new Comparison(servers);

  test.each(seeds)('answers the operations of seed %s as Consul does', async (seed) => {
    expect(await comparison.run(sequenceOf(`${protocol}-${seed}`))).toBe('');
  });

  test('has compared successes and failures of each kind', ({ task }) => {
    const writes = ['kv', 'txn', 'session/create', 'agent/service/register', 'agent/check/register', 'agent/service/maintenance'];
    const outcomes = [...writes.map((path) => `PUT ${path} 200`), 'PUT txn 409', 'GET kv 200', 'GET kv 404', 'watch 200'];
    for (const outcome of outcomes) expect(comparison.agreements.get(outcome), outcome).toBeGreaterThanOrEqual(seeds.length);
    const count = [...comparison.agreements.values()].reduce((sum, one) => sum + one);
    noteFigure({ task }, `${seeds.length} seeds, ${count} answers compared in full`);
  });

  test('gives probes and expired checks the status that Consul does', async () => {
    expect(await comparison.run(await timedChecks())).toBe('');
  });

  test('notices a key or an instance that differs', async () => {
    const other = new Comparison(servers);
    await other.run([]);
    for (const [at, server] of [servers().ours, servers().theirs].entries()) {
      await http(`PUT kv/planted?flags=1844674407370955161${at}`).run(server);
      await http('PUT agent/service/register', { Name: 'planted', Tags: [`t${at}`] }).run(server);
    }
    const found = [
      ...(await other.compare(http('GET kv/planted'))),
      ...(await other.compare(http('GET catalog/service/planted'))),
    ];
    expect(found.map(({ path }) => path)).toEqual(['body.0.Flags', 'body.0.ServiceTags.0']);
  });

  test('answers unusual requests as Consul does', async () => {
    for (const example of [...examples, ...dnsExamples]) expect.soft(await comparison.run(example)).toBe('');
  });

  test('has met each intended difference, and the manual lists exactly those', () => {
    expect(texts.filter((text) => !comparison.occurred.has(text))).toEqual([]);
    const page = readFileSync(new URL('../../../../../docs/reference/health.md', import.meta.url), 'utf8');
    const section = page.split('\n## ').find((one) => one.startsWith('Differences from Consul')) ?? '';
    expect(section.replaceAll('\n  ', ' ').match(/(?<=^- ).*/gm)).toEqual(texts);
  });
});
