import type { LockStateMachine } from '@quorate/lock/state-machine';
import { defaultZooKeeperSettings } from '@quorate/lock/zookeeper';
import type {
  Secrets,
  ClientSocket,
  ClientSocketListener,
  ZooKeeperServer,
  ZooKeeperServerOptions,
} from '@quorate/lock/zookeeper';
import type { Scheduler, SimMember, SimProcess } from '@quorate/simulator';
import { loggedCommand } from './logged-command.ts';
import type { Findings } from './znode-replay.ts';

/**
 * The minimum session timeout. With this value the server checks its connections ten times per second, as it does in production.
 */
export const minSessionMs = 1600;
/** A member counts as unhealthy if a command, or the interval between two connection checks, takes longer than this. */
const promptMs = 150;

type Replica = NonNullable<SimMember['replica']>;
type Done = Parameters<Replica['submit']>[2];

/** What the ZooKeeper servers of all members share. */
export interface ServerSetup {
  readonly time: Scheduler;
  readonly findings: Findings;
  readonly secrets: Secrets;
  /** Creates the server: `zooKeeperServer`, or a variant with an injected bug. */
  readonly createServer: (options: ZooKeeperServerOptions) => ZooKeeperServer;
}

/**
 * The production ZooKeeper server of one incarnation. Its timers and its calls to the replica are monitored, so that the checks
 * can excuse delays while the member is unhealthy.
 */
export class MemberServer {
  readonly process: SimProcess;
  private readonly replica: Replica;
  private readonly machine: LockStateMachine;
  private readonly setup: ServerSetup;
  private server: ZooKeeperServer | undefined;
  private unhealthyMs = 0;
  private tickedMs = 0;
  /** The commands and reads that the replica has not answered, the oldest first. */
  private readonly open = new Set<{ readonly sinceMs: number }>();
  /** The highest xid of a submitted write, by attachment. */
  private readonly submitted = new Map<number, number>();

  constructor(incarnation: { process: SimProcess; replica: Replica; machine: LockStateMachine }, setup: ServerSetup) {
    this.process = incarnation.process;
    this.replica = incarnation.replica;
    this.machine = incarnation.machine;
    this.setup = setup;
  }

  get hasWatches(): boolean {
    return (this.server?.load().watches ?? 0) > 0;
  }

  /** Accepts a connection. As in production, the server starts only once the member is running. */
  accept(socket: ClientSocket): ClientSocketListener | undefined {
    if (this.server === undefined && this.replica.status().state === 'running')
      this.server = this.setup.createServer(this.options());
    return this.server?.accept(socket);
  }

  /** True if, since `sinceMs`, the member has not stalled and all of the server's commands have succeeded promptly. */
  isHealthySince(sinceMs: number): boolean {
    const [oldest] = this.open;
    const waitedMs = this.setup.time.nowMs - Math.min(this.tickedMs, oldest?.sinceMs ?? Infinity);
    return this.process.alive && this.unhealthyMs < sinceMs && waitedMs <= promptMs;
  }

  private options(): ZooKeeperServerOptions {
    const { replica, machine } = this;
    const { host } = this.process;
    return {
      machine,
      secrets: this.setup.secrets,
      settings: { ...defaultZooKeeperSettings, minSessionMs, requestTimeoutMs: 2000, leaderlessMs: 1500 },
      warn: (text) => this.warned(text),
      host: { ...host, at: (deadlineMs, run) => host.at(deadlineMs, () => this.tick(run)) },
      replica: {
        submit: (command, deadlineMs, done, ...rank) => {
          this.countCopy(command);
          replica.submit(command, deadlineMs, this.timed(done), ...rank);
        },
        query: (request, level, deadlineMs, done) => replica.query(request, level, deadlineMs, this.timed(done)),
        takesMore: () => replica.takesMore() || this.overloaded(),
        subscribe: (listener, onGap) => replica.subscribe(listener, onGap),
        status: () => replica.status(),
        queues: () => replica.queues(),
        changeMembers: (request, deadlineMs, done) => replica.changeMembers(request, deadlineMs, done),
      },
    };
  }

  // E_ZXID is a violation here: all clients belong to this cluster, so none can have seen a zxid that it has not reached.
  private warned(text: string): void {
    if (text.startsWith('E_ZXID')) this.setup.findings.violate('sequential-reads', text);
  }

  private overloaded(): false {
    this.unhealthyMs = this.setup.time.nowMs;
    this.setup.findings.count('writes held back for load');
    return false;
  }

  private tick(run: () => void): void {
    const { nowMs } = this.setup.time;
    if (nowMs - this.tickedMs > promptMs) this.unhealthyMs = nowMs;
    this.tickedMs = nowMs;
    run();
  }

  private timed(done: Done): Done {
    const { time } = this.setup;
    const asked = { sinceMs: time.nowMs };
    this.open.add(asked);
    return (error, answer) => {
      this.open.delete(asked);
      if (error !== undefined || time.nowMs - asked.sinceMs > promptMs) this.unhealthyMs = time.nowMs;
      done(error, answer);
    };
  }

  private countCopy(command: Uint8Array): void {
    const logged = loggedCommand(command);
    if (logged?.kind !== 'write') return;
    if (logged.xid <= (this.submitted.get(logged.attachment) ?? 0)) this.setup.findings.count('write sent again to a leader');
    else this.submitted.set(logged.attachment, logged.xid);
  }
}
