import { argumentError, checkOptionNames, describeValue } from '@quorate/interface';
import type { OptionRule } from '@quorate/interface';
import type { GroupReadOptions, Placement } from '@quorate/groups';
import { anyValue, consistencyOf, isName, resolvePlacement, untilOf } from '@quorate/groups/internal';
import type { SpaceRecord } from '@quorate/groups/assembly';
import { toPromise } from '@quorate/replica/internal';
import type { CallOptions } from '@quorate/replica';
import { callOptionNames } from '@quorate/runtime/internal';
import { finalError, notApplied } from '../errors.ts';
import type { Shards } from '../start-shards.ts';
import { checkOptions } from './check-options.ts';
import { encodingOf } from './record-kinds.ts';
import type { RecordKinds } from './record-kinds.ts';
import { snapshot } from './snapshot.ts';
import type { Snapshot, SnapshotOptions } from './snapshot.ts';
import { spaceHandle } from './space.ts';
import type { Space, SpaceOf } from './space.ts';
import { encodeSettings, spaceInfoOf } from './space-info.ts';
import type { SpaceInfo } from './space-info.ts';
import { readTogether, transact } from './steps.ts';
import type { ResultsOf, Step, Versioned } from './steps.ts';

/** The options of `createSpace`. */
export interface CreateSpaceOptions<Kind extends string = string> extends CallOptions {
  /** The key of the space's kind of record in the option `records`. */
  readonly records: Kind;
  /** Where the replicas of each partition should be. Default: `{}`. */
  readonly placement?: Placement | undefined;
  /** Plain data of up to 65 536 characters that every node can read without a call, such as a schema. Default: null. */
  readonly settings?: unknown;
  /** True to reject with `E_SPACE_EXISTS` if the space exists. Default: false. */
  readonly exclusive?: boolean | undefined;
}

/** The calls for spaces, which work at any node. Those that manage spaces need a quorum of the directory, and time out after 30 000 ms. */
export interface SpaceCalls<Kinds extends RecordKinds = RecordKinds> {
  /**
   * Creates a space, and resolves with its handle once it serves calls. If it exists with the same kind of record, nothing changes. Rejects with
   * `E_SPACE_EXISTS` if it has another kind, and with `E_PLACEMENT` if the nodes cannot meet the placement.
   */
  createSpace<Kind extends keyof Kinds & string>(name: string, options: CreateSpaceOptions<Kind>): Promise<SpaceOf<Kinds[Kind]>>;
  /**
   * Resolves with the handle of an existing space, or rejects with `E_NO_SPACE`. With the consistency `local` it trusts this node's copy of the
   * directory if that has the space, and so needs no quorum.
   */
  openSpace<Kind extends keyof Kinds & string>(
    name: string,
    options: GroupReadOptions & { readonly records: Kind },
  ): Promise<SpaceOf<Kinds[Kind]>>;
  /** Lists the spaces by name. */
  listSpaces(options?: CallOptions): Promise<SpaceInfo[]>;
  /**
   * Deletes a space with all its records, once the transactions in it have ended. `force` does not wait for that, and is for a space that has
   * lost a partition for good: **a transaction that is under way may then be lost, or applied only in part, in the other spaces**. With
   * `ifUnchanged`, a result of `space.info()`, it rejects with `E_CONFLICT` if the space has been updated or replaced since.
   */
  dropSpace(name: string, options?: CallOptions & { readonly force?: boolean; readonly ifUnchanged?: SpaceInfo }): Promise<void>;
  /**
   * Runs up to 10 000 steps on different keys, in any spaces, atomically and strictly serialisably, and resolves with their results. It tries
   * again after conflicts until its timeout (default 5 000 ms), and then rejects with `E_CONFLICT`. Rejects with `E_REFUSED` if a step is
   * refused, with `E_STATE_MACHINE` if a record function throws, with `E_QUOTA` if a full node would grow, and with `E_TOO_LARGE`. Nothing has
   * changed then. If an error's `outcome` is `unknown`, either all steps take effect or none.
   */
  transact<const Steps extends readonly Step[]>(steps: Steps, options?: CallOptions): Promise<ResultsOf<Steps>>;
  /** Reads the keys from `space.key` as they all were at one moment during the call. It takes locks only if they keep changing. */
  readTogether<const Steps extends readonly Step<Versioned<unknown>>[]>(
    keys: Steps,
    options?: CallOptions,
  ): Promise<ResultsOf<Steps>>;
  /**
   * Resolves with a read-only view of whole spaces, as they all were at one moment during the call. If they keep changing, all nodes pause
   * new writes to them briefly, so it suits exports and reports, not every request. It needs a quorum of the directory and of each
   * partition. Rejects with `E_UNAVAILABLE` or `E_CONFLICT` at the timeout, and with `E_VERSION` while a node runs a release without snapshots.
   *
   * @example
   * ```ts
   * await using snapshot = await node.snapshot([accounts]);
   * for await (const { key, record } of snapshot.spaces[0].scan()) console.log(key, record);
   * ```
   */
  snapshot<const Spaces extends readonly Space<unknown>[]>(spaces: Spaces, options?: SnapshotOptions): Promise<Snapshot<Spaces>>;
}

const flag = { oneOf: [true, false] };
const info = {
  words: 'a result of space.info()',
  accepts: (given: unknown) =>
    [(given as SpaceInfo | null)?.id, (given as SpaceInfo | null)?.revision].every(Number.isSafeInteger),
};

export function spaceCalls(shards: Shards, kinds: RecordKinds): SpaceCalls {
  const { node, admin } = shards;
  const records = {
    words: `a key of the option "records" of openNode, which has ${Object.keys(kinds).join(', ') || 'none'}`,
    accepts: (kind: unknown) => typeof kind === 'string' && Object.hasOwn(kinds, kind),
  };
  const handleOf = ({ id, name, kind }: SpaceRecord): never =>
    spaceHandle({ shards, id, name, encoding: encodingOf(kinds[kind] as RecordKinds[string]) }) as never;
  return {
    async createSpace(name, given) {
      const options = resolve('createSpace', { records, placement: anyValue, settings: anyValue, exclusive: flag }, given);
      const { placement, settings = null, exclusive = false } = options;
      const space = {
        name: spaceName(name),
        kind: options.records,
        placement: resolvePlacement(placement),
        settings: encodeSettings(settings),
        exclusive,
      };
      return handleOf(await toPromise<SpaceRecord>((done) => admin.create(space, untilOf(node, options), done), true, options));
    },
    async openSpace(name, given) {
      const options = resolve('openSpace', { records, consistency: anyValue }, given);
      const isLocal = consistencyOf(options) === 'local';
      const space = await toPromise<SpaceRecord>(
        (done) => admin.find(spaceName(name), isLocal, untilOf(node, options), done),
        false,
        options,
      );
      if (space.isDropping === true) throw finalError('shut');
      if (space.kind === options.records) return handleOf(space);
      throw notApplied(
        'E_USAGE',
        `the space ${JSON.stringify(name)} has the records ${space.kind}, not ${options.records}. Correct the option "records".`,
      );
    },
    listSpaces: async (options) =>
      (
        await toPromise<SpaceRecord[]>(
          (done) => admin.list(untilOf(node, checkOptionNames('listSpaces', options, callOptionNames)), done),
          false,
          options,
        )
      ).map(spaceInfoOf),
    async dropSpace(name, given) {
      const options = resolve('dropSpace', { force: flag, ifUnchanged: info }, given);
      const { force = false, ifUnchanged } = options;
      await toPromise<void>(
        (done) => admin.drop(spaceName(name), { ...untilOf(node, options), force, ifUnchanged }, done),
        true,
        options,
      );
    },
    transact: (steps, options) => transact(shards, steps, options) as never,
    readTogether: (keys, options) => readTogether(shards, keys, options) as never,
    snapshot: (spaces, options) => snapshot(shards, spaces, options) as never,
  };
}

function resolve<Options extends CallOptions>(
  of: string,
  own: Readonly<Record<string, OptionRule>>,
  given: Options | undefined,
): Options {
  return checkOptions(of, { ...own, timeoutMs: anyValue, signal: anyValue }, given);
}

function spaceName(name: unknown): string {
  if (isName(name)) return name;
  const got = typeof name === 'string' ? `${name.length} characters` : describeValue(name);
  throw argumentError(`the name of a space must be a string of 1 to 255 characters, got ${got}.`);
}
