import { failure, isFailure } from '@quorate/interface';
import type {
  CoreKind,
  Failure,
  Identity,
  MemberId,
  Recovered,
  ReplicaStorage,
  SharedStorage,
  StateMachine,
  StoredMember,
} from '@quorate/interface';
import type { PlainMachine } from '@quorate/member/internal';
import { DirectoryMachine } from '../directory/directory-machine.ts';
import type { DirectoryView } from '../directory/records.ts';
import type { GroupId } from '../identifiers.ts';
import { decodeDescription } from '../replicas/replica-description.ts';
import type { ReplicaDescription } from '../replicas/replica-description.ts';
import { thrown, waitFor } from './coroutine.ts';
import type { Coroutine } from './coroutine.ts';
import { replayGroup } from './replay-group.ts';
import type { Replay, ReplayOptions } from './replay-group.ts';
import { StoppedEngine } from './stopped-engine.ts';
import type { StoredReplica } from './stored-log.ts';

/** The storage of a stopped node, which is not open. Opening it writes, so it must be a copy or keep its changes in memory. */
export interface StoppedNode {
  /** Names the storage in errors. */
  readonly path: string;
  readonly storage: SharedStorage;
}

/** What a salvage needs to know about a protocol. */
export type KnownCore = Pick<CoreKind<never>, 'protocol' | 'abilities'>;

interface Held {
  readonly node: string;
  readonly path: string;
  /** The node's. */
  readonly identity: Identity;
  readonly storage: SharedStorage;
  readonly description: ReplicaDescription;
}

/** Reads the groups of a cluster from the storages of some of its nodes. It needs no quorum, and its methods throw errors with a `code`. */
export class StoppedNodes {
  readonly names: string[] = [];
  /** Says what was damaged or left out. */
  readonly warnings: string[] = [];
  clusterId = '';
  protocol = '';
  private readonly cores: readonly KnownCore[];
  /** The disk id of each member, as far as the storages know it, and the storage that has told it. */
  private readonly disks = new Map<MemberId, { readonly id: string; readonly path: string }>();
  private history: { readonly id: string; readonly path: string } | undefined;
  private readonly opened: SharedStorage[] = [];
  private readonly held = new Map<GroupId, Held[]>();

  /** If the nodes' protocol is not among `cores`, a log ends where the survivors differ. */
  constructor(cores: readonly KnownCore[] = []) {
    this.cores = cores;
  }

  /** Opens the storages, and returns the newest directory in them. A node creates only replicas that its directory has, so that knows all. */
  *open(nodes: readonly StoppedNode[]): Coroutine<DirectoryView> {
    const replicas: StoredReplica[] = [];
    for (const node of nodes) replicas.push(yield* this.add(node));
    const machine = new DirectoryMachine();
    yield* replayGroup(replicas, {
      abilities: this.abilities(),
      machine,
      warn: (text) => this.warnings.push(`the directory: ${text}`),
    });
    if (machine.nodes.size > 0) return machine;
    const text = `the survivors hold no directory of the cluster. ${[...this.warnings, 'Add another survivor, or restore a backup.'].join('. ')}`;
    throw thrown(failure('E_DATA_DAMAGED', text, 65));
  }

  /**
   * Replays a group into a new state machine. Returns undefined if no node has a replica of it. `machineAt` returns a state machine
   * as the node with that `path` creates it. If that has `durable`, its checkpoint is exported into `machine`, and its engine is not changed.
   */
  *replay(
    { id, name }: { readonly id: GroupId; readonly name: string },
    options: Pick<ReplayOptions, 'machine' | 'onRestored'> & { readonly machineAt?: (path: string) => StateMachine | undefined },
  ): Coroutine<(Replay & { readonly nodes: readonly string[] }) | undefined> {
    const warn = (text: string): void => void this.warnings.push(`${name}: ${text}`);
    const replicas: StoredReplica[] = [];
    for (const { node, path, identity, storage, description } of this.held.get(id) ?? []) {
      const written = description.stateMachine.name;
      if (written !== options.machine.name && (options.machine as Partial<PlainMachine<object>>).adoptName?.(written) !== true)
        throw thrown(failure('E_SERVICE', `${name} holds ${written}, not ${options.machine.name}. Use the nodes' program.`, 78));
      const replica = yield* openReplica(node, storage.storageOf(description.member));
      const own = options.machineAt?.(path);
      const owner = { ...identity, nodeDiskId: identity.diskId, member: description.member };
      if (isFailure(replica)) warn(`the replica of ${node} cannot be read (${replica.code})`);
      else replicas.push({ ...replica, engine: own?.durable && new StoppedEngine(own, own.durable, owner) });
    }
    if (replicas.length === 0) return undefined;
    const replay = yield* replayGroup(replicas, { ...options, abilities: this.abilities(), warn });
    return { ...replay, nodes: replicas.map(({ node }) => node) };
  }

  /** Nothing that was written to the storages is kept, so a failure to close them does not matter. */
  *close(): Coroutine<void> {
    for (const storage of this.opened.splice(0)) yield* waitFor((done) => storage.close(done));
  }

  private abilities(): KnownCore['abilities'] | undefined {
    return this.cores.find(({ protocol }) => protocol === this.protocol)?.abilities;
  }

  private *add({ path, storage }: StoppedNode): Coroutine<StoredReplica> {
    const must = <T>(result: T | Failure): T => {
      if (!isFailure(result)) return result;
      if (result.code === 'E_DATA_LOCKED') throw thrown({ ...result, text: `${path} is in use. Stop that node first.` });
      // The storage's own advice, to replace the node, would destroy what is left of it.
      const text = `${path} is damaged, so leave it out, but keep it as it is. A start would say: "${result.text}"`;
      throw thrown(result.exit === 65 ? { ...result, text } : result);
    };
    const { owner } = must(yield* waitFor<StoredMember | Failure>((done) => storage.readMember?.(done)));
    if (owner === undefined)
      throw thrown(
        failure('E_IDENTITY_MISSING', `${path} has no readable identity file. Pass the data directory of a node.`, 65),
      );
    if (this.clusterId !== '' && this.clusterId !== owner.clusterId) {
      const text = `${path} belongs to the cluster ${owner.clusterId}, and ${this.names[0]} to ${this.clusterId}. Leave one of them out.`;
      throw thrown(failure('E_CLUSTER_ID', text, 78));
    }
    // The format is that of the protocol's own data, which is not read here.
    const expected = { ...owner, formatVersion: 2 ** 31, newDiskId: '' };
    const identity = must(yield* waitFor<Identity | Failure>((done) => storage.open(expected, done)));
    this.opened.push(storage);
    this.checkSameCluster(path, identity);
    this.names.push(owner.name);
    [this.clusterId, this.protocol] = [owner.clusterId, owner.protocol];
    const directory = must(yield* openReplica(owner.name, storage));
    for (const stored of storage.replicas()) {
      const description = must(decodeDescription(stored));
      this.held.set(description.group, [
        ...(this.held.get(description.group) ?? []),
        { node: owner.name, path, identity, storage, description },
      ]);
    }
    return directory;
  }

  /** Clusters that were founded with the same flags have the same id, but other histories. In older data only their disks differ. */
  private checkSameCluster(path: string, { member, diskId, peerDisks, history }: Identity): void {
    const first = history === undefined ? undefined : (this.history ??= { id: history, path });
    if (first !== undefined && first.id !== history) {
      const text = `${path} and ${first.path} belong to different clusters with the same id, whose histories are ${history} and ${first.id}. Leave out the directories of one of them.`;
      throw thrown(failure('E_CLUSTER_ID', text, 78));
    }
    for (const [id, disk] of [...peerDisks, [member, diskId] as const]) {
      const known = this.disks.get(id) ?? { id: disk, path };
      const text = `${path} and ${known.path} belong to different clusters with the same id, or one was wiped. Leave one of them out.`;
      if (known.id !== disk) throw thrown(failure('E_CLUSTER_ID', text, 78));
      this.disks.set(id, known);
    }
  }
}

function* openReplica(node: string, { journal, snapshots }: ReplicaStorage): Coroutine<StoredReplica | Failure> {
  const recovered = yield* waitFor<Recovered | Failure>((done) => journal.open(done));
  return isFailure(recovered) ? recovered : { node, journal, snapshots, recovered };
}
