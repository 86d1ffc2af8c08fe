import { at, invariant, isFailure } from '@quorate/interface';
import type { Config, Failure, MemberId, StateMachine, Storage } from '@quorate/interface';
import type { StopOptions } from '@quorate/replica';
import type { GroupRecord } from '../directory/records.ts';
import type { GroupId } from '../identifiers.ts';
import type { HostingContext } from '../node/hosting-context.ts';
import { joinCallbacks } from '../node/join-callbacks.ts';
import { createMachine, machineFor } from './create-machine.ts';
import { HostedReplica } from './hosted-replica.ts';
import type { HostedEvent } from './hosted-replica.ts';
import { decodeDescription, encodeDescription } from './replica-description.ts';
import { replicaStorage } from './replica-storage.ts';
import { StartQueue } from './start-queue.ts';

/** Receives the events of all replicas of a node, inside their turns. It must not throw. */
export type ReplicaListener = (hosted: HostedReplica, event: HostedEvent) => void;

/**
 * The replicas of a node. It creates, starts and drops them as the directory says.
 *
 * A replica is created at most once: an empty one under an old id would have forgotten its votes. After a restart the directory may be older
 * than the one that the node has acted on, because the commit index reaches the disk late. So each creation and drop is stored with the
 * directory's ordinal, and no older directory is obeyed. The directory never lists a member again once it has dropped it.
 */
export class ReplicaSet {
  /** True once the replicas may start and calls may be routed. */
  isOpen = false;
  private readonly context: HostingContext;
  /** A group has more than one replica here only while a failed or removed one is being replaced. */
  private readonly byGroup = new Map<GroupId, HostedReplica[]>();
  /** The replicas that the storage does not hold: their creation is not durable yet, or has failed. */
  private readonly unstored = new Set<HostedReplica>();
  /** The replicas that are being created, seeded or dropped. */
  private readonly busy = new Set<HostedReplica>();
  private readonly listeners = new Set<ReplicaListener>();
  private readonly starts: StartQueue;
  private changed: Set<GroupId> | 'all' = 'all';
  private isScheduled = false;
  private isStopped = false;

  constructor(context: HostingContext) {
    this.context = context;
    this.starts = new StartQueue(context.host, context.electionTimeoutMs);
    context.directory.watch((group) => this.noteChange(group));
  }

  /** Reads the stored replicas. Fails if the program lacks one of their state machines, or has changed it. */
  load(): Failure | undefined {
    const checked = new Set<string>();
    for (const stored of this.context.storage.replicas()) {
      const description = decodeDescription(stored);
      if (isFailure(description)) return description;
      const hosted = this.add(description);
      if (checked.has(description.machine)) continue;
      checked.add(description.machine);
      const machine = machineFor(this.context.options, description);
      if (isFailure(machine)) return machine;
      hosted.machine = machine;
    }
    return undefined;
  }

  /** Begins to start the replicas and to follow the directory. Further calls do nothing. */
  open(): void {
    if (this.isOpen || this.isStopped) return;
    this.isOpen = true;
    // Nodes start their replicas in the same order, so that those of one group meet.
    const hosted = [...this.all()].toSorted((a, b) => a.description.group - b.description.group);
    this.reconcile();
    for (const one of hosted) this.startIfComplete(one);
  }

  /** Returns the running replica of a group. If one that had failed runs again beside its replacement, it prefers the leader, then a voter. */
  of(group: GroupId): HostedReplica | undefined {
    const all = this.byGroup.get(group);
    if (all === undefined || all.length === 1) return all?.find(isRunning);
    const running = all.filter(isRunning);
    return running.find(({ isLeader }) => isLeader) ?? running.find(({ staysVoter }) => staysVoter) ?? running[0];
  }

  /** Returns the newest replica of a group, whatever its state. If it is waiting to start, it starts next. */
  wanted(group: GroupId): HostedReplica | undefined {
    const hosted = this.byGroup.get(group)?.reduce((a, b) => (a.member > b.member ? a : b));
    if (hosted !== undefined) this.starts.prefer(hosted);
    return hosted;
  }

  all(): Iterable<HostedReplica> {
    return [...this.byGroup.values()].flat();
  }

  /** Adds a listener, and returns a function that removes it. */
  watch(listener: ReplicaListener): () => void {
    this.listeners.add(listener);
    return () => void this.listeners.delete(listener);
  }

  /**
   * Creates the only replica of a group that is `seeding` on this node, and lets `write` fill its storage, which is closed afterwards. The
   * replica starts once the directory shows the group as complete, and is dropped if the group goes.
   */
  seed(
    group: GroupRecord,
    write: (storage: Storage, machine: StateMachine, done: (failure?: Failure) => void) => void,
    done: (failure?: Failure) => void,
  ): void {
    const { member, genesis } = at(group.replicas, 0);
    const isCurrent = group.seeding?.incarnation === this.context.incarnation && !this.byGroup.has(group.id);
    invariant(isCurrent && genesis !== undefined, 'a group must be seeded once, by the run of the node that reserved it');
    this.create(group, { member, genesis }, (hosted, finish) => {
      if (hosted.machine === undefined || hosted.failure !== undefined) {
        finish();
        return done(hosted.failure);
      }
      const storage = replicaStorage(this.context, hosted.description);
      return write(storage, hosted.machine, (problem) =>
        storage.close((unclosed) => {
          finish();
          done(problem ?? unclosed);
        }),
      );
    });
  }

  /** Stops all replicas. */
  stop(options: StopOptions, done: () => void): void {
    this.isStopped = true;
    joinCallbacks(
      [...this.all()].map((hosted) => (next) => hosted.stop(options, next)),
      done,
    );
  }

  private add(description: HostedReplica['description']): HostedReplica {
    const hosted = new HostedReplica(this.context, description, this.notify, () => this.all());
    this.byGroup.set(description.group, [...(this.byGroup.get(description.group) ?? []), hosted]);
    return hosted;
  }

  private readonly notify: ReplicaListener = (hosted, event) => {
    this.starts.onEvent(hosted, event);
    for (const listener of this.listeners) listener(hosted, event);
  };

  private noteChange(group: GroupId | undefined): void {
    if (group === undefined) this.changed = 'all';
    else if (this.changed !== 'all') this.changed.add(group);
    if (this.isScheduled || !this.isOpen) return;
    this.isScheduled = true;
    this.context.host.endOfTurn(() => {
      this.isScheduled = false;
      this.reconcile();
    });
  }

  private reconcile(): void {
    const { directory, storage } = this.context;
    if (this.isStopped || directory.ordinal < storage.ordinal) return;
    const groups = this.changed === 'all' ? new Set([...directory.groups.keys(), ...this.byGroup.keys()]) : this.changed;
    this.changed = new Set();
    for (const id of groups) this.reconcileGroup(id, directory.groups.get(id));
  }

  private reconcileGroup(id: GroupId, group: GroupRecord | undefined): void {
    const { self } = this.context;
    const present = this.byGroup.get(id) ?? [];
    for (const hosted of present) {
      if (group?.replicas.some(({ member }) => member === hosted.member) === true) this.startIfComplete(hosted);
      else if (!this.busy.has(hosted)) this.drop(hosted);
    }
    if (group === undefined || group.seeding !== undefined) return;
    for (const { member, node, genesis } of group.replicas)
      if (node === self && genesis !== undefined && !present.some((hosted) => hosted.member === member))
        this.create(group, { member, genesis }, (_hosted, finish) => finish());
  }

  private startIfComplete(hosted: HostedReplica): void {
    if (!hosted.mayStart || this.busy.has(hosted)) return;
    const { group, isSeeded } = hosted.description;
    const record = this.context.directory.groups.get(group);
    if (!isSeeded || (record !== undefined && record.seeding === undefined)) this.starts.add(hosted);
  }

  /** Stores a new replica. It is left alone until `created` calls `finish`. */
  private create(
    { id, name, machine: key, seeding }: GroupRecord,
    replica: { readonly member: MemberId; readonly genesis: Config },
    created: (hosted: HostedReplica, finish: () => void) => void,
  ): void {
    const { options, storage, directory } = this.context;
    invariant(
      this.byGroup.get(id)?.some(({ member }) => member === replica.member) !== true,
      'a replica must be created once, or it would forget its votes',
    );
    const machine = createMachine(options, { name, machine: key });
    const stateMachine = isFailure(machine) ? { name: '', version: 0 } : { name: machine.name, version: machine.version };
    const hosted = this.add({ ...replica, group: id, name, machine: key, stateMachine, isSeeded: seeding !== undefined });
    hosted.isFirstLeader = replica.genesis.id === 0 && replica.genesis.voters[0] === replica.member;
    this.busy.add(hosted);
    this.unstored.add(hosted);
    const stored = (problem?: Failure): void => {
      if (problem === undefined) this.unstored.delete(hosted);
      else hosted.fail(problem);
      created(hosted, () => {
        this.busy.delete(hosted);
        this.noteChange(id);
      });
    };
    if (isFailure(machine)) return stored(machine);
    hosted.machine = machine;
    return storage.createReplica(encodeDescription(hosted.description), directory.ordinal, stored);
  }

  private drop(hosted: HostedReplica): void {
    const { storage, directory } = this.context;
    const { group, name } = hosted.description;
    invariant(directory.ordinal >= storage.ordinal, 'an outdated directory must not delete a replica');
    const forget = (problem?: Failure): void => {
      if (problem !== undefined) this.context.log('error', `${problem.code}: cannot delete a replica: ${problem.text}`, name);
      const others = this.byGroup.get(group)?.filter((other) => other !== hosted) ?? [];
      if (others.length === 0) this.byGroup.delete(group);
      else this.byGroup.set(group, others);
      this.busy.delete(hosted);
    };
    this.busy.add(hosted);
    hosted.stop({ handOver: false, deadlineMs: 0 }, () => {
      // A node that is stopping closes its storage next, and drops the replica after its restart.
      if (this.unstored.delete(hosted) || this.isStopped) return forget();
      // The engine goes first: after a crash or a failure, only the stored replica tells the next start that there is data to delete.
      return hosted.clearEngine((problem) =>
        problem !== undefined || this.isStopped ? forget(problem) : storage.dropReplica(hosted.member, directory.ordinal, forget),
      );
    });
  }
}

function isRunning({ state }: HostedReplica): boolean {
  return state === 'running';
}
