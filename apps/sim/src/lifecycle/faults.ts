import { invariant } from '@quorate/interface';
import { createRandomSource } from '@quorate/simulator';
import { drawKinds } from '@quorate/simulator/internal';
import type { NodeAction } from '@quorate/simulator';
import type { ReplicaStatus } from '@quorate/replica';
import { pick } from '../workloads/pick.ts';
import type { Clients } from './clients.ts';
import type { Cluster, Machine } from './cluster.ts';
import { hasHealthyQuorum, hasOwnVolumes } from './health.ts';
import { lastingKinds, parseKind, passingKinds } from './lifecycle-plan.ts';
import type { LifecycleKind, Step } from './lifecycle-plan.ts';
import { filesOf, MisplacedFiles, putFiles } from './misplaced-files.ts';
import { moveFiles } from './moved-files.ts';
import type { Operator } from './operator.ts';
import { keepSlow, slowDisk, slowLinks, slowProcess } from './slow-machine.ts';
import { copyVolume, endTrouble } from './volume.ts';
import type { Volume, Volumes } from './volume.ts';
import { protocolNames } from '../protocols.ts';

/** One fault. `next` depends only on its action, so that it stays the same when a plan is shrunk. */
export interface Strike {
  readonly machine: Machine;
  readonly forMs: number;
  readonly next: () => number;
}

/** Carries out the actions of a plan. */
export class Faults {
  private readonly cluster: Cluster;
  private readonly operator: Operator;
  private readonly clients: Clients;
  private readonly traps = new Set<{ readonly step: Step; readonly spring: (subject: Machine | undefined) => void }>();
  private readonly tasks: Promise<unknown>[] = [];
  private readonly cuts = new Set<(from: number, to: number) => boolean>();
  private readonly misplaced: MisplacedFiles;
  private isOver = false;
  private mayRollBack: boolean;
  private isOperatorBusy = false;

  constructor(cluster: Cluster, operator: Operator, clients: Clients) {
    this.cluster = cluster;
    this.operator = operator;
    this.clients = clients;
    this.misplaced = new MisplacedFiles(cluster);
    // A stale copy is noticed only by members that know better, which neither an absent founder nor a second stale copy does.
    this.mayRollBack = cluster.scene.settings.founding !== 'one-absent';
    cluster.copies.onStep = (step, subject) => {
      for (const trap of this.traps) if (trap.step === step && this.traps.delete(trap)) trap.spring(subject);
    };
  }

  /** Resolves when all faults that end by themselves have ended. */
  async run(founded: Promise<void>): Promise<void> {
    const { scene, machines } = this.cluster;
    const { nodeActions = [], chaosMs } = scene.plan;
    await Promise.all([...nodeActions.map((action) => this.schedule(action, founded)), founded.then(() => scene.sleep(chaosMs))]);
    // The steps that the last fault causes are still to come.
    if (this.traps.size > 0) await scene.sleep(scene.timeouts(12));
    this.isOver = true;
    await Promise.all(this.tasks);
    for (const machine of machines) machine.changesLeft = Infinity;
  }

  private async schedule({ id, atMs, kind: text, forMs }: NodeAction, founded: Promise<void>): Promise<void> {
    const { cluster } = this;
    const { scene } = cluster;
    const parsed = parseKind(text);
    invariant(parsed !== undefined, 'the kind must have been validated with the plan');
    const { kind, step } = parsed;
    const next = createRandomSource(scene.plan.seed).stream(drawKinds.nodeAction, id);
    const anyMachine = (): Machine | undefined => cluster.used[id % cluster.used.length];
    // Founding takes very different times, so only the earliest faults count from the start of the run.
    if (atMs > scene.timeouts(4) || !passingKinds.some((one) => one === kind)) await founded;
    await scene.sleep(atMs);
    if (step === undefined) return this.strike(kind, anyMachine(), forMs, next);
    const spring = (subject: Machine | undefined): void => {
      const machine = pick([subject, subject, subject, cluster.copies.leader, anyMachine()], next());
      const delayMs = pick([0, 10, scene.timeouts(0.5)], next()) * next();
      scene.world.time.at(scene.nowMs + delayMs, () => this.strike(kind, machine, forMs, next, step));
    };
    this.traps.add({ step, spring });
  }

  private strike(kind: LifecycleKind, machine: Machine | undefined, forMs: number, next: () => number, step?: Step): void {
    const { scene } = this.cluster;
    if (this.isOver || machine?.state !== 'used') return;
    const isLasting = kind === 'delete-files' || lastingKinds.some((one) => one === kind);
    if (isLasting && !this.mayHarm(machine)) return;
    if ((isLasting || kind === 'bad-boot') && this.misplaced.count > 0) return;
    scene.trace('world', 'fault', `${kind} ${machine.name} for ${forMs} ms${step === undefined ? '' : ` at ${step}`}`);
    scene.count(`fault: ${kind}`);
    if (step !== undefined) scene.count(`second fault at ${step}`);
    const task = Promise.resolve(this.kinds[kind]({ machine, forMs, next }));
    scene.spawn(task);
    this.tasks.push(Promise.resolve(task));
  }

  private readonly kinds: Record<LifecycleKind, (strike: Strike) => Promise<unknown> | void> = {
    crash: ({ machine, forMs, next }) => {
      if (next() < 0.4) return void (machine.changesLeft = Math.floor(next() * 20));
      return this.turnOff([machine], next() < 0.5 ? 'kill' : 'powerOff', forMs);
    },
    restart: async ({ machine, forMs }) => {
      const { program } = machine;
      if (program !== undefined) await this.cluster.scene.attempt(program.handle.close());
      if (machine.program === program) await this.turnOff([machine], 'kill', forMs / 4);
    },
    pause: ({ machine, forMs }) => {
      machine.boot?.pause(forMs);
      return this.cluster.scene.sleep(forMs);
    },
    'slow-process': (strike) => keepSlow(this.cluster, strike, slowProcess),
    'slow-links': (strike) => keepSlow(this.cluster, strike, slowLinks),
    'slow-disk': (strike) => keepSlow(this.cluster, strike, slowDisk),
    isolate: ({ machine: { number }, forMs }) => this.cut((from, to) => (from === number) !== (to === number), forMs),
    'one-way': ({ machine, forMs, next }) => {
      const other = pick(this.cluster.used, next());
      return this.cut((from, to) => from === machine.number && to === other.number, forMs);
    },
    'power-cut': ({ forMs }) => this.turnOff(this.cluster.used, 'powerOff', forMs),
    // After a power cut, the volumes of most machines fail to mount, and the others have damage.
    'bad-boot': ({ machine, forMs, next }) => {
      const { used, scene } = this.cluster;
      const off = this.turnOff(used, 'powerOff', forMs);
      for (const other of used) {
        if (other !== machine && next() < 0.8) this.cluster.mount(other, scene.newVolumes());
        else for (let left = pick([0, 3, 3], next()); left > 0; left--) this.flip({ machine: other, forMs, next });
      }
      return off;
    },
    flip: (strike) => this.flip(strike),
    'misplace-files': ({ machine, next }) => this.misplaced.strike(machine, next),
    'delete-files': ({ machine, next }) => {
      const { data } = machine.mounted;
      const prefix = pick(
        ['data/snapshots/', 'data/identity', ...(this.cluster.setup.onNodes ? ['data/replicas/'] : [])],
        next(),
      );
      if (machine.program === undefined || filesOf(data.medium, prefix).size === 0) return;
      this.cluster.stop(machine, 'powerOff', this.cluster.scene.timeouts(0.5));
      putFiles(data.medium, prefix, new Map());
      this.noteDamage(machine, data);
    },
    'move-files': async ({ machine, forMs, next }) => {
      const isAlone = next() < 0.5;
      await moveFiles(this.cluster, this.clients, isAlone ? [machine] : this.cluster.used, forMs);
      // A directory that was deleted does not come back.
      if (isAlone && next() < 0.3) this.strike('wipe', machine, forMs, next);
    },
    wipe: ({ machine, next }) => {
      if (hasOwnVolumes(machine)) machine.own = undefined;
      this.cluster.mount(machine, this.partOf(machine, this.cluster.scene.newVolumes(), next));
    },
    unmount: async ({ machine, forMs, next }) => {
      const { mounted } = machine;
      const ids = this.cluster.copies.idsOf(machine);
      const empty = this.partOf(machine, this.cluster.scene.newVolumes(), next);
      this.cluster.mount(machine, empty);
      if (next() < 0.6) return;
      await this.cluster.scene.sleep(2 * forMs);
      const isFree = this.cluster.machines.every((other) => other.mounted.data !== mounted.data || other === machine);
      if (machine.mounted !== empty || !isFree) return;
      // A repair that has begun meanwhile has made the earlier volumes the wrong ones.
      if (this.cluster.copies.idsOf(machine) > ids && machine.own === mounted)
        Object.assign(machine, { own: empty, ownId: undefined });
      this.cluster.mount(machine, mounted);
    },
    stale: (strike) => this.rollBack(strike),
    swap: ({ machine, next }) => {
      const others = this.cluster.used.filter((one) => one !== machine && hasOwnVolumes(one));
      if (!hasOwnVolumes(machine) || others.length === 0) return;
      this.cluster.scene.count('volumes swapped');
      const other = pick(others, next());
      const { mounted } = machine;
      this.cluster.mount(machine, other.mounted);
      this.cluster.mount(other, mounted);
    },
    lose: ({ machine }) => {
      this.cluster.stop(machine, 'powerOff');
      machine.state = 'lost';
    },
    hang: (strike) => this.trouble(strike, { stuck: true }),
    fill: (strike) => this.trouble(strike, { freeBytes: 0 }),
    add: ({ next }) => this.addSpare(next() < 0.5 ? 'join' : 'voter'),
    'add-absent': () => this.addSpare('absent'),
    remove: ({ machine }) => {
      const { members } = this.cluster.copies.config;
      const others = members.filter(({ name }) => name !== machine.name && name !== this.cluster.standby?.name);
      return others.length < 3 ? undefined : this.operate((limitMs) => this.operator.remove(machine, limitMs));
    },
    replace: ({ machine }) =>
      hasHealthyQuorum(this.cluster, [machine]) ? this.operate((limitMs) => this.operator.replace(machine, limitMs)) : undefined,
    'back-up': ({ machine }) => this.clients.backUp(machine),
    'change-protocol': (strike) => this.changeProtocol(strike),
  };

  /** Changes may meet each other and the operator's work. Clients write and read at every member meanwhile. */
  private async changeProtocol({ machine: { program, name }, next }: Strike): Promise<void> {
    const { scene, copies } = this.cluster;
    if (program?.changeProtocol === undefined) return;
    const { protocol } = program.handle.status() as ReplicaStatus;
    const to = pick(
      protocolNames.filter((other) => other !== protocol),
      next(),
    );
    const without = next() < 0.6 ? copies.config.members.map((info) => info.name) : [];
    const isOneLost = this.cluster.machines.some((one) => one.state === 'lost' && this.cluster.isListed(one));
    const call = scene.attempt(program.changeProtocol(to, without));
    const [result] = await Promise.all([call, this.clients.callDuring(call)]);
    scene.trace(name, 'call', `changing to ${to} ${result instanceof Error ? `fails with ${result.message}` : 'succeeds'}`);
    if (!(result instanceof Error)) scene.count(isOneLost ? 'protocol changed without a member' : 'protocol changed');
  }

  private mayHarm(machine: Machine): boolean {
    return !this.cluster.scene.settings.sparesQuorum || hasHealthyQuorum(this.cluster, [machine]);
  }

  private turnOff(machines: readonly Machine[], how: 'kill' | 'powerOff', forMs: number): Promise<void> {
    for (const machine of machines) this.cluster.stop(machine, how, forMs);
    return this.cluster.scene.sleep(forMs);
  }

  private async cut(isCut: (from: number, to: number) => boolean, forMs: number): Promise<void> {
    const { scene } = this.cluster;
    const update = (): void => scene.world.partition((from, to) => [...this.cuts].some((one) => one(from, to)));
    this.cuts.add(isCut);
    update();
    await scene.sleep(forMs);
    this.cuts.delete(isCut);
    update();
  }

  /** Returns the volumes of a machine after both, or one of them, have been exchanged. */
  private partOf({ mounted }: Machine, other: Volumes, next: () => number): Volumes {
    if (this.cluster.scene.plan.engines === undefined) return other;
    return pick([other, other, { ...mounted, data: other.data }, { ...mounted, engine: other.engine }], next());
  }

  private volumeOf({ machine, next }: Strike, engineShare: number): Volume {
    return machine.mounted[this.cluster.scene.plan.engines !== undefined && next() < engineShare ? 'engine' : 'data'];
  }

  private flip(strike: Strike): void {
    const { machine, next } = strike;
    const { scene } = this.cluster;
    const volume = this.volumeOf(strike, 0.25);
    // Most damage shows only at a start.
    if (machine.boot !== undefined && next() < 0.8) this.cluster.stop(machine, 'powerOff', scene.timeouts(0.5));
    if (volume.records !== undefined && next() < 0.5) volume.records.isCorrupt = true;
    else {
      const paths = volume.medium.paths().filter((path) => !path.includes('damaged-'));
      const flipped = paths.length === 0 ? undefined : volume.medium.rot(pick(paths, next()));
      if (flipped === undefined) return;
      scene.trace(machine.name, 'flipped', `${flipped.path} at ${flipped.offset}`);
    }
    this.noteDamage(machine, volume);
  }

  private noteDamage(machine: Machine, volume: Volume): void {
    machine.isDamaged = volume.wasDamaged = true;
    // A swapped volume takes its damage back to its owner.
    for (const owner of this.cluster.machines)
      if (owner.own?.data === volume || owner.own?.engine === volume) owner.isDamaged = true;
  }

  /** Copies the volumes, lets the machine run until all others know that it has, and puts the copy back. */
  private async rollBack({ machine, forMs, next }: Strike): Promise<void> {
    const { cluster } = this;
    const { scene, copies } = cluster;
    const { mounted, ownId } = machine;
    if (!this.mayRollBack || !hasOwnVolumes(machine)) return;
    this.mayRollBack = false;
    cluster.stop(machine, 'powerOff', 0);
    const copy = { data: copyVolume(mounted.data, scene.newVolume()), engine: copyVolume(mounted.engine, scene.newVolume()) };
    await scene.sleep(forMs + scene.timeouts(6));
    const isKnown = copies.config.members.every(({ id }) => id === machine.ownId || machine.peers.has(id));
    if (!isKnown || machine.mounted !== mounted || machine.ownId !== ownId || !this.mayHarm(machine)) return;
    scene.count('stale copy put back');
    if (next() < 0.5) machine.own = undefined;
    cluster.mount(machine, this.partOf(machine, copy, next));
  }

  /** A third of the hangs and full disks last until the operator comes. */
  private async trouble(strike: Strike, fault: object): Promise<void> {
    const volume = this.volumeOf(strike, 0.7);
    Object.assign(volume.medium.faults, fault);
    if (strike.next() < 0.33) return;
    await this.cluster.scene.sleep(2 * strike.forMs);
    endTrouble(volume);
  }

  private addSpare(how: 'join' | 'voter' | 'absent'): Promise<void> | undefined {
    const spare = this.cluster.machines.find(({ state }) => state === 'spare');
    return spare && this.operate((limitMs) => this.operator.add(spare, how, limitMs));
  }

  /** The operator does one thing at a time, and gives up soon. */
  private async operate(work: (limitMs: number) => Promise<unknown>): Promise<void> {
    if (this.isOperatorBusy) return;
    this.isOperatorBusy = true;
    await work(this.cluster.scene.timeouts(10));
    this.isOperatorBusy = false;
  }
}
