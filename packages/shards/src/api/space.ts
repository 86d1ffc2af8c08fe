import { checkOptionNames } from '@quorate/interface';
import { callOptionNames } from '@quorate/runtime/internal';
import type { GroupReadOptions, Placement } from '@quorate/groups';
import { anyValue, consistencyOf, resolvePlacement, untilOf } from '@quorate/groups/internal';
import { toPromise } from '@quorate/replica/internal';
import type { CallOptions } from '@quorate/replica';
import type { PartitionReport } from '../calls/space-admin.ts';
import { finalError } from '../errors.ts';
import type { StepResult } from '../format/fields.ts';
import { endOfKeys } from '../keys.ts';
import { checkOptions } from './check-options.ts';
import { scan } from './scan.ts';
import type { ScanEntry, ScanOptions } from './scan.ts';
import { encodeSettings, partitionInfosOf, spaceInfoOf } from './space-info.ts';
import type { PartitionInfo, Range, SpaceInfo } from './space-info.ts';
import { BoundStep, recordUntil, runSteps } from './steps.ts';
import type { Step, StepOwner, Versioned } from './steps.ts';

/** The condition of a step. */
export interface StepOptions {
  /** The version that the record must have, or 0 if there must be none. Otherwise the call rejects with `E_REFUSED`. Default: any. */
  readonly ifVersion?: number | undefined;
}

/** What `Space.update` changes. An absent field stays as it is. */
export interface SpaceUpdate {
  readonly placement?: Placement;
  /** Replaces the settings. */
  readonly settings?: unknown;
}

/** The options of `Space.update`. */
export interface UpdateOptions extends CallOptions {
  /** The revision that the space must have. Otherwise the call rejects with `E_CONFLICT`. Default: any. */
  readonly ifRevision?: number | undefined;
}

/**
 * An ordered map that is spread over partitions. It may be called at any node. Calls wait for locks and splits, and reject with a
 * `ConsensusError`, whose `outcome` says whether a command may have taken effect: those of a group, `E_NO_SPACE` once the space is dropped,
 * and `E_CONFLICT` if a key stays locked until the timeout. The default timeout is 5 000 ms.
 */
export interface Space<RecordKey = string, Value = unknown, Command = unknown, Reply = unknown> {
  readonly name: string;
  /** Applies a command to one record, and resolves with the function's `reply`. It fails like a transaction of one step. */
  execute(key: RecordKey, command: Command, options?: CallOptions & StepOptions): Promise<Reply>;
  /** Reads one record and its version. A `local` read needs no quorum, ignores locks, and may be stale. */
  read(key: RecordKey, options?: GroupReadOptions): Promise<Versioned<Value>>;
  /** Iterates over a range in the order of the keys. Each page shows one moment, but the whole does so only in a `snapshot`. */
  scan(options?: ScanOptions<RecordKey>): AsyncIterableIterator<ScanEntry<RecordKey, Value>>;
  /** Returns a step for `transact` that applies a command to a record. Do not modify a command in bytes afterwards. */
  step(key: RecordKey, command: Command, options?: StepOptions): Step<Reply>;
  /** Returns a step for `transact` or `readTogether` that reads a record. */
  key(key: RecordKey, options?: StepOptions): Step<Versioned<Value>>;
  /** Returns the space as this node's copy of the directory has it. Throws `E_NO_SPACE` once it is dropped. */
  info(): SpaceInfo;
  /** Changes the settings or the placement, and resolves without waiting for moves. It needs a quorum of the directory. */
  update(change: SpaceUpdate, options?: UpdateOptions): Promise<void>;
  /** Lists the partitions in the order of their keys. It needs no quorum. */
  partitions(options?: CallOptions): Promise<PartitionInfo<RecordKey>[]>;
  /**
   * Returns the ranges whose partitions this node leads now, so that nodes can divide background work such as expiry. This is no lock: for a
   * moment, two nodes may get a key, or none.
   */
  ledRanges(): Range<RecordKey>[];
}

/** The type of a space of one of the kinds in the option `records`. */
export type SpaceOf<Kind> = Kind extends { readonly encoding: string }
  ? Space<Uint8Array, Uint8Array, Uint8Array, Uint8Array | undefined>
  : Kind extends { readonly apply: (record: infer Value, command: infer Command, context: never) => infer Result }
    ? Space<string, Exclude<Value, undefined>, Command, ReplyOf<Result>>
    : never;

type ReplyOf<Result> = Result extends { readonly refuse: object | string | number | boolean | null }
  ? never
  : 'reply' extends keyof Result
    ? Result['reply']
    : undefined;

const stepOptions = ['ifVersion'];
const executeOptions = [...callOptionNames, ...stepOptions];
export const readOptions: readonly string[] = [...callOptionNames, 'consistency'];
const changeRules = { placement: anyValue, settings: anyValue };
const updateRules = { ifRevision: { wholeFrom: 1 }, timeoutMs: anyValue, signal: anyValue };

/** The space behind each handle. */
export const ownerOf: WeakMap<object, StepOwner> = new WeakMap();

/** Creates the handle of a space. It belongs to this one space, and not to a later one of the same name. */
export function spaceHandle(owner: StepOwner): Space<unknown> {
  const { shards, id, name, encoding } = owner;
  const { node, records, admin } = shards;
  const bind = (
    key: unknown,
    command: Uint8Array | undefined,
    options: StepOptions | undefined,
    allowed: readonly string[],
  ): BoundStep => {
    checkOptionNames('record call', options, allowed);
    return new BoundStep(owner, key, command, options?.ifVersion);
  };
  const handle: Space<unknown> = {
    name,
    step: (key, command, options) => bind(key, encoding.encodeCommand(command), options, stepOptions) as never,
    key: (key, options) => bind(key, undefined, options, stepOptions) as never,
    execute: async (key, command, options) =>
      (await runSteps(shards, [bind(key, encoding.encodeCommand(command), options, executeOptions)], options))[0],
    async read(key, options) {
      const step = bind(key, undefined, options as StepOptions | undefined, readOptions);
      const settings = { until: recordUntil(shards, options), isLocal: consistencyOf(options) === 'local' };
      return step.decode(
        await toPromise<StepResult>((done) => records.read(step, settings, done), false, options),
      ) as Versioned<unknown>;
    },
    scan: (options) => scan(owner, (query, done) => records.readPage(id, query, done), options),
    info() {
      const record = node.directory.spaces.get(id);
      if (record === undefined) throw finalError('shut');
      return spaceInfoOf(record);
    },
    async update(change, options) {
      const { placement, settings } = checkOptions('update', changeRules, change);
      const { ifRevision } = checkOptions('update', updateRules, options);
      const fields = { space: id, ifRevision, placement: placement && resolvePlacement(placement) };
      const command = { ...fields, settings: settings === undefined ? undefined : encodeSettings(settings) };
      await toPromise<void>((done) => admin.update(command, untilOf(node, options), done), true, options);
    },
    partitions: async (options) =>
      partitionInfosOf(
        await toPromise<PartitionReport[]>(
          (done) => admin.partitions(id, untilOf(node, checkOptionNames('partitions', options, callOptionNames)), done),
          false,
          options,
        ),
        encoding,
      ),
    ledRanges: () =>
      node.directory.partitionsOf(id).flatMap((group) => {
        const { hosted, machine } = shards.partitions.of(group.id) ?? {};
        if (hosted?.isLeader !== true || machine?.state.isOpen !== true) return [];
        const { start, end } = machine.state;
        if (start === end) return [];
        return { start: encoding.decodeKey(start), ...(end !== endOfKeys && { end: encoding.decodeKey(end) }) };
      }),
  };
  ownerOf.set(handle, owner);
  return handle;
}
