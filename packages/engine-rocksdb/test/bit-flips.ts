import { cpSync, linkSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { NodeEvent } from '@quorate/groups';
import { expect } from 'vitest';
import { membersOf, open, round, textsOf, writeThrough } from './nodes.ts';
import { filesIn, flip, scratch } from './scratch.ts';

/** Returns the records of a stopped node whose database has sorted files, blobs, and checkpoints that are only in its log. */
async function prepare(directory: string, members: Record<string, string>): Promise<Map<string, string>> {
  const [engine, kept] = [join(directory, 'engine'), scratch()];
  for (const number of [0, 1]) {
    await using node = await open(directory, members, { snapshotCount: 10 });
    await writeThrough(node, round(number));
    // Closing flushes the log. A second name keeps it, with the checkpoint of the shutdown.
    if (number === 1) keep(engine, kept);
  }
  rmSync(engine, { recursive: true });
  cpSync(kept, engine, { recursive: true });
  return new Map([...round(0), ...round(1)]);
}

function keep(engine: string, kept: string): void {
  cpSync(engine, kept, { recursive: true });
  for (const log of filesIn(engine, /\.log$/u)) {
    rmSync(log.replace(engine, kept));
    linkSync(log, log.replace(engine, kept));
  }
}

/** Reads everything, and returns `right`, or the code with which the node or a replica has refused. A wrong answer fails the test. */
async function outcomeOf(directory: string, members: Record<string, string>, expected: Map<string, string>): Promise<string> {
  const stopped = new AbortController();
  const { signal } = stopped;
  const onEvent = (event: NodeEvent): void => {
    if (event.type === 'fatal') stopped.abort(event.failure.code);
    if (event.type === 'log' && event.text.includes('replica has failed')) stopped.abort(event.text.split(':')[0]);
  };
  const node = await open(directory, members, { onEvent, onFailure() {} }).catch((error: { code: string }) => error.code);
  if (typeof node === 'string') return `${node} at the start`;
  try {
    const space = await node.openSpace('texts', { records: 'text' });
    for (const [key, text] of expected) expect((await space.read(key, { signal })).record).toBe(text);
    for (const reverse of [false, true]) expect(await textsOf(node, { signal, reverse })).toEqual(expected);
    return 'right';
  } catch (error) {
    if (!signal.aborted || (error as Error).name === 'AssertionError') throw error;
    return String(signal.reason);
  } finally {
    await Promise.allSettled([node.close()]);
  }
}

/** Flips one bit in each of several copies of a database, in files that match the patterns in turn. Returns the outcomes. */
export async function flipBits(patterns: readonly RegExp[], random: () => number): Promise<string[]> {
  const [original, copy, members] = [scratch(), scratch(), await membersOf('n1')];
  const expected = await prepare(original, members);
  const outcomes: string[] = [];
  for (const pattern of [undefined, ...patterns]) {
    rmSync(copy, { recursive: true });
    cpSync(original, copy, { recursive: true });
    const files = pattern === undefined ? [] : filesIn(join(copy, 'engine'), pattern).filter((path) => statSync(path).size > 0);
    if (pattern !== undefined) flip(files[Math.floor(random() * files.length)] ?? '', (bits) => random() * bits);
    outcomes.push(await outcomeOf(copy, members, expected));
  }
  expect(outcomes.shift()).toBe('right');
  return outcomes;
}
