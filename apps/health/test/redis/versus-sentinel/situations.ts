import { expect } from 'vitest';
import { until } from '../watched-group.ts';
import {
  configure,
  dieAheadOf,
  failOver,
  requestFailover,
  restartPrimary,
  restartSlowly,
  restoreAfterFailover,
  stopAll,
} from './steps.ts';
import type { Setup, Trial } from './trial.ts';

/** What happens to a group. The same steps run under a member and under Sentinel. */
export interface Situation extends Setup {
  readonly title: string;
  readonly onEveryChange?: boolean;
  /** Beyond the comparison, a member must report a conflict only here, and lose only the writes in `loses`. */
  readonly endsInConflict?: boolean;
  readonly loses?: readonly string[];
  run(trial: Trial): Promise<unknown>;
}

const appendOnly = ['appendonly yes', 'appendfsync always'];
const dumps = ['save 3600 1', 'rdbcompression no'];

export const situations: readonly Situation[] = [
  { title: 'the primary dies', run: (t) => failOver(t) },
  {
    title: 'the primary dies, and returns empty',
    async run(t) {
      await failOver(t);
      await t.restart(t.a, 'lost');
    },
  },
  {
    title: 'the primary dies, and returns with its append-only file',
    config: appendOnly,
    async run(t) {
      await failOver(t);
      await t.restart(t.a);
    },
  },
  {
    title: 'two primaries die in turn, and return',
    config: appendOnly,
    async run(t) {
      await failOver(t);
      await t.copied('second', t.c);
      await t.known(t.c);
      await t.kill(t.b);
      await t.named(t.c);
      await t.write('third', t.c);
      await t.restart(t.a);
      await t.restart(t.b);
    },
  },
  {
    title: 'the primary is paused until it is replaced',
    async run(t) {
      t.a.signal('SIGSTOP');
      await t.named(t.b);
      await t.write('second', t.b);
      t.a.signal('SIGCONT');
    },
  },
  {
    title: 'the primary restarts with its append-only file',
    config: appendOnly,
    downAfterMs: 30_000,
    onEveryChange: true,
    run: (t) => restartPrimary(t, 'kept', 'second'),
  },
  {
    title: 'the primary restarts with a rewritten append-only file',
    config: appendOnly,
    downAfterMs: 30_000,
    async run(t) {
      await t.a.call('BGREWRITEAOF');
      await until(async () =>
        expect(await t.a.info()).toMatchObject({ aof_rewrite_in_progress: '0', aof_rewrite_scheduled: '0' }),
      );
      await restartPrimary(t, 'kept', 'second');
    },
  },
  {
    title: 'the primary restarts with a complete dump',
    config: dumps,
    downAfterMs: 30_000,
    async run(t) {
      await t.a.end('SIGTERM');
      await restartPrimary(t, 'kept', 'second');
    },
  },
  {
    title: 'the primary restarts with an old dump',
    config: dumps,
    downAfterMs: 30_000,
    async run(t) {
      await t.a.call('SAVE');
      await t.write('second', t.a);
      await t.copied('second', t.b, t.c);
      await restartPrimary(t, 'kept');
    },
  },
  {
    title: 'the primary restarts with an old dump, and takes a write',
    config: dumps,
    downAfterMs: 30_000,
    endsInConflict: true,
    async run(t) {
      await t.a.call('SAVE');
      await t.write('second', t.a);
      await t.copied('second', t.b, t.c);
      await restartPrimary(t, 'kept', 'third');
    },
  },
  { title: 'the primary restarts without persistence', downAfterMs: 30_000, run: (t) => restartPrimary(t, 'lost') },
  {
    title: 'the primary restarts without persistence, and takes a write',
    downAfterMs: 30_000,
    endsInConflict: true,
    run: (t) => restartPrimary(t, 'lost', 'second'),
  },
  {
    title: 'the primary restarts without its append-only file',
    config: appendOnly,
    downAfterMs: 30_000,
    run: (t) => restartPrimary(t, 'lost'),
  },
  {
    title: 'a replica restarts with its dump, then the primary without',
    config: dumps,
    downAfterMs: 30_000,
    async run(t) {
      await t.b.call('SAVE');
      await t.kill(t.a, t.b, t.c);
      await t.restart(t.b);
      await restartPrimary(t, 'lost');
    },
  },
  {
    title: 'a replica restarts with its append-only file, then the primary without',
    config: appendOnly,
    downAfterMs: 30_000,
    async run(t) {
      await stopAll(t);
      await t.restart(t.b);
      await restartPrimary(t, 'lost');
    },
  },
  {
    title: 'the primary restarts without its data, then a replica with',
    config: appendOnly,
    downAfterMs: 30_000,
    async run(t) {
      await stopAll(t);
      await restartPrimary(t, 'lost');
      await t.restart(t.b);
    },
  },
  {
    title: 'all restart with their data, the primary first',
    config: appendOnly,
    downAfterMs: 30_000,
    async run(t) {
      await stopAll(t);
      await restartPrimary(t, 'kept', 'second');
      await t.restart(t.b);
      await t.restart(t.c);
    },
  },
  {
    title: 'all restart with their data, the primary last',
    config: appendOnly,
    downAfterMs: 30_000,
    async run(t) {
      await stopAll(t);
      await t.restart(t.b);
      await t.restart(t.c);
      await restartPrimary(t, 'kept', 'second');
    },
  },
  {
    title: 'all die, and a replica returns with its data',
    config: appendOnly,
    async run(t) {
      await stopAll(t);
      await t.restart(t.b);
    },
  },
  {
    title: 'all die, and a replica returns empty',
    endsInConflict: true,
    loses: ['first'],
    async run(t) {
      await t.kill(t.a, t.b, t.c);
      await t.restart(t.b, 'lost');
    },
  },
  {
    title: 'the primary dies, and the preferred replica restarts empty',
    async run(t) {
      await t.kill(t.a, t.b);
      await t.restart(t.b, 'lost');
    },
  },
  {
    title: 'a replica restarts as an empty primary',
    async run(t) {
      configure(t.c, 'replicaof no one');
      await t.restart(t.c, 'lost');
    },
  },
  { title: 'the primary dies while one replica lags', config: ['replica-priority 100'], run: (t) => dieAheadOf(t, t.b) },
  { title: 'the primary dies while both replicas lag', loses: ['second'], run: (t) => dieAheadOf(t, t.b, t.c) },
  {
    title: 'the primary loads for longer than down-after-milliseconds',
    config: dumps,
    downAfterMs: 4000,
    async run(t) {
      await restartSlowly(t);
      await t.write('second', t.a);
    },
  },
  {
    title: 'the primary loads for longer than master-reboot-down-after-period',
    config: dumps,
    downAfterMs: 30_000,
    monitorConfig: ['sentinel master-reboot-down-after-period g 1000'],
    run: (t) => restartSlowly(t),
  },
  {
    title: "the primary's disk fails",
    config: dumps,
    onEveryChange: true,
    async run(t) {
      await t.failDisk(t.a);
      await t.named(t.b);
      await t.write('second', t.b);
    },
  },
  {
    title: "the preferred replica's disk fails, and the primary dies",
    config: dumps,
    async run(t) {
      await t.failDisk(t.b);
      await t.kill(t.a);
    },
  },
  {
    title: 'an endless script blocks the primary',
    config: ['busy-reply-threshold 100'],
    onEveryChange: true,
    run: (t) => expect(t.a.call('EVAL', 'while true do end', '0')).rejects.toThrow(/killed/u),
  },
  {
    title: "the replicas' memory is full, and the primary dies",
    async run(t) {
      for (const server of [t.b, t.c]) await server.call('CONFIG', 'SET', 'maxmemory', '1');
      await t.kill(t.a);
    },
  },
  {
    title: 'the primary holds all writes',
    async run(t) {
      await t.a.call('CLIENT', 'PAUSE', '600000', 'WRITE');
      await t.named(t.b);
      await until(() => t.a.call('CLIENT', 'UNPAUSE'));
      await t.write('second', t.b);
    },
  },
  { title: 'a failover is requested', run: (t) => requestFailover(t) },
  {
    title: 'a failover is requested without CONFIG',
    config: ['rename-command CONFIG ""'],
    run: (t) => until(() => t.sentinel('FAILOVER', 'g')),
  },
  { title: 'the primary dies without CLIENT', config: ['rename-command CLIENT ""'], run: (t) => t.kill(t.a) },
  {
    title: 'a replica moves to another address, and the primary dies',
    async run(t) {
      await t.kill(t.b, t.c);
      await t.known(await t.add({ replicaOf: t.a }));
      await t.kill(t.a);
    },
  },
  {
    title: "a replica's address is reused for an unrelated primary",
    endsInConflict: true,
    async run(t) {
      await t.kill(t.c);
      await t.write('unrelated', await t.reuse(t.c));
    },
  },
  {
    title: "a replica's address is reused for another group's primary",
    onEveryChange: true,
    async run(t) {
      await t.kill(t.c);
      await t.write('unrelated', await t.reuse(t.c));
      await t.sentinel('MONITOR', 'other', '127.0.0.1', t.c.port, 1);
    },
  },
  { title: 'the seed is a replica', seedsReplica: true, run: (t) => t.write('second', t.a) },
  {
    title: 'a replica is promoted by hand, and takes a write',
    endsInConflict: true,
    run: (t) => t.unseen(() => t.c.call('REPLICAOF', 'NO', 'ONE').then(() => t.write('second', t.c))),
  },
  { title: 'the monitor is restored after a failover', run: (t) => restoreAfterFailover(t) },
  {
    title: 'the monitor is restored, and the old primary is back',
    config: appendOnly,
    endsInConflict: true,
    run: (t) => restoreAfterFailover(t, () => t.restart(t.a)),
  },
  {
    title: 'the monitor is restored, the old primary is back, and the operator decides',
    config: appendOnly,
    onEveryChange: true,
    async run(t) {
      await restoreAfterFailover(t, () => t.restart(t.a));
      if ((await t.outcome()).end === 'conflict') await t.sentinel('RESOLVE', 'g', '127.0.0.1', t.b.port);
    },
  },
];
