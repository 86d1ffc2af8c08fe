// Steps that several situations share.
import { appendFileSync } from 'node:fs';
import type { RedisServer } from '@quorate/processes';
import { expect } from 'vitest';
import { until } from '../watched-group.ts';
import type { Trial } from './trial.ts';

/** Adds lines that take effect at the server's next start. */
export function configure(server: RedisServer, ...lines: string[]): void {
  appendFileSync(server.configFile, `\n${lines.join('\n')}\n`);
}

/** Restarts `a`, with Redis' default delay before a full copy. `write` is made before the monitor notices. */
export function restartPrimary(t: Trial, files: 'kept' | 'lost', write?: string): Promise<void> {
  configure(t.a, 'repl-diskless-sync-delay 5');
  return t.unseen(async () => {
    await t.restart(t.a, files);
    if (write !== undefined) await t.write(write, t.a);
  });
}

/** Restarts `a` from a dump that takes 8 s to load. */
export async function restartSlowly(t: Trial): Promise<void> {
  await t.a.call('EVAL', "for i = 1, 400 do redis.call('SET', 'filler' .. i, string.rep('x', 1000)) end", '0');
  await t.a.end('SIGTERM');
  configure(t.a, 'key-load-delay 20000', 'loading-process-events-interval-bytes 1024');
  await t.restart(t.a);
}

/** Kills `a`, and writes to `b` once that has replaced it. */
export async function failOver(t: Trial): Promise<void> {
  await t.kill(t.a);
  await t.named(t.b);
  await t.write('second', t.b);
}

/** Asks for a failover, and writes to `b` afterwards. */
export async function requestFailover(t: Trial): Promise<void> {
  await until(() => t.sentinel('FAILOVER', 'g'));
  await t.named(t.b);
  await t.write('second', t.b);
}

/** Kills `a` after a write that these replicas have missed. */
export async function dieAheadOf(t: Trial, ...lagging: RedisServer[]): Promise<void> {
  for (const server of lagging) {
    await server.call('CONFIG', 'SET', 'masterauth', 'wrong');
    await server.call('CLIENT', 'KILL', 'TYPE', 'master');
  }
  await t.write('second', t.a);
  await t.copied('second', ...[t.b, t.c].filter((server) => !lagging.includes(server)));
  await t.kill(t.a);
  for (const server of lagging) await server.call('CONFIG', 'SET', 'masterauth', '');
}

/** Restores the monitor from a backup that predates a failover. `meanwhile` runs while there is no monitor. */
export async function restoreAfterFailover(t: Trial, meanwhile?: () => Promise<unknown>): Promise<void> {
  await t.monitor.backUp();
  await failOver(t);
  await t.copied('second', t.c);
  await t.monitor.kill();
  await meanwhile?.();
  await t.monitor.restore();
  await t.monitor.restart();
}

/** Kills all servers, once the replicas have written their first append-only file. */
export async function stopAll(t: Trial): Promise<void> {
  for (const server of [t.b, t.c])
    await until(async () => expect(await server.info()).toMatchObject({ aof_rewrite_in_progress: '0' }));
  await t.kill(t.a, t.b, t.c);
}
