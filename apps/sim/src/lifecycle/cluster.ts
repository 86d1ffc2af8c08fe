import type { Failure, Identity, Storage } from '@quorate/interface';
import type { ReplicaEvent } from '@quorate/replica';
import type { Scheduled } from '@quorate/simulator';
import type { BootWithVolume } from '@quorate/simulator/internal';
import { fileSharedStorage, fileStorage } from '@quorate/storage-file';
import { builtInProtocols } from '@quorate/testing/internal';
import type { ProtocolUnderTest } from '../protocols.ts';
import { isSlowHandOver, slowLeaderMark } from '../slow-member.ts';
import { Copies } from './copies.ts';
import { movableDisk } from './moved-files.ts';
import { memberLists, nodeLists, openListMember, openListNode, urlOf } from './programs.ts';
import type { Launch, Program } from './programs.ts';
import type { Scene } from './scene.ts';
import type { Volumes } from './volume.ts';

/** A machine, whose supervisor restarts the program whenever that fails. */
export interface Machine {
  readonly name: string;
  readonly number: number;
  /** A spare has not been needed yet, a retired one is not needed any more, and a lost one never runs again. */
  state: 'spare' | 'used' | 'retired' | 'lost';
  /** How it finds its cluster, and any other options of its own. */
  options: object;
  mounted: Volumes;
  /** The volumes with its newest data, unless they are destroyed. */
  own: Volumes | undefined;
  ownId?: number | undefined;
  /** True from a flipped bit until it has a new id. */
  isDamaged?: boolean;
  boot?: BootWithVolume | undefined;
  /** The process, if any, for which the data directory is moved or deleted. */
  bootWithoutFiles?: BootWithVolume | undefined;
  program?: Program | undefined;
  /** What its storage was last opened as. */
  identity?: Identity | undefined;
  /** The members that its process has linked to. */
  readonly peers: Set<number>;
  /** The power fails before this many more changes of its volumes. */
  changesLeft: number;
  /** Its warnings and failures since it was last stopped from outside. */
  said: string[];
  failures: number;
  nextStart?: Scheduled;
}

/** What runs on the machines. */
export interface ClusterSetup {
  readonly protocol: Pick<ProtocolUnderTest, 'core'>;
  readonly onNodes: boolean;
  /** Replaces the opening of a program, to inject a bug. */
  readonly open?: (launch: Launch, machine: Machine, usual: (launch: Launch) => Promise<Program>) => Promise<Program>;
}

/** Members or nodes on simulated machines, which are opened as programs do it. */
export class Cluster {
  readonly scene: Scene;
  readonly setup: ClusterSetup;
  readonly machines: readonly Machine[];
  /** The machines that start a new cluster if their volumes are empty. */
  readonly founders: readonly Machine[];
  readonly standby: Machine | undefined;
  readonly lists: readonly string[];
  readonly copies: Copies;
  /** The machines that have been given an empty data volume in place of their own. */
  private readonly emptied = new Set<Machine>();

  constructor(scene: Scene, setup: ClusterSetup) {
    const { voters, spares = 0 } = scene.plan;
    this.scene = scene;
    this.setup = setup;
    this.machines = Array.from({ length: voters + spares }, (_, i): Machine => {
      const volumes = scene.newVolumes();
      const fresh = { state: 'spare', options: {}, changesLeft: Infinity, failures: 0 } as const;
      return { name: `n${i + 1}`, number: i + 1, mounted: volumes, own: volumes, said: [], peers: new Set(), ...fresh };
    });
    this.founders = this.machines.slice(0, scene.settings.founding === 'joined' ? 1 : voters);
    this.standby = scene.settings.hasStandby ? this.machines[voters] : undefined;
    this.lists = setup.onNodes ? nodeLists : memberLists;
    this.copies = new Copies(scene, this.machines);
  }

  get used(): Machine[] {
    return this.machines.filter(({ state }) => state === 'used');
  }

  /** The machines whose programs are open, and belong to the original cluster. */
  get running(): (Machine & { readonly program: Program })[] {
    return this.machines.filter((one): one is Machine & { program: Program } => !!one.program && this.copies.isGenuine(one));
  }

  /** True if so many founders have had empty volumes that they may have started a second cluster. */
  get mayFoundAgain(): boolean {
    return 2 * this.founders.filter((one) => this.emptied.has(one)).length > this.founders.length;
  }

  /** True if the committed configuration has a member of this name. */
  isListed(machine: Machine): boolean {
    return this.copies.config.members.some(({ name }) => name === machine.name);
  }

  /** Takes a machine into use. It founds a cluster with the others, asks them to add it, or has been added. */
  enlist(machine: Machine, how: 'found' | 'join' | 'existing', others: readonly Machine[]): void {
    const listed = how === 'join' ? [machine] : [...others, machine];
    const members = Object.fromEntries(listed.map(({ name }) => [name, urlOf(name)]));
    const join = others.filter((other) => other !== machine).map(({ name }) => urlOf(name));
    machine.options = { members, ...(how === 'join' && { join }), ...(how === 'existing' && { existing: true }) };
    machine.state = 'used';
    this.start(machine);
  }

  /** Ends the process, or cuts the power. The supervisor starts the program again after `downMs`. */
  stop(machine: Machine, how: 'kill' | 'powerOff', downMs: number = Infinity): void {
    const { scene } = this;
    if (machine.boot !== undefined) scene.trace(machine.name, how);
    machine.boot?.[how]();
    Object.assign(machine, { boot: undefined, program: undefined, changesLeft: Infinity, said: [] });
    machine.peers.clear();
    machine.nextStart?.cancel();
    if (downMs < Infinity) machine.nextStart = scene.world.time.at(scene.nowMs + downMs, () => this.start(machine));
  }

  /** Restarts a machine with other volumes. One that is off stays off for as long as it would have. */
  mount(machine: Machine, volumes: Volumes): void {
    if (machine.boot !== undefined) this.stop(machine, 'powerOff', this.scene.timeouts(0.5));
    if (volumes.data.lastId === undefined && volumes !== machine.own) this.emptied.add(machine);
    Object.assign(machine, { mounted: volumes, identity: undefined, failures: 0, said: [] });
  }

  start(machine: Machine): void {
    if (machine.boot !== undefined || machine.state !== 'used') return;
    const { scene, setup } = this;
    const mayChange = (): boolean => {
      if (machine.boot === boot && machine.changesLeft-- === 0) this.stop(machine, 'powerOff', scene.timeouts(0.5));
      return machine.boot === boot;
    };
    const threw = (error: unknown): void => scene.violate('clean-end', `${machine.name} threw ${(error as Error).stack}`);
    const boot: BootWithVolume = scene.world.bootWith(machine.mounted.data.medium, machine.number, threw, mayChange);
    machine.boot = boot;
    scene.trace(machine.name, 'start');
    const usual = setup.onNodes ? openListNode : openListMember;
    const launch = this.launchOf(machine, boot, mayChange);
    (setup.open?.(launch, machine, usual) ?? usual(launch)).then(
      (program) => void (machine.boot === boot && (machine.program = program)),
      (error: Error) => ('code' in error ? this.failed(machine, boot, error.message) : threw(error)),
    );
  }

  private failed(machine: Machine, boot: BootWithVolume, text: string): void {
    if (machine.boot !== boot) return;
    const { scene } = this;
    scene.trace(machine.name, 'failed', text);
    if (/^E_(?:INTERNAL|USAGE)/u.test(text)) scene.violate('clean-end', `${machine.name} failed with ${text}`);
    this.checkSurvival(machine, text);
    const said = [...machine.said, text];
    this.stop(machine, 'kill', scene.timeouts(Math.min(2 ** machine.failures++ / 2, 8)));
    machine.said = said;
  }

  private checkSurvival({ name, boot, bootWithoutFiles }: Machine, failure: string): void {
    if (boot === bootWithoutFiles && failure.startsWith('E_DISK_MISSING'))
      this.scene.violate('copies-kept', `${name} gives up the state in its memory because its directory is gone: ${failure}`);
  }

  private launchOf(machine: Machine, boot: BootWithVolume, mayChange: () => boolean): Launch {
    const { scene, setup, standby } = this;
    const { plan, settings } = scene;
    const { name } = machine;
    const { host } = boot;
    const usualDisk = scene.withRules(boot.disk, host);
    // The checks of the journal's place add events, which only the plans with that fault pay for.
    const mayMove = plan.nodeActions?.some(({ kind }) => kind.startsWith('move-files')) === true;
    const disk = mayMove ? movableDisk(usualDisk, () => machine.bootWithoutFiles === boot) : usualDisk;
    const files = { directory: 'data', disk, host, reserve: false, segmentBytes: plan.segmentBytes };
    const storage: Storage = (setup.onNodes ? fileSharedStorage : fileStorage)(files);
    this.copies.watch(machine, storage, () => machine.boot === boot);
    const healAfterMs = scene.timeouts(10);
    const options = {
      name,
      core: setup.protocol.core(plan),
      host,
      storage,
      transport: boot.transport(urlOf(name)),
      joinTransport: () => boot.transport(),
      allowJoin: true,
      selfRepair: { wiped: settings.repairsWiped, ...(!settings.limitsRepairs && { minIntervalMs: 0 }) },
      snapshotCount: plan.snapshotCount,
      scrubIntervalMs: plan.scrubIntervalMs ?? 0,
      ...(setup.onNodes ? { healAfterMs } : { protocols: builtInProtocols.map(({ core }) => core(plan)) }),
      ...(standby && { healAfterMs, standbys: [standby.name] }),
      onFailure: ({ code, text }: Failure) => this.failed(machine, boot, `${code}: ${text}`),
      onEvent: (event: ReplicaEvent & { readonly group?: string }) => machine.boot === boot && this.heard(machine, event),
      ...machine.options,
      ...(machine.mounted.data.isIncomplete === true && { selfRepair: false }),
    };
    const violate = (text: string): void => void (machine.boot === boot && scene.violate('true-engines', `${name} ${text}`));
    const engine = plan.engines && {
      ...plan.engines,
      volume: machine.mounted.engine,
      host,
      next: scene.next,
      mayChange,
      violate,
    };
    return { options, engine, isPlain: engine === undefined && plan.variant < 0.5, call: { timeoutMs: scene.timeouts(10) } };
  }

  private heard(machine: Machine, event: ReplicaEvent & { readonly group?: string }): void {
    const { scene } = this;
    const who = event.group === undefined ? machine.name : `${machine.name} ${event.group}`;
    if (event.type === 'log') scene.trace(who, event.level, event.text);
    if (event.type === 'log' && event.level !== 'info') machine.said.push(event.text);
    if (event.type === 'log' && /the states differ|serves only local reads/u.test(event.text))
      scene.violate('equal-states', `${who}: ${event.text}`);
    if (event.type === 'log' && event.text.includes('replica has failed')) {
      this.checkSurvival(machine, event.text);
      this.copies.replicaFailed(machine, event.text);
    }
    if (event.type === 'log' && isSlowHandOver(scene.plan, event.text)) scene.marks[slowLeaderMark] = 1;
    if (event.type === 'role') scene.trace(who, 'role', event.role.role);
    if (event.group === undefined) this.copies.heard(machine, event);
  }
}
