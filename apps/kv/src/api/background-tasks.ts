import { AlarmAction, AlarmRequest, AlarmType, CompactionRequest } from '@quorate/codec-protobuf/etcd';
import type { SpaceGuard } from '../space/space-guard.ts';
import { asUser, memberPrincipal } from '../store/auth/auth-table.ts';
import { Method, withMethod } from '../store/method.ts';
import { encoded } from '../store/operations/operation.ts';
import type { MemberContext } from './context.ts';
import { AutoCompaction } from './kv/auto-compaction.ts';
import type { OpenStreams } from './open-streams.ts';
import type { StartupBarrier } from './startup-barrier.ts';
import type { VersionGate } from './version-gate.ts';
import type { WatchScheduler } from './watch/watch-scheduler.ts';

/** The parts that the periodic tick drives. */
interface TasksContext extends Pick<MemberContext, 'options' | 'settings' | 'store'> {
  readonly space: SpaceGuard;
  readonly startupBarrier: StartupBarrier;
  readonly streams: Pick<OpenStreams, 'tick'>;
  readonly versionGate: Pick<VersionGate, 'isOpen'>;
  readonly watches: Pick<WatchScheduler, 'tick'>;
}

const tickMs = 100;

/**
 * The server's periodic maintenance: it checks streams and watchers, compacts automatically, and raises NOSPACE if the store is
 * full.
 */
export class BackgroundTasks {
  private readonly service: TasksContext;
  private readonly autoCompaction: AutoCompaction;
  private timer: { cancel(): void } | undefined;
  private isCompacting = false;
  /** The callbacks that wait for the NOSPACE command in flight. */
  private readonly awaitingAlarm: (() => void)[] = [];

  constructor(service: TasksContext) {
    this.service = service;
    this.autoCompaction = new AutoCompaction(service.settings.retention);
  }

  start(): void {
    const { host } = this.service.options;
    this.timer = host.at(host.monotonicMs() + tickMs, () => {
      this.start();
      this.tick(host.monotonicMs());
    });
  }

  stop(): void {
    this.timer?.cancel();
  }

  /** Raises the NOSPACE alarm. Calls `done` even if that fails, because the next rejected request tries again. */
  raiseNoSpace(done: () => void = () => undefined): void {
    const { store, versionGate, options } = this.service;
    if (store.hasAlarm(AlarmType.NOSPACE) || !versionGate.isOpen) return done();
    if (this.awaitingAlarm.push(done) > 1) return undefined;
    return this.submit(
      Method.alarm,
      AlarmRequest.encode({ action: AlarmAction.ACTIVATE, memberID: BigInt(options.self), alarm: AlarmType.NOSPACE }),
      () => {
        for (const callback of this.awaitingAlarm.splice(0)) callback();
      },
    );
  }

  private tick(now: number): void {
    const { store, streams, watches, options } = this.service;
    this.service.startupBarrier.tick();
    const { leader, clusterMs } = options.replica.status();
    const revision = this.autoCompaction.due(now, store, clusterMs);
    this.service.space.tick(now, () => options.replica.status().queues.inFlight);
    streams.tick(now, leader !== undefined);
    watches.tick(now);
    // Wait until the member has caught up: while it replays old entries, the store may briefly have a size that it no longer has.
    if (this.service.space.hasOutgrownMemory() && this.service.startupBarrier.isDone) this.raiseNoSpace();
    if (revision === undefined || leader !== options.self || this.isCompacting || store.hasAlarm(AlarmType.CORRUPT)) return;
    // A failed compaction needs no retry here, because it is still due at the next tick.
    this.isCompacting = true;
    this.submit(Method.compact, encoded(CompactionRequest, { revision }), () => (this.isCompacting = false));
  }

  private submit(method: Method, message: Uint8Array, done: () => void): void {
    const {
      store,
      options: { replica, host, requestTimeoutMs },
    } = this.service;
    const command = asUser(store.auth.enabled ? memberPrincipal : undefined, withMethod(method, message));
    replica.submit(command, host.monotonicMs() + requestTimeoutMs, done, true);
  }
}
