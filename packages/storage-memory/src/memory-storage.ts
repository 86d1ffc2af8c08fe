import { describeMachine, failure, invariant, isSameMachine, resolveOptions, withoutPeers } from '@quorate/interface';
import type {
  GivenOptions,
  Config,
  ExpectedIdentity,
  Failure,
  Host,
  Identity,
  IncarnationHistory,
  Journal,
  MachineName,
  MemberId,
  OptionTable,
  QuorumSizes,
  RepairRecord,
  SnapshotStore,
  Storage,
  StorageMark,
  StoredMember,
} from '@quorate/interface';
import { createMemoryJournal } from './memory-journal.ts';
import type { MemorySync } from './memory-journal.ts';
import { memoryMedium } from './memory-medium.ts';
import type { MemoryContent, MemoryMedium } from './memory-medium.ts';
import { createMemorySnapshots } from './memory-snapshots.ts';

/** The options of {@link memoryStorage}. */
export interface MemoryStorageOptions {
  /**
   * The medium that holds the data. Default: a new one, which no other storage can open. Pass the same medium to the next storage to
   * simulate a restart.
   */
  readonly medium?: MemoryMedium;
  /** Required only with `sync: 'turn'`. */
  readonly host: Pick<Host, 'endOfTurn'>;
  /** `inline` (default): writes are durable before `flush` returns. `turn`: at the end of the turn, so that a crash can happen before. */
  readonly sync?: MemorySync;
}

/** The defaults of {@link MemoryStorageOptions}. */
export const defaultMemoryStorageOptions: { readonly sync: MemorySync } = { sync: 'inline' };

/**
 * Creates an in-memory storage for one member. Its data lasts as long as its medium. Create a new storage for each simulated
 * start. Throws `RangeError` (`E_USAGE`) on invalid options.
 *
 * @example
 * ```ts
 * const member = await openMember({ name, members, state, storage: memoryStorage() });
 * ```
 */
export function memoryStorage(options: GivenOptions<Partial<MemoryStorageOptions>> = {}): Storage {
  return new MemoryStorage(resolveMemoryOptions('memoryStorage', options));
}

/** `isVolatile` is true if the caller has passed no medium, and so cannot give it to a later storage. */
export type ResolvedMemoryOptions = Required<MemoryStorageOptions> & { readonly isVolatile: boolean };

/** Checks the options of the function named `of`, and fills in the defaults. */
export function resolveMemoryOptions(of: string, options: GivenOptions<Partial<MemoryStorageOptions>>): ResolvedMemoryOptions {
  const medium = memoryMedium();
  const defaults = { ...defaultMemoryStorageOptions, medium, host: noHost };
  const resolved = resolveOptions<Required<MemoryStorageOptions>>({ ...table, of, defaults }, options);
  return { ...resolved, isVolatile: resolved.medium === medium };
}

const noHost = { endOfTurn: () => invariant(false, 'an inline sync needs no host') };

const table: Pick<OptionTable<Required<MemoryStorageOptions>>, 'rules' | 'contradictions'> = {
  contradictions: ({ sync, host }) => (sync === 'turn' && host === noHost ? ['sync "turn" needs host, such as webHost()'] : []),
  rules: {
    medium: { words: 'the result of memoryMedium()', accepts: (value) => (value as Partial<MemoryMedium>).content !== undefined },
    host: { having: ['endOfTurn'] },
    sync: { oneOf: ['inline', 'turn'] },
  },
};

/** The storage of a plain member. The shared storage extends it, and replaces its journal. */
export class MemoryStorage implements Storage {
  readonly isVolatile: boolean;
  protected readonly isShared: boolean = false;
  readonly #options: Required<MemoryStorageOptions>;
  #journal: Journal | undefined;
  #snapshots: SnapshotStore | undefined;
  #ownerId = -1;

  constructor(options: ResolvedMemoryOptions) {
    this.isVolatile = options.isVolatile;
    this.#options = options;
  }

  get journal(): Journal {
    invariant(this.#journal !== undefined, 'the storage is not open');
    return this.#journal;
  }

  get snapshots(): SnapshotStore {
    invariant(this.#snapshots !== undefined, 'the storage is not open');
    return this.#snapshots;
  }

  readMember(done: (member: StoredMember | Failure) => void): void {
    const { identity, genesis, marks } = this.#options.medium.content;
    done({ owner: identity, genesis, marks: [...marks] });
  }

  rememberGenesis(genesis: Config, done: (failed?: Failure) => void): void {
    this.#options.medium.content.genesis = genesis;
    done();
  }

  setMark(mark: StorageMark, isSet: boolean, done: (failed?: Failure) => void): void {
    const { marks } = this.#options.medium.content;
    if (isSet) marks.add(mark);
    else marks.delete(mark);
    done();
  }

  readRepair(done: (record: RepairRecord | undefined) => void): void {
    done(this.#options.medium.content.repair);
  }

  writeRepair(record: RepairRecord, done: (failed?: Failure) => void): void {
    const { content } = this.#options.medium;
    if (content.locked && this.#ownerId !== content.ownerId) return done(inUse);
    content.repair = record;
    return done();
  }

  /** Nobody could look at the old data, so it is dropped. */
  setAside(_label: number, done: (failed?: Failure) => void): void {
    const { content } = this.#options.medium;
    if (content.locked) return done(inUse);
    Object.assign(content, memoryMedium().content, { ownerId: content.ownerId, repair: content.repair });
    return done();
  }

  open(given: ExpectedIdentity, done: (identity: Identity | Failure) => void): void {
    const { content } = this.#options.medium;
    const first = content.formatVersion === unboundFormat ? content.identity : undefined;
    const expected = first === undefined ? given : { ...given, protocol: first.protocol, formatVersion: unboundFormat };
    if (content.locked) return done(inUse);
    const wrong = otherKind(content, this.isShared) ?? disagreement(content.identity, content.formatVersion, expected);
    if (wrong !== undefined) return done(wrong);
    content.locked = true;
    this.#ownerId = ++content.ownerId;
    const { clusterId, member, name, protocol, formatVersion, newDiskId } = expected;
    const known = content.identity;
    // An existing medium that records no state machine gets one later, through `rememberMachine`, once its content has been
    // checked.
    const machine = known === undefined ? expected.machine : known.machine;
    const identity: Identity = {
      ...known,
      clusterId,
      member,
      name,
      protocol,
      diskId: known?.diskId ?? newDiskId,
      incarnation: (known?.incarnation ?? 0) + 1,
      peerDisks: known?.peerDisks ?? new Map(),
      ...(machine === undefined ? {} : { machine }),
    };
    content.identity = identity;
    content.formatVersion = formatVersion;
    this.#journal = this.createJournal(content);
    this.#snapshots = createMemorySnapshots(content);
    done(identity);
  }

  protected createJournal(content: MemoryContent): Journal {
    return createMemoryJournal(content, this.#options);
  }

  rememberPeer(peer: MemberId, diskId: string, done: (failed?: Failure) => void, peerFeatures?: Identity['peerFeatures']): void {
    const { content } = this.#options.medium;
    const { identity } = content;
    invariant(identity !== undefined && this.#ownerId === content.ownerId, 'the storage is not open');
    content.identity = {
      ...identity,
      peerDisks: new Map([...identity.peerDisks, [peer, diskId]]),
      ...(peerFeatures && { peerFeatures }),
    };
    done();
  }

  forgetPeers(peers: readonly MemberId[], done: (failed?: Failure) => void): void {
    const { identity, met } = this.#options.medium.content;
    for (const peer of peers) met.delete(peer);
    this.#amend(identity === undefined ? {} : withoutPeers(identity, peers), done);
  }

  rememberMachine(machine: MachineName, done: (failed?: Failure) => void): void {
    this.#amend({ machine }, done);
  }

  rememberQuorumSizes(quorumSizes: readonly QuorumSizes[], done: (failed?: Failure) => void): void {
    this.#amend({ quorumSizes }, done);
  }

  rememberHistory(id: string, isAgreed: boolean, done: (failed?: Failure) => void): void {
    this.#amend(isAgreed ? { history: id } : { historyCandidate: id }, done);
  }

  unbindProtocol(done: (failed?: Failure) => void): void {
    this.#options.medium.content.formatVersion = unboundFormat;
    this.#amend({}, done);
  }

  rememberCluster(clusterId: string, done: (failed?: Failure) => void): void {
    this.#amend({ clusterId }, done);
  }

  #amend(fields: Partial<Identity>, done: (failed?: Failure) => void): void {
    const { content } = this.#options.medium;
    invariant(content.identity !== undefined && this.#ownerId === content.ownerId, 'the storage is not open');
    content.identity = { ...content.identity, ...fields };
    done();
  }

  readLives(done: (lives: readonly IncarnationHistory[] | undefined | Failure) => void): void {
    done(this.#options.medium.content.lives);
  }

  writeLives(lives: readonly IncarnationHistory[], done: (failed?: Failure) => void): void {
    const { content } = this.#options.medium;
    invariant(this.#ownerId === content.ownerId, 'the storage is not open');
    content.lives = lives;
    done();
  }

  close(done: (failed?: Failure) => void): void {
    const { content } = this.#options.medium;
    const release = (failed?: Failure): void => {
      // After a crash this storage no longer owns the medium.
      if (this.#ownerId === content.ownerId) content.locked = false;
      done(failed);
    };
    if (this.#journal === undefined) release();
    else this.#journal.close(release);
  }
}

function otherKind(content: MemoryContent, isShared: boolean): Failure | undefined {
  if (content.identity === undefined || isShared === (content.shared !== undefined)) return undefined;
  const [kind, opener] = isShared ? ['a plain member', 'memoryStorage'] : ['a node', 'memorySharedStorage'];
  const text = `the in-memory disk (the option "medium") holds the data of ${kind}. Open it with ${opener}, or create a new one with memoryMedium().`;
  return failure('E_DATA_KIND', text, 78);
}

/** The format version after `unbindProtocol`. */
const unboundFormat = Number.MAX_SAFE_INTEGER;

function disagreement(known: Identity | undefined, formatVersion: number, expected: ExpectedIdentity): Failure | undefined {
  if (known === undefined) return undefined;
  const refuse = (code: string, field: string, values: readonly [unknown, unknown]): Failure =>
    failure(
      code,
      `the in-memory disk (the option "medium") was created with other settings (its ${field} is ${String(values[0])}, expected ${String(values[1])}). Create a new one with memoryMedium().`,
      78,
    );
  if (known.machine !== undefined && expected.machine !== undefined && !isSameMachine(known.machine, expected.machine))
    return refuse('E_SERVICE', 'service', [describeMachine(known.machine), describeMachine(expected.machine)]);
  if (known.protocol !== expected.protocol) return refuse('E_PROTOCOL', 'protocol', [known.protocol, expected.protocol]);
  if (formatVersion > expected.formatVersion)
    return refuse('E_VERSION', 'protocol format', [formatVersion, expected.formatVersion]);
  if (known.clusterId !== expected.clusterId) return refuse('E_CLUSTER_ID', 'cluster id', [known.clusterId, expected.clusterId]);
  if (known.member !== expected.member) return refuse('E_MEMBER_ID', 'member', [known.member, expected.member]);
  return undefined;
}

const inUse = failure(
  'E_DATA_LOCKED',
  {
    fact: 'the in-memory disk (the option "medium") is in use by another open storage.',
    advice: 'Close that storage first, or call medium.crash().',
  },
  78,
);
