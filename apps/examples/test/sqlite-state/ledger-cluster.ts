import { join } from 'node:path';
import { decodeText, encodeText } from '@quorate/interface';
import { freePorts } from '@quorate/processes';
import { connect } from '@quorate/server';
import Sqlite from 'better-sqlite3';
import { expect, onTestFinished, vi } from 'vitest';
import { scratch } from '../sqlite-storage/example.ts';
import { startMember, type MemberProcess } from '../start-member.ts';

interface Entry {
  readonly n: number;
  readonly id: number;
  readonly count: number;
}

const until = (condition: () => unknown): Promise<unknown> => vi.waitUntil(condition, { timeout: 60_000, interval: 10 });

/**
 * Adds numbers through a client that retries. No command may fail, and each reply is kept. `during` keeps `width` commands in flight
 * while it runs a task, and for two checkpoints before and after.
 */
function writers(clientUrls: readonly string[], entries: Entry[]) {
  const client = connect(clientUrls, { bytes: true });
  onTestFinished(() => client.close());
  let next = entries.length;
  const more = (count: number, goal = entries.length + count): Promise<unknown> => until(() => entries.length >= goal);
  return async function during(task: () => Promise<unknown>, width = 4): Promise<void> {
    const run = { isOver: false };
    const write = async (): Promise<void> => {
      while (!run.isOver) {
        const reply = await client.execute(encodeText(JSON.stringify({ type: 'add', input: next++ })), { timeoutMs: 60_000 });
        entries.push({ ...(JSON.parse(decodeText(reply) ?? '') as { result: Entry }).result, count: 50 });
      }
    };
    const steps = more(40)
      .then(task)
      .then(() => more(40));
    await Promise.all([steps.finally(() => (run.isOver = true)), ...Array.from({ length: width }, write)]);
  };
}

/** Starts a member on an imported database, and lets the others join during writes. Each is a process of member.mjs. */
export async function ledgerCluster(protocol: string, size: number) {
  const folder = scratch();
  const urls = (await freePorts(2 * size)).map((port) => `tcp://127.0.0.1:${port}`);
  const running: MemberProcess[] = [];
  const start = async (i: number, more: object = {}): Promise<void> => {
    const name = `n${i + 1}`;
    const own = { protocol, name, members: { [name]: urls[i] }, clientUrl: urls[size + i], folder: join(folder, name) };
    running[i] = await startMember(new URL('member.mjs', import.meta.url), {
      ...own,
      join: i > 0 ? urls[0] : undefined,
      ...more,
    });
  };
  const call = async (i: number, name: string, argument?: unknown): Promise<unknown> => running[i]?.call(name, argument);
  const kill = async (i: number): Promise<void> => running[i]?.kill();
  const leader = async (): Promise<number> => Number(String(await until(() => call(0, 'leader'))).slice(1)) - 1;
  const entries: Entry[] = [{ n: 0, id: 1, count: 1 }];
  const expectAllRows = async (i: number): Promise<void> =>
    expect(await call(i, 'read')).toEqual(entries.toSorted((a, b) => a.n - b.n));

  const database = join(folder, 'existing.db');
  new Sqlite(database).exec('CREATE TABLE entries (n INTEGER); INSERT INTO entries VALUES (0)').close();
  await start(0, { database });
  const during = writers(urls.slice(size), entries);
  const joiners = Array.from({ length: size - 1 }, (_, i) => i + 1);
  await during(async () => {
    await Promise.all(joiners.map((i) => start(i)));
    await until(async () => (await call(0, 'voters')) === size);
  }, 1);
  for (const i of joiners) expect(await call(i, 'snapshots')).toContain('received');
  return { folder, start, call, kill, leader, during, expectAllRows };
}
