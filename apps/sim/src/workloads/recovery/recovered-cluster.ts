import { isFailure } from '@quorate/interface';
import type { Config, Failure, MemberId, StateMachine, Storage } from '@quorate/interface';
import type { LockStateMachine } from '@quorate/lock/state-machine';
import { createReplica, forceStorage, seedStorage } from '@quorate/replica';
import type { InitialState, Replica } from '@quorate/replica';
import { SimMedium } from '@quorate/simulator';
import type { Assembly, MediumImage, MemberParts, SimulationContext, SimProcess } from '@quorate/simulator';
import { readCommit, storedKeys, writeCommit } from '../../engines/engine-files.ts';
import { ModelEngine } from '../../engines/model-engine.ts';

/** The disk of a member, with what is needed to open it. */
export interface DiskCopy {
  readonly member: MemberId;
  readonly image: MediumImage;
  readonly clusterId: string;
  readonly genesis: Config;
}

/** A running member. */
interface Incarnation {
  readonly process: SimProcess;
  readonly replica: Replica;
  readonly machine: LockStateMachine;
}

interface Machine {
  readonly id: MemberId;
  readonly medium: SimMedium;
  running?: (Incarnation & { readonly address: number }) | undefined;
}

/** The maximum difference between wall clocks. Recovery requires it to be smaller than the downtime of the service. */
const maxSkewMs = 200;
const epochMs = 1_700_000_000_000;

/**
 * The cluster that replaces a lost one, on new machines. The ledger does not observe it, because its log does not continue the
 * old log.
 */
export class RecoveredCluster {
  private readonly scene: SimulationContext;
  private readonly assembly: Assembly;
  private readonly random: () => number;
  private machines: Machine[] = [];
  private genesis: Config;
  private clusterId = '';
  private generation = 0;
  private starts = 0;

  constructor(scene: SimulationContext, assembly: Assembly, random: () => number) {
    this.scene = scene;
    this.assembly = assembly;
    this.random = random;
    this.genesis = scene.cluster.genesis;
  }

  get running(): readonly Incarnation[] {
    return this.machines.flatMap(({ running }) => running ?? []);
  }

  get isComplete(): boolean {
    return this.running.length === this.machines.length;
  }

  /** Restores a backup on three new members, separately on each. */
  restore(backup: InitialState & { readonly wallMs: number }): void {
    const ids = [1, 2, 3];
    this.clusterId = `restored-${++this.generation}`;
    const members = ids.map((id) => ({ id, name: `n${id}`, peerUrls: [this.urlOf(id)], diskId: '' }));
    const genesis = (this.genesis = { id: 0, voters: ids, learners: [], members });
    this.machines = ids.map((id) => ({ id, medium: this.newMedium(id) }));
    const { wallMs } = backup;
    for (const machine of this.machines) {
      this.offline(machine, this.clusterId, ({ storage, core, stateMachine }, done) => {
        const command = stateMachine.recoveryCommand?.({ cause: 'restore', wallMs });
        const seed = { ...backup, recovery: command && { ...command, wallMs } };
        seedStorage(storage, { core, genesis, self: machine.id, crc32: this.scene.world.crc32, seed }, done);
      });
    }
  }

  /** Forces a new single-member cluster from a survivor's disk. */
  force(copy: DiskCopy): void {
    this.putBack([copy]);
    const clusterId = (this.clusterId = `forced-${++this.generation}`);
    const { member: self, genesis } = copy;
    for (const machine of this.machines) {
      this.offline(machine, copy.clusterId, ({ storage, stateMachine }, done) => {
        const wallMs = epochMs + this.scene.world.time.nowMs;
        const command = stateMachine.recoveryCommand?.({ cause: 'force', wallMs });
        const recovery = command && { ...command, wallMs };
        forceStorage(storage, { self, name: `n${self}`, peerUrls: [this.urlOf(self)], genesis, clusterId, recovery }, done);
      });
    }
  }

  /** Replaces all disks with copies, as an operator might do by hand, without running any recovery command. */
  putBack(copies: readonly DiskCopy[]): void {
    this.machines = copies.map(({ member: id, image, clusterId, genesis }) => {
      this.clusterId = clusterId;
      this.genesis = genesis;
      const medium = this.newMedium(id);
      medium.restore(image);
      return { id, medium };
    });
  }

  copyDisks(): readonly DiskCopy[] {
    const { clusterId, genesis } = this;
    return this.machines.map(({ id, medium }) => ({ member: id, image: medium.image(), clusterId, genesis }));
  }

  /** Starts the members that are down. */
  start(): void {
    for (const machine of this.machines) if (machine.running === undefined) this.startMember(machine);
  }

  /** Cuts the power of one member. */
  crashOne(): void {
    const machine = this.machines[Math.floor(this.random() * this.machines.length)];
    if (machine !== undefined) this.kill(machine);
  }

  stop(): void {
    for (const machine of this.machines) this.kill(machine);
  }

  private kill(machine: Machine): void {
    const { running, medium } = machine;
    if (running === undefined) return;
    machine.running = undefined;
    running.process.kill();
    medium.powerLoss();
    this.scene.world.network.processEnded(running.address, false);
  }

  private startMember(machine: Machine): void {
    const { world } = this.scene;
    const { id } = machine;
    const { process, address, host, parts } = this.assemble(machine);
    if (storedKeys(machine.medium).length > 0) this.attachEngine(parts.stateMachine, machine, process);
    const replica = createReplica({
      self: id,
      name: `n${id}`,
      clusterId: this.clusterId,
      genesis: this.genesis,
      newDiskId: `disk-${id}`,
      newLifeId: 1000 + this.starts,
      host,
      core: parts.core,
      codec: parts.codec,
      runtimeCodec: parts.runtimeCodec,
      storage: parts.storage,
      stateMachine: parts.stateMachine,
      snapshotCount: parts.snapshotCount,
      limits: parts.limits,
      transport: world.network.transport(process, address, this.urlOf(id)),
      onEvent: (event) => this.failed(event.type === 'fatal' ? event.failure : undefined),
    });
    machine.running = { process, address, replica, machine: parts.stateMachine as LockStateMachine };
    process.input(() => replica.start((failure) => this.failed(failure)));
  }

  /** A survivor whose state is on disk needs its engine, as in the lost cluster. This engine has no faults. */
  private attachEngine(stateMachine: StateMachine, { medium }: Machine, process: SimProcess): ModelEngine {
    const { crc32, ledger } = this.scene.world;
    return new ModelEngine(stateMachine, {
      host: process.host,
      next: this.random,
      delayMs: 1,
      capacity: 1000,
      openKeys: new Set(),
      read: (key) => readCommit(medium, key, crc32),
      write: (key, commit) => void (process.alive && writeCommit(medium, key, commit, crc32)),
      fault: () => undefined,
      violate: (text) => void (process.alive && ledger.violate('true-engines', `a member of cluster ${this.clusterId} ${text}`)),
    });
  }

  /** Runs an offline command on a member's storage. The disks of these machines complete within the call. */
  private offline(
    machine: Machine,
    clusterId: string,
    run: (parts: MemberParts, done: (failure?: Failure) => void) => void,
  ): void {
    const { world } = this.scene;
    const { process, parts } = this.assemble(machine);
    const { storage, core } = parts;
    const expected: Parameters<Storage['open']>[0] = {
      clusterId,
      member: machine.id,
      name: `n${machine.id}`,
      protocol: core.protocol,
      formatVersion: core.formatVersion,
      newDiskId: `disk-${machine.id}`,
    };
    const close = (failure?: Failure): void => {
      this.failed(failure);
      storage.close((unclosed) => this.failed(unclosed));
    };
    process.input(() => storage.open(expected, (identity) => (isFailure(identity) ? this.failed(identity) : run(parts, close))));
    world.runUntil(world.time.nowMs + 100);
    process.kill();
    machine.medium.powerLoss();
  }

  private assemble({ id, medium }: Machine): {
    process: SimProcess;
    address: number;
    host: SimProcess['host'];
    parts: MemberParts;
  } {
    const { world } = this.scene;
    const { process, machine: address } = world.client();
    const offsetMs = epochMs + this.random() * maxSkewMs;
    const host = { ...process.host, wallMs: (): number => offsetMs + world.time.nowMs };
    const parts = this.assembly({ member: id, life: ++this.starts, host, disk: medium.disk(process), report: () => undefined });
    return { process, address, host, parts };
  }

  private newMedium(id: MemberId): SimMedium {
    const { world, plan } = this.scene;
    const { time: scheduler, chance, crc32 } = world;
    return new SimMedium({ scheduler, chance, member: id, crc32, sectorBytes: plan.disk.sectorBytes, completions: 'inline' });
  }

  private urlOf(id: MemberId): string {
    return `sim://recovered-${id}`;
  }

  private failed(failure: Failure | undefined): void {
    if (failure === undefined) return;
    this.scene.world.ledger.violate(
      'clean-end',
      `a member of cluster ${this.clusterId} failed with ${failure.code}: ${failure.text}`,
    );
  }
}
