import type { Stamp } from '@quorate/interface';
import type { LockStateMachine } from '@quorate/lock/state-machine';
import { drawKinds } from '@quorate/simulator/internal';
import type { SimulationContext } from '@quorate/simulator';
import type { CoverageCounts } from '../../coverage.ts';
import { assembly } from '@quorate/testing/internal';
import type { ProtocolUnderTest } from '../../protocols.ts';
import { IssuedNumbers } from './issued-numbers.ts';
import { KeyedClients } from './keyed-clients.ts';
import { RecoveredCluster } from './recovered-cluster.ts';
import type { DiskCopy } from './recovered-cluster.ts';

/** How the service comes back after the loss of its cluster. */
export type RecoveryKind = 'restore' | 'force';

/** The parts of a run that the fault needs. */
export interface RecoverySetup {
  readonly scene: SimulationContext;
  readonly protocol: ProtocolUnderTest;
  readonly kind: RecoveryKind;
  /** Returns the state machine of a recovered member. */
  readonly stateMachine: () => LockStateMachine;
}

/** Makes a new cluster from what was saved of an old one. */
type Source = () => void;

/** The random stream of this fault. The clients of the lock workload use lower numbers. */
const stream = 9001;
const downMs = 2000;
const tickMs = 20;
const grantsPerStage = 8;
const stageMs = 60_000;

/**
 * Tests disaster recovery. During the fault phase it saves a backup or the disk of one member, and after the run it discards the
 * cluster and recovers from that copy twice. It then recovers a third cluster from the second, and finally rolls back all disks
 * of the third by hand.
 */
export class RecoveryFault {
  readonly marks: Partial<CoverageCounts> = {};
  private readonly setup: RecoverySetup;
  private readonly random: () => number;
  private readonly cluster: RecoveredCluster;
  private readonly issued: IssuedNumbers;
  private readonly clients: KeyedClients;
  private readonly saveAtMs: number;
  private source: Source | undefined;
  private ordinal = 0;

  constructor(setup: RecoverySetup) {
    const { scene, protocol, stateMachine } = setup;
    const { world, plan } = scene;
    this.setup = setup;
    this.random = world.chance.stream(drawKinds.workload, stream);
    // Quorum sizes are derived from the number of voters, and must fit the new clusters.
    this.cluster = new RecoveredCluster(scene, assembly(protocol, { ...plan, voters: 3 }, { stateMachine }), this.random);
    this.issued = new IssuedNumbers((text) => world.ledger.violate('safe-recovery', text));
    this.clients = new KeyedClients(this.cluster, this.issued, this.random);
    this.saveAtMs = this.random() * plan.chaosMs;
  }

  /** Called for each command that a member of the original cluster applies. It only reads, so it does not change the run. */
  applied(id: number, stamp: Stamp): void {
    const { scene, kind } = this.setup;
    this.ordinal = Math.max(this.ordinal, stamp.ordinal);
    if (this.source !== undefined || scene.world.time.nowMs < this.saveAtMs) return;
    const { parts, medium, genesis, record } = scene.cluster.member(id);
    if (parts === undefined || (kind === 'force' && (record.damaged || scene.plan.atlas.includes(id)))) return;
    const machine = parts.stateMachine as LockStateMachine;
    for (const { id: session } of machine.sessions.all()) this.issued.oldSessions.push({ session, key: '', renewal: 0 });
    this.source =
      kind === 'restore'
        ? this.backupOf(machine, stamp)
        : this.survivor({ member: id, image: medium.image(), clusterId: 'simulated', genesis });
  }

  /** Runs the recoveries. Call it after the original cluster has been checked. */
  run(): void {
    const { source, cluster, issued, marks } = this;
    const { scene, kind } = this.setup;
    if (source === undefined) return;
    const machines = scene.cluster.members.flatMap(({ parts }) => (parts?.stateMachine as LockStateMachine | undefined) ?? []);
    issued.clusterEnded(machines, this.ordinal);
    for (const member of scene.cluster.members) scene.nemesis.supervisor.retire(member);
    scene.world.network.heal();
    let next = source;
    let copies: readonly DiskCopy[] = [];
    const isClean =
      this.serve(source, () => undefined) &&
      this.serve(source, () => this.saveRecovered((saved) => (next = saved))) &&
      this.serve(next, () => (copies = cluster.copyDisks()));
    if (!isClean) return;
    marks[kind === 'restore' ? 'one backup restored twice' : 'cluster forced twice from a lagging survivor'] = 1;
    issued.mustRise = false;
    this.serve(
      () => cluster.putBack(copies),
      () => undefined,
    );
    marks['old key refused for a reused session number'] = this.clients.takeoversRefused;
  }

  /**
   * Starts a cluster, crashes one member early on, and lets it serve clients. `save` is called halfway through. Returns false
   * after a violation.
   */
  private serve(begin: Source, save: () => void): boolean {
    const { cluster, clients, issued } = this;
    const { world } = this.setup.scene;
    if (!world.runUntil(world.time.nowMs + downMs)) return false;
    begin();
    cluster.start();
    const crashAtMs = world.time.nowMs + this.random() * 3 * this.setup.scene.plan.electionTimeoutMs;
    const work = (): void => {
      cluster.start();
      if (Math.abs(world.time.nowMs - crashAtMs) <= tickMs / 2) cluster.crashOne();
      if (this.random() < 0.4) clients.renewOldSessions();
      clients.takeLock();
    };
    const stage = (): boolean => {
      const goal = clients.grants + grantsPerStage;
      return this.until(
        'grants locks',
        () => clients.grants >= goal && world.time.nowMs > crashAtMs + tickMs && cluster.isComplete,
        work,
      );
    };
    if (!stage()) return false;
    save();
    if (
      !stage() ||
      !this.until(
        'reaches equal states',
        () => this.hasSettled(),
        () => undefined,
      )
    )
      return false;
    issued.clusterEnded(cluster.running.map(({ machine }) => machine));
    cluster.stop();
    return true;
  }

  private until(what: string, isDone: () => boolean, work: () => void): boolean {
    const { world } = this.setup.scene;
    const startMs = world.time.nowMs;
    for (let nowMs = startMs + tickMs; !isDone(); nowMs += tickMs) {
      if (nowMs > startMs + stageMs) world.ledger.violate('progress', `the recovered cluster never ${what}`);
      else work();
      if (!world.runUntil(nowMs)) return false;
    }
    return true;
  }

  private hasSettled(): boolean {
    const { running } = this.cluster;
    if (new Set(running.map(({ replica }) => replica.status().applied)).size > 1) return false;
    if (new Set(running.map(({ machine }) => machine.stateHash())).size > 1)
      this.setup.scene.world.ledger.violate('equal-states', 'members that were recovered separately have different states');
    return true;
  }

  private saveRecovered(use: (source: Source) => void): void {
    const { cluster } = this;
    const [copy] = cluster.copyDisks();
    if (this.setup.kind === 'force' && copy !== undefined) return use(this.survivor(copy));
    const [member] = cluster.running;
    const stop = member?.replica.subscribe(
      (_events, stamp) => {
        use(this.backupOf(member.machine, stamp));
        stop?.();
      },
      () => undefined,
    );
    return undefined;
  }

  private backupOf(machine: LockStateMachine, { ordinal, clusterMs, wallMs, version: versionInForce = 1 }: Stamp): Source {
    const reader = machine.snapshot(versionInForce);
    const state: Uint8Array[] = [];
    for (let chunk = reader.next(65_536); chunk !== undefined; chunk = reader.next(65_536)) state.push(chunk.slice());
    reader.close();
    const { name, version } = machine;
    const backup = {
      machine: { service: '', name },
      version: reader.version ?? version,
      versionInForce,
      state,
      ordinal,
      clusterMs,
      wallMs,
    };
    return () => this.cluster.restore(backup);
  }

  private survivor(copy: DiskCopy): Source {
    return () => this.cluster.force(copy);
  }
}
