import { isFailure } from '@quorate/interface';
import type { Config, Identity, Journal, MemberId, Storage } from '@quorate/interface';
import type { ReplicaEvent } from '@quorate/replica';
import { eraGap, sealIn } from '@quorate/replica/internal';
import type { Machine } from './cluster.ts';
import type { Step } from './lifecycle-plan.ts';
import type { Scene } from './scene.ts';
import type { Volume } from './volume.ts';

/**
 * Follows which ids and disks belong to the original cluster, and checks that no copy of its data is given up without its consent. It does
 * not rely on what the members believe about their history.
 */
export class Copies {
  /** The newest configuration that the original cluster has committed, and the last one that it has proposed. */
  config: Config = { id: -1, voters: [], learners: [], members: [] };
  proposed: Config = this.config;
  /** The committed configurations, the newest first, each with the machines that have learned of it. */
  readonly history: { readonly config: Config; readonly witnesses: Set<Machine> }[] = [];
  /** The machine that has last become the leader, of the directory if they are nodes. */
  leader: Machine | undefined;
  /** How many nodes have left or lost their engine since all groups were last seen whole. Their replicas may still be missing. */
  departures = 0;
  onStep: (step: Step, machine: Machine | undefined) => void = () => undefined;
  private readonly scene: Scene;
  private readonly machines: readonly Machine[];
  /** The disk with which each id first linked to another member. */
  private readonly disks = new Map<MemberId, string>();
  /** The ids that the original cluster has committed, with their names, and those of other clusters. */
  private readonly names = new Map<MemberId, string>();
  private readonly foreignIds = new Set<MemberId>();
  /** The engines that a fault has put in place of a node's own. */
  private readonly wrongEngines = new Set<Volume>();

  constructor(scene: Scene, machines: readonly Machine[]) {
    this.scene = scene;
    this.machines = machines;
  }

  /** False if the machine has taken the id of another disk, or got its id from a machine that has. */
  isGenuine(machine: Machine): boolean {
    if (machine.identity === undefined) return false;
    const { member, diskId } = machine.identity;
    return (this.disks.get(member) ?? diskId) === diskId && !this.hasForeignId(machine);
  }

  hasForeignId({ identity }: Machine): boolean {
    return identity !== undefined && this.foreignIds.has(identity.member) && !this.names.has(identity.member);
  }

  /** The number of ids that the cluster has given to a name. */
  idsOf({ name }: Machine): number {
    return [...this.names.values()].filter((other) => other === name).length;
  }

  heard(machine: Machine, event: ReplicaEvent): void {
    const isGenuine = this.isGenuine(machine);
    if (event.type === 'config' && !isGenuine) for (const { id } of event.config.members) this.foreignIds.add(id);
    if (!isGenuine || machine.identity === undefined) return;
    if (event.type === 'role' && event.role.role === 'leader') this.leader = machine;
    if (event.type === 'link' && event.stage === 'up') {
      machine.peers.add(event.peer);
      this.linked(machine, machine.identity);
    }
    // A member that still has its whole log rebuilds an empty engine, which has the newest data from its first checkpoint on.
    if (
      event.type === 'snapshot' &&
      event.stage === 'taken' &&
      event.meta.stateMachine === 'list' &&
      machine.own?.data === machine.mounted.data
    )
      machine.own = machine.mounted;
    if (event.type !== 'config') return;
    if (event.stage === 'committed') {
      this.committed(event.config);
      this.history.find(({ config }) => config.id === event.config.id)?.witnesses.add(machine);
    } else if (event.config.id > this.config.id) this.proposed = event.config;
  }

  /**
   * A replica on the wrong engine fails only once that engine has opened, so its group may have been seen whole meanwhile. One that fails on
   * a full disk stays down after the disk has room again, until it is replaced or its node restarts.
   */
  replicaFailed({ mounted }: Machine, text: string): void {
    if (this.wrongEngines.has(mounted.engine) || text.startsWith('E_DISK_FULL')) this.departures ||= 1;
  }

  /** No event reports the first configuration. An absent founder gets a number that is nobody's id. */
  founded(first: readonly Machine[]): void {
    const members = first.map(({ name, ownId, number }) => ({ id: ownId ?? -number, name, peerUrls: [], diskId: '' }));
    this.committed({ id: 0, voters: members.map(({ id }) => id), learners: [], members });
  }

  private committed(config: Config): void {
    const before = this.config;
    if (config.id <= before.id) return;
    this.config = config;
    this.history.unshift({ config, witnesses: new Set() });
    this.departures += before.members.filter(({ id }) => config.members.every((info) => info.id !== id)).length;
    if (config.id >= this.proposed.id) this.proposed = config;
    this.scene.trace('cluster', 'config', describeConfig(config));
    for (const { id, name } of config.members) {
      const machine = this.machines.find((one) => one.name === name);
      if (before.id >= 0 && !this.names.has(id)) this.onStep('added', machine);
      if (before.learners.includes(id) && !config.learners.includes(id)) this.onStep('votes-changed', machine);
      this.names.set(id, name);
    }
  }

  /** Observes the calls of a storage that mark the steps of a repair. */
  watch(machine: Machine, storage: Storage, isAlive: () => boolean): void {
    const open = storage.open.bind(storage);
    const [setAside, writeRepair] = [storage.setAside?.bind(storage), storage.writeRepair?.bind(storage)];
    storage.open = (expected, done) =>
      open(expected, (identity) => {
        if (!isFailure(identity) && isAlive()) this.opened(machine, identity);
        if (!isFailure(identity) && !('createReplica' in storage)) this.watchJournal(machine, storage.journal);
        done(identity);
      });
    storage.writeRepair = (record, done) => {
      if (record.pending !== undefined && isAlive()) {
        // The record stays valid if the damaged engine is lost afterwards.
        if (machine.mounted.engine.wasDamaged === true) machine.mounted.data.wasDamaged = true;
        this.onStep('damage-recorded', machine);
      }
      writeRepair?.(record, done);
    };
    storage.setAside = (...given) => {
      if (isAlive()) this.settingAside(machine);
      setAside?.(...given);
    };
  }

  /** Observes the batches that mark the steps of a change of protocol. */
  private watchJournal(machine: Machine, journal: Journal): void {
    const [open, append] = [journal.open.bind(journal), journal.append.bind(journal)];
    let commit = 0;
    journal.open = (done) =>
      open((recovered) => {
        if (!isFailure(recovered)) ({ commit } = recovered);
        done(recovered);
      });
    journal.append = (batch) => {
      if (sealIn(batch.entries) !== undefined) this.onStep('seal', machine);
      if (batch.commit - commit > eraGap / 2) {
        this.onStep('new-era', machine);
        if (batch.snapshotMark !== undefined) this.scene.count('new era entered with a snapshot');
      }
      ({ commit } = batch);
      return append(batch);
    };
  }

  private opened(machine: Machine, identity: Identity): void {
    const { member, diskId } = identity;
    if (machine.identity?.diskId !== diskId) this.scene.trace(machine.name, 'identity', `${member.toString(16)} on ${diskId}`);
    machine.identity = identity;
    if (machine.mounted.data.lastId === member && this.disks.get(member) !== diskId)
      this.scene.violate('copies-kept', `${machine.name} runs under its old id, although it has set its data aside`);
    if (this.disks.has(member) || !this.names.has(member)) return;
    machine.mounted.data.newId = member;
    this.onStep('new-id', machine);
  }

  private linked(machine: Machine, { member, diskId }: Identity): void {
    const { mounted } = machine;
    if (!this.disks.has(member)) machine.isDamaged = false;
    // A node links to the others even if its replicas have failed on the wrong engine.
    if (member === machine.ownId && mounted.engine !== machine.own?.engine) {
      this.departures += 1;
      this.wrongEngines.add(mounted.engine);
    }
    // A member that has repaired itself on a swapped volume has set the owner's data aside, so the volume changes hands.
    if (!this.disks.has(member) && mounted.data.lastId !== undefined)
      for (const other of this.machines) if (other !== machine && other.own?.data === mounted.data) other.own = undefined;
    this.disks.set(member, diskId);
    mounted.data.lastId = mounted.engine.lastId = member;
    if (this.machines.every((other) => other === machine || other.own?.data !== mounted.data))
      Object.assign(machine, { own: mounted, ownId: member });
  }

  private settingAside(machine: Machine): void {
    const { scene } = this;
    const { name, mounted } = machine;
    scene.count('old data set aside');
    this.onStep('set-aside', machine);
    if (mounted.data.lastId === undefined) return;
    if (![...this.names].some(([id, other]) => other === name && !this.disks.has(id)))
      scene.violate('copies-kept', `${name} sets its data aside, although the cluster that wrote it has not given it a new id`);
    if (!scene.settings.repairsWiped && mounted.data.wasDamaged !== true && mounted.engine.wasDamaged !== true)
      scene.violate('copies-kept', `${name} sets intact data aside, although the operator has not allowed that`);
  }
}

/** Describes a configuration in one line. */
export function describeConfig({ id, members, voters, next }: Config): string {
  const described = members.map(({ id: member, name, becomes }) => {
    const goal = becomes === undefined ? '' : ` to ${becomes.leaves ? 'leave' : becomes.votes ? 'vote' : 'learn'}`;
    return `${name}=${member.toString(16)} ${voters.includes(member) ? 'voter' : 'learner'}${goal}`;
  });
  return `${id}${next === undefined ? '' : ' (joint)'}: ${described.join(', ')}`;
}
