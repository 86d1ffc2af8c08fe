import { invariant } from '@quorate/interface';
import type { MemberId } from '@quorate/interface';
import type { SimCluster } from '../cluster/sim-cluster.ts';
import type { SimMember } from '../cluster/sim-member.ts';
import { LargeReads } from '../load/large-reads.ts';
import type { WholeRead } from '../load/large-reads.ts';
import { Overload } from '../load/overload.ts';
import type { LoadCommand } from '../load/overload.ts';
import { diskDamagingKinds, faultKinds } from '../plan/action.ts';
import type { Action, FaultKind } from '../plan/action.ts';
import type { Plan } from '../plan/plan.ts';
import type { SimProcess } from '../process.ts';
import type { Observer } from '../recording/observer.ts';
import type { World } from '../world.ts';
import { cutOffLeader } from './cut-off-leader.ts';
import { actOnDisk, healDisk, setBaseline } from './disk-actions.ts';
import type { FaultContext } from './fault-context.ts';
import { delayLateMembers } from './late-member.ts';
import { MemberChanges } from './member-changes.ts';
import { actOnNetwork } from './network-actions.ts';
import { SelfHealingCheck } from './self-healing.ts';
import { slowMember } from './slow-member.ts';
import { StaleDirectories } from './stale-directories/stale-directories.ts';
import { Supervisor } from './supervisor.ts';

/** A client that faults can affect. */
export interface ClientTarget {
  readonly process: SimProcess;
  readonly machine: number;
}

/** Injects the faults of a plan, like the component of the same name in Jepsen. */
export class Nemesis implements FaultContext {
  readonly world: World;
  readonly cluster: SimCluster;
  readonly plan: Plan;
  readonly supervisor: Supervisor;
  readonly copies: StaleDirectories;
  readonly changes: MemberChanges;
  /** The number of times that each kind took effect. */
  readonly counts: Record<FaultKind, number>;
  clients: readonly ClientTarget[] = [];
  /** Creates the commands for an overload. Without it, `overload` faults do nothing. */
  loadCommand: LoadCommand | undefined;
  commandOf: ((applied: Uint8Array) => Uint8Array) | undefined;
  wholeRead: WholeRead | undefined;
  /** True while an overload or large reads are running. Only one of them runs at a time. */
  isLoaded = false;
  private readonly mayFailUntilMs = new Map<MemberId, number>();
  private readonly selfHealing: SelfHealingCheck;
  private over = false;

  constructor(world: World, cluster: SimCluster, plan: Plan) {
    this.world = world;
    this.cluster = cluster;
    this.plan = plan;
    this.counts = Object.fromEntries(faultKinds.map((kind) => [kind, 0])) as Record<FaultKind, number>;
    this.supervisor = new Supervisor(world, cluster);
    this.copies = new StaleDirectories(this);
    this.changes = new MemberChanges(this);
    this.selfHealing = new SelfHealingCheck(this);
  }

  get observer(): Observer {
    return this.supervisor.observer;
  }

  begin(): void {
    for (const member of this.cluster.members) setBaseline(member, this.plan.disk);
    delayLateMembers(this);
    for (const action of this.plan.actions) this.world.time.at(action.atMs, () => this.act(action));
  }

  /**
   * True if the member is allowed to exit with this error code: its disk recently had a fault, is corrupt, or holds a stale data
   * directory.
   */
  mayFail(member: MemberId, code: string): boolean {
    // This disk is intact, but it lacks an incarnation that others have recorded, so to them it looks stale.
    if (code === 'E_DATA_OLD' && this.copies.lacksKnownStart(member)) return true;
    const { damaged, isCopy } = this.cluster.member(member).record;
    return damaged || isCopy || (this.mayFailUntilMs.get(member) ?? -1) >= this.world.time.nowMs;
  }

  /** Allows the member to exit with a disk error for the next `forMs`, plus a grace period. */
  suspectDisk(member: MemberId, forMs: number): void {
    const untilMs = this.world.time.nowMs + forMs + aftereffectMs;
    this.mayFailUntilMs.set(member, Math.max(untilMs, this.mayFailUntilMs.get(member) ?? 0));
  }

  /** Ends all faults, and repairs everything that can be repaired. */
  heal(): void {
    const { world, cluster, plan } = this;
    this.over = true;
    world.network.heal();
    this.copies.heal();
    world.network.widen(plan.network.bandwidth);
    Object.assign(world.network.setup.faults, plan.network);
    world.readCosts = undefined;
    // Turn self-healing off: the liveness check stops members permanently, and needs a stable set of voters.
    cluster.standbys.length = 0;
    for (const member of cluster.members) {
      this.supervisor.arrive(member);
      healDisk(member, plan);
      member.crashIn = Number.POSITIVE_INFINITY;
      if (member.isUp) this.setClock(member, 1);
      member.process?.release();
    }
  }

  private act(action: Action): void {
    if (this.over) return;
    const target = this.target(action);
    if (target === undefined) return;
    if (!this.carryOut(action, target)) return;
    this.counts[action.kind] += 1;
    this.world.ledger.struck(action, target.id);
  }

  /** Runs a function later, unless the faults have ended by then. */
  later(afterMs: number, run: () => void): void {
    const { time } = this.world;
    time.at(time.nowMs + afterMs, () => {
      if (!this.over) run();
    });
  }

  private target({ member }: Action): SimMember | undefined {
    const { cluster } = this;
    if (member > cluster.members.length) return undefined;
    return member > 0 ? cluster.member(member) : (cluster.leader ?? cluster.members.find(({ isUp }) => isUp));
  }

  /** Injects one fault. Returns false if it could not take effect. */
  private carryOut(action: Action, target: SimMember): boolean {
    // Permanent damage to a stale directory would vanish when the up-to-date disk is put back.
    if (diskDamagingKinds.has(action.kind) && target.record.isCopy) return false;
    if (action.slows !== undefined) return slowMember(this, action, target);
    return (
      this.actOnProcess(action, target) ??
      this.actOnClock(action, target) ??
      actOnNetwork(this, action, target) ??
      actOnDisk(this, action, target) ??
      actOnLoad(this, action, target) ??
      this.actOnClient(action)
    );
  }

  private actOnProcess(action: Action, target: SimMember): boolean | undefined {
    const { supervisor, world, cluster } = this;
    const { kind, forMs, amount } = action;
    switch (kind) {
      case 'reconfigure':
        return this.changes.strike(action);
      case 'late-member':
        return supervisor.absent.has(target.id);
      case 'cut-off-leader':
        return cutOffLeader(this, action, target);
      case 'dead-voter':
        return this.selfHealing.strike(action, target);
      case 'older-copy':
        return this.copies.strike(action, target);
      case 'kill':
      case 'power-loss':
        return supervisor.end(target, kind === 'power-loss', forMs);
      case 'kill-all':
      case 'power-loss-all':
        return cluster.members.map((member) => supervisor.end(member, kind === 'power-loss-all', forMs)).includes(true);
      case 'crash-at-boundary':
        if (!target.isUp) return false;
        target.crashIn = Math.ceil(amount);
        target.crashSilently = action.peer % 2 === 0;
        supervisor.downForMs.set(target.id, forMs);
        return true;
      case 'crash-loop':
        return supervisor.loop(target, Math.floor(amount), forMs);
      case 'stop':
        if (!target.isUp) return false;
        supervisor.downForMs.set(target.id, forMs);
        target.stop(forMs);
        return true;
      case 'pause':
      case 'stall':
        target.process?.hold(world.time.nowMs + forMs);
        return target.isUp;
      case 'transfer': {
        const { replica, process } = target;
        process?.input(() => replica?.transfer(action.peer));
        return process !== undefined;
      }
      default:
        return undefined;
    }
  }

  private actOnClock({ kind, forMs, amount }: Action, target: SimMember): boolean | undefined {
    const { nowMs } = this.world.time;
    switch (kind) {
      case 'clock-jump':
        if (!target.isUp) return false;
        target.clock.jump(nowMs, amount);
        target.process?.clockChanged();
        return true;
      case 'clock-rate':
        if (!target.isUp) return false;
        this.setClock(target, amount);
        this.later(forMs, () => this.setClock(target, 1));
        return true;
      case 'wall-jump':
        target.clock.setWall(nowMs, amount, 1);
        return true;
      case 'wall-strobe':
        for (let atMs = 0, sign = 1; atMs < forMs; atMs += 50, sign = -sign) {
          this.later(atMs, () => target.clock.setWall(this.world.time.nowMs, amount * sign, 1 + sign / 2));
        }
        return true;
      default:
        return undefined;
    }
  }

  private setClock(target: SimMember, rate: number): void {
    target.clock.setRate(this.world.time.nowMs, rate);
    target.process?.clockChanged();
  }

  private actOnClient({ kind, peer, forMs }: Action): boolean {
    invariant(kind === 'client-cut' || kind === 'client-pause', 'every kind of fault must have a handler');
    const { clients, world } = this;
    const client = clients[peer % Math.max(clients.length, 1)];
    if (client === undefined) return false;
    if (kind === 'client-pause') {
      client.process.hold(world.time.nowMs + forMs);
      return true;
    }
    const name = `client-cut ${world.time.nowMs}`;
    world.network.block(name, (from, to) => from === client.machine || to === client.machine);
    this.later(forMs, () => world.network.block(name, undefined));
    return true;
  }
}

/** How long after the end of a disk fault a member may still fail because of it. */
const aftereffectMs = 15_000;

/** Starts an overload or large reads. Returns false if the load could not be started, and undefined for other kinds of faults. */
function actOnLoad(nemesis: Nemesis, action: Action, target: SimMember): boolean | undefined {
  const { kind } = action;
  if (kind !== 'overload' && kind !== 'large-reads') return undefined;
  const { loadCommand, wholeRead, world, cluster, plan } = nemesis;
  if (nemesis.isLoaded) return false;
  if (kind === 'overload' && loadCommand !== undefined) {
    nemesis.isLoaded = true;
    new Overload(nemesis, action, loadCommand).begin(() => {
      nemesis.isLoaded = false;
      world.network.widen(plan.network.bandwidth);
      for (const { medium } of cluster.members) delete medium.faults.bytesPerMs;
    });
  } else if (kind === 'large-reads' && wholeRead !== undefined) {
    nemesis.isLoaded = true;
    new LargeReads(nemesis, { action, target }, wholeRead).begin(() => {
      nemesis.isLoaded = false;
      world.readCosts = undefined;
    });
  }
  return nemesis.isLoaded;
}
