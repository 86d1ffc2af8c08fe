import { createHash } from 'node:crypto';
import { raft } from '@quorate/raft';
import { openNode, type Machines } from '@quorate/server';
import { freePorts } from '../../../apps/bench/src/systems/processes/free-ports.ts';
import { rocksdb } from '../src/index.ts';

/** A text that a command replaces or deletes, and a counter. */
export const records = {
  text: { apply: (_: string | undefined, text: string | null) => (text === null ? { delete: true as const } : { record: text }) },
  counter: { apply: (count: number | undefined, amount: number) => ({ record: (count ?? 0) + amount }) },
};

export const timing = { heartbeatMs: 50, electionTimeoutMs: 400 };

/** Returns the option `members` for nodes on free ports. */
export async function membersOf(...names: string[]): Promise<Record<string, string>> {
  const ports = await freePorts(names.length);
  return Object.fromEntries(names.map((name, i) => [name, `tcp://127.0.0.1:${ports[i]}`]));
}

/** Opens the node n1 on RocksDB, unless `options` say otherwise. */
export function open(
  directory: string,
  members: Record<string, string>,
  options: object = {},
): ReturnType<typeof openNode<Machines, never, typeof records>> {
  return openNode({ name: 'n1', members, directory, records, core: raft(timing), engine: rocksdb(), onEvent() {}, ...options });
}

export type Node = Awaited<ReturnType<typeof open>>;

/** Returns a text that depends on `seed`, and hardly compresses. */
export function textOf(seed: string, length: number): string {
  return createHash('shake128', { outputLength: length }).update(seed).digest('base64').slice(0, length);
}

/** Reads the whole space `texts`. */
export async function textsOf(node: Pick<Node, 'openSpace'>, options: object = {}): Promise<Map<string, string>> {
  const texts = new Map<string, string>();
  const space = await node.openSpace('texts', { records: 'text' });
  for await (const { key, record } of space.scan(options)) texts.set(key, record);
  return texts;
}

/** Returns the value of the metric `quorate_node_NAME`. */
export function metric(node: Node, name: string): number {
  return Number(new RegExp(`^quorate_node_${name} (.+)$`, 'mu').exec(node.metrics())?.[1]);
}

/** Writes texts to the space `texts`, which it creates. */
export async function write(node: Node, texts: Iterable<readonly [string, string | null]>): Promise<void> {
  const space = await node.createSpace('texts', { records: 'text' });
  await Promise.all([...texts].map(([key, text]) => space.execute(key, text, { timeoutMs: 60_000 })));
}

/** Returns the texts of one round of writes. Every tenth is large enough for a blob file. */
export function round(number: number, count = 40): Map<string, string> {
  const indexes = Array.from({ length: count }, (_, i) => i + (number * count) / 2);
  return new Map(indexes.map((i) => [`k${i}`, textOf(`${number}/${i}`, i % 10 === 0 ? 2500 : 300)]));
}

/** Writes a round several times over, until the engine has committed it. The node needs a small `snapshotCount`. */
export async function writeThrough(node: Node, texts: Map<string, string>): Promise<void> {
  await write(node, texts);
  const before = metric(node, 'engine_commits_total');
  while (metric(node, 'engine_commits_total') < before + 2) await write(node, [...texts].slice(0, 10));
}
