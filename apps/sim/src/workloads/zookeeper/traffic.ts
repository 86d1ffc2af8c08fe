import type { LockStateMachine } from '@quorate/lock/state-machine';
import type { Secrets } from '@quorate/lock/zookeeper';
import { drawKinds } from '@quorate/simulator/internal';
import type { Observer, SimulationContext, SimClientProcess, SimProcess } from '@quorate/simulator';
import type { ZooKeeperMark } from '../../coverage.ts';
import { MemberServer } from './member-server.ts';
import type { ServerSetup } from './member-server.ts';
import { ZooKeeperClient } from './client.ts';
import type { SharedState } from './client.ts';
import { ZnodeReplay } from './znode-replay.ts';
import type { Findings } from './znode-replay.ts';
import { pick } from '../pick.ts';
import { SessionExpiryCheck } from './session-expiry-check.ts';

/**
 * The number of writing clients. One more client only reads, because a writer rarely stays connected until a lagging member
 * restores a snapshot.
 */
const writers = 3;
/** The random streams below this number belong to the lock actors. */
const firstStream = 1000;

/** ZooKeeper clients that connect to any member, even one that lags or is partitioned. */
export class ZooKeeperTraffic {
  readonly processes: readonly SimClientProcess[];
  readonly counts: Partial<Record<ZooKeeperMark, number>> = {};
  /** The fraction of the plan's operations that are znode writes. */
  readonly share: number;
  private readonly scene: SimulationContext;
  private readonly shared: SharedState;
  private readonly clients: readonly ZooKeeperClient[];
  private readonly serverSetup: ServerSetup;
  private readonly servers = new WeakMap<SimProcess, MemberServer>();

  constructor(scene: SimulationContext, createServer: ServerSetup['createServer']) {
    const { world, plan } = scene;
    const { time, chance, ledger } = world;
    const findings: Findings = {
      violate: (invariant, text) => ledger.violate(invariant, text),
      count: (mark) => void (this.counts[mark] = (this.counts[mark] ?? 0) + 1),
    };
    const sessions = new SessionExpiryCheck(plan, () => time.nowMs);
    const replay = new ZnodeReplay(findings, sessions);
    this.scene = scene;
    this.share = plan.nodeShare ?? pick([0.2, 0.4, 0.6], chance.draw(drawKinds.workload, firstStream));
    this.shared = { replay, sessions, findings, highestSeenZxid: 0, ports: 0, serverAt: (draw) => this.serverAt(draw) };
    this.serverSetup = { time, findings, createServer, secrets: secretsOf(chance.stream(drawKinds.workload, firstStream)) };
    this.processes = Array.from({ length: this.share === 0 ? 0 : writers + 1 }, () => world.client());
    const writesPerSecond = (this.share * plan.workload.operationsPerSecond) / writers;
    this.clients = this.processes.map(({ process }, i) => {
      const random = chance.stream(drawKinds.workload, firstStream + 1 + i);
      return new ZooKeeperClient({
        shared: this.shared,
        time,
        random,
        process,
        writesPerSecond: i < writers ? writesPerSecond : 0,
      });
    });
  }

  readonly observer: Required<Pick<Observer, 'applied' | 'restored' | 'ended'>> = {
    applied: ({ id }, command, stamp) => {
      const machine = this.scene.cluster.member(id).parts?.stateMachine as LockStateMachine;
      this.shared.replay.delivered(command, stamp, machine.tree);
    },
    restored: ({ id }) => {
      const { process } = this.scene.cluster.member(id);
      if (process && this.servers.get(process)?.hasWatches === true)
        this.shared.findings.count('snapshot restored under watches');
    },
    ended: (_member, { how }) => {
      for (const client of this.clients) client.memberEnded(how === 'power-lost');
    },
  };

  /** The number of sessions that have not ended. */
  get lasting(): number {
    return this.shared.replay.sessions.size;
  }

  begin(): void {
    for (const client of this.clients) client.scheduleNext();
  }

  rest(): void {
    for (const client of this.clients) client.rest();
  }

  check(): void {
    for (const problem of this.shared.sessions.problems) this.shared.findings.violate('lasting-sessions', problem);
  }

  private serverAt(draw: number): MemberServer | undefined {
    const { process, replica, parts } = pick(this.scene.cluster.members, draw);
    if (process === undefined || replica === undefined) return undefined;
    const machine = parts?.stateMachine as LockStateMachine;
    const server = this.servers.get(process) ?? new MemberServer({ process, replica, machine }, this.serverSetup);
    this.servers.set(process, server);
    return server;
  }
}

/** Returns trivial, deterministic secrets. A simulation has no attacker, so a password can be its own fingerprint. */
function secretsOf(random: () => number): Secrets {
  return {
    password: () => Uint8Array.from({ length: 16 }, () => random() * 256),
    fingerprint: (password) => password.slice(),
    digest: (credentials) => credentials.join('.'),
  };
}
