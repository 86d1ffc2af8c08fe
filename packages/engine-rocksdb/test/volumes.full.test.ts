import { mkdirSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { rocksdb } from '../src/index.ts';
import { membersOf, metric, open, round, textsOf, write } from './nodes.ts';
import type { Node } from './nodes.ts';
import { filesIn, flip, scratch } from './scratch.ts';

const slow = { timeout: 120_000 };
const names = ['n1', 'n2', 'n3'];

/** Three nodes whose databases are on volumes of their own. n1 has stored all records, and has stopped. */
async function setUp() {
  const [root, members] = [scratch(), await membersOf(...names)];
  const nodes = new Map<string, Node>();
  const [logged, failed]: [string[], string[]] = [[], []];
  const start = async (name: string, options: object = {}) => {
    const node = await open(join(root, name), members, {
      name,
      engine: rocksdb({ directory: join(root, `${name}-engine`) }),
      selfRepair: { wiped: true },
      onEvent: ({ text = '' }) => logged.push(text),
      onFailure: ({ code = '' }) => failed.push(code),
      ...options,
    });
    nodes.set(name, node);
    return node;
  };
  onTestFinished(async () => void (await Promise.allSettled([...nodes.values()].map((node) => node.close()))));
  const [first] = (await Promise.all(names.map((name) => start(name)))) as [Node];
  await write(first, round(0));
  const hasAll = (node: Node) => expect.poll(() => metric(node, 'records'), slow).toBe(round(0).size);
  for (const node of nodes.values()) await hasAll(node);
  await first.close();
  const expectRepaired = async () => {
    const node = await start('n1');
    await hasAll(node);
    expect([await textsOf(node), metric(node, 'self_repairs_total')]).toEqual([round(0), 1]);
  };
  return { root, engine: join(root, 'n1-engine'), nodes, start, expectRepaired, logged, failed };
}

test('a node whose volume is not mounted is replaced only with the opt-in', slow, async () => {
  const { root, engine, start, expectRepaired } = await setUp();
  renameSync(engine, join(root, 'away'));
  for (let i = 0; i < 2; i++) await expect(start('n1', { selfRepair: true })).rejects.toThrow(/^E_DATA_OLD: .*mounted/u);
  renameSync(join(root, 'away'), engine);
  await (await start('n1', { selfRepair: true })).close();
  rmSync(engine, { recursive: true });
  await expectRepaired();
});

test('a wiped node sets aside its database in another directory', slow, async () => {
  const { root, engine, expectRepaired } = await setUp();
  const files = readdirSync(join(engine, readdirSync(engine).join()));
  rmSync(join(root, 'n1'), { recursive: true });
  await expectRepaired();
  expect(readdirSync(join(engine, 'damaged'))).toEqual(files);
});

test('the scrub finds a corrupt file, and the node has itself replaced once the others can do without it', slow, async () => {
  const { engine, nodes, start, expectRepaired, logged, failed } = await setUp();
  await nodes.get('n3')?.close();
  for (const blob of filesIn(engine, /\.blob$/u)) flip(blob, (bits) => bits / 2);
  const damaged = await start('n1', { scrubIntervalMs: 50 });
  await expect.poll(() => metric(damaged, 'database_damaged'), slow).toBe(1);
  await write(damaged, [['k1', round(0).get('k1') ?? '']]);
  expect([failed, metric(damaged, 'damage_found_total')]).toEqual([[], 1]);
  expect(logged).toContainEqual(expect.stringContaining('once the others have a quorum without it'));
  await start('n3');
  await expect.poll(() => failed, slow).toEqual(['E_DATA_DAMAGED']);
  await Promise.allSettled([damaged.close()]);
  await expectRepaired();
});

test('the database of an unfinished repair does not displace the last whole one', () => {
  const directory = scratch();
  const kept = (['whole', 'partial', 'another', 'later'] as const).map((name) => {
    mkdirSync(join(directory, 'node-1', name), { recursive: true });
    rocksdb().setAside(directory, name === 'partial' || name === 'another');
    return readdirSync(directory)
      .flatMap((folder) => readdirSync(join(directory, folder)))
      .toSorted();
  });
  expect(kept).toEqual([['whole'], ['partial', 'whole'], ['another', 'whole'], ['later']]);
});
