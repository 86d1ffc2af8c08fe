import { decodeText, describeValue, encodeText, isBytes } from '@quorate/interface';
import type { Stamp } from '@quorate/interface';
import { isPromise } from '@quorate/runtime/internal';
import { plainProblem } from '@quorate/member/internal';
import { endOfKeys } from '../keys.ts';
import type { Key } from '../keys.ts';
import type { PartitionView, RecordChange, RecordFunction } from '../partition/record-function.ts';
import { byteEncoding, plainEncoding } from './encodings.ts';
import type { Encoding } from './encodings.ts';

/** What a record function knows besides the record and the command. It is the same on every replica. */
export interface RecordContext<RecordKey = string> {
  readonly key: RecordKey;
  /** The wall-clock time of the partition's leader when it proposed the command. It may jump, and differs between partitions. */
  readonly wallMs: number;
  /** The version of the function that all replicas of the partition support. A newer function must behave like that one. */
  readonly version: number;
  /** The highest `generation` that a result has had in this partition, or 0. Splits pass it on, so it never falls for a key. */
  readonly generation?: number;
  /** The key before which the partition ends, or undefined in the last one. A raised generation holds from `key` up to here. */
  readonly partitionEnd?: RecordKey | undefined;
}

/** What a command does to its record. Without `record`, `delete` and `refuse`, it leaves the record as it is. */
export interface RecordResult<Value, Reply = unknown, Reason = unknown> {
  /** The new record, of at most 1 MiB. */
  readonly record?: Value | undefined;
  /** True to delete the record. */
  readonly delete?: boolean | undefined;
  /** What the caller gets. */
  readonly reply?: Reply | undefined;
  /** A reason to refuse the command. That cancels its whole transaction, and the caller gets `E_REFUSED`. */
  readonly refuse?: Reason | undefined;
  /**
   * Raises `context.generation` to this whole number once the partition accepts its steps, even if another partition cancels the
   * transaction. With it a function can refuse commands that were made for outdated settings. Default: it stays as it is.
   */
  readonly generation?: number | undefined;
}

/** A kind of record whose keys are strings, and whose records, commands and replies are plain data: whatever JSON can hold. */
export interface RecordKind<Value, Command, Reply = unknown> {
  /** Raise it when `apply` changes what it does, and choose the behaviour by `context.version`. Default 1. */
  readonly version?: number;
  /**
   * If true, the leader tries each command before it proposes it, and fails one that overflows the stack with `E_STATE_MACHINE`. Turn it
   * off to save that time only if no input can make `apply` recurse deeply or spread a long list. Default true.
   */
  readonly trial?: boolean;
  /**
   * Computes what a command does to a record, which is undefined if there is none. It must be a pure function: it runs on every replica, and
   * again after each conflict. If it throws, nothing changes and the caller gets `E_STATE_MACHINE`. A stack overflow that the `trial`
   * has missed stops the partition's replicas, because it may not happen on all of them: correct the function then, and restart the nodes.
   */
  apply(record: Value | undefined, command: Command, context: RecordContext): RecordResult<Value, Reply>;
}

/** A kind of record whose keys, records, commands, replies and reasons are bytes. */
export interface ByteRecordKind {
  readonly encoding: 'bytes';
  /** As for a {@link RecordKind}. */
  readonly version?: number;
  /** As for a {@link RecordKind}. */
  readonly trial?: boolean;
  /** As for a {@link RecordKind}. It must not modify the bytes that it is given. */
  apply(
    record: Uint8Array | undefined,
    command: Uint8Array,
    context: RecordContext<Uint8Array>,
  ): RecordResult<Uint8Array, Uint8Array, Uint8Array>;
}

/** The kinds of records that a node can hold, by name. Each is a {@link RecordKind} or a {@link ByteRecordKind}. */
export type RecordKinds = Readonly<
  Record<
    string,
    (KindWithKeys<string> & { readonly encoding?: undefined }) | (KindWithKeys<Uint8Array> & { readonly encoding: string })
  >
>;

/** Accepts any type of record and command, but gives `context` its type and checks the result. */
interface KindWithKeys<RecordKey> {
  readonly version?: number;
  readonly trial?: boolean;
  readonly apply: (record: never, command: never, context: RecordContext<RecordKey>) => RecordResult<unknown>;
}

type AnyKind = RecordKinds[string];

export function encodingOf({ encoding }: AnyKind): Encoding {
  return encoding === 'bytes' ? byteEncoding : plainEncoding;
}

class Context implements RecordContext<unknown> {
  readonly wallMs: number;
  readonly version: number;
  readonly generation: number;
  readonly #partition: PartitionView;
  readonly #key: Key;
  readonly #encoding: Encoding;

  constructor(key: Key, encoding: Encoding, { wallMs, version = 1 }: Stamp, partition: PartitionView) {
    this.#partition = partition;
    this.generation = partition.generation;
    this.#key = key;
    this.#encoding = encoding;
    this.wallMs = wallMs;
    this.version = version;
  }

  get key(): unknown {
    return this.#encoding.decodeKey(this.#key);
  }

  /** A slice that is on its way to another partition has taken its generation along, so it does not count. */
  get partitionEnd(): unknown {
    const { servedEnd } = this.#partition;
    return servedEnd === endOfKeys ? undefined : this.#encoding.decodeKey(servedEnd);
  }
}

const fields = new Set(['record', 'delete', 'reply', 'refuse', 'generation']);

/** Turns a program's kind of record into the function that partitions call. */
export function recordFunctionOf(name: string, kind: AnyKind): RecordFunction {
  const encoding = encodingOf(kind);
  const isPlain = encoding === plainEncoding;
  const encode = isPlain ? plainField : byteField;
  const decode = (bytes: Uint8Array | undefined): unknown => (isPlain && bytes ? JSON.parse(decodeText(bytes) ?? '') : bytes);
  const given = kind as RecordKind<unknown, unknown>;
  return {
    name: `${isPlain ? 'records' : 'byte-records'}/${name}`,
    version: kind.version ?? 1,
    apply(record, command, key, stamp, partition): RecordChange {
      const context = new Context(key, encoding, stamp, partition) as RecordContext;
      const result = checked(given.apply(decode(record), decode(command), context));
      if (result.refuse !== undefined) return { refusal: encode(result.refuse, 'refuse') };
      return {
        record: result.delete === true ? null : encode(result.record, 'record'),
        reply: encode(result.reply, 'reply'),
        generation: result.generation,
      };
    },
  };
}

/** A function that returns the record itself is the likely mistake, and would otherwise change nothing without notice. */
function checked(result: unknown): RecordResult<unknown> {
  const advice = 'It must return an object with record, delete, reply or refuse, and must not be async';
  // The caller gets the error below. Unhandled, a rejection would end every node's process, and again at each restart.
  if (isPromise(result)) result.then(undefined, () => {});
  if (typeof result !== 'object' || result === null || Array.isArray(result) || isBytes(result) || 'then' in result)
    throw new TypeError(`apply returned ${describeValue(result)}. ${advice}`);
  for (const field in result) if (!fields.has(field)) throw new TypeError(`apply returned the field ${field}. ${advice}`);
  const { record, delete: isDeleted, generation = 0 } = result as RecordResult<unknown>;
  if (!Number.isSafeInteger(generation) || generation < 0)
    throw new TypeError('apply returned an invalid generation. Return a whole number from 0');
  if (isDeleted === true && record !== undefined)
    throw new TypeError('apply returned both record and delete. Return one of them');
  return result;
}

function plainField(value: unknown, field: string): Uint8Array | undefined {
  if (value === undefined) return undefined;
  const problem = plainProblem(value, 'command', field);
  if (problem !== undefined) throw new TypeError(`${problem}. apply may return only JSON values`);
  return encodeText(JSON.stringify(value));
}

/** Copies the bytes, which may be a view of the command or a buffer that the function uses again. */
function byteField(value: unknown, field: string): Uint8Array | undefined {
  if (value === undefined || isBytes(value)) return value && new Uint8Array(value);
  throw new TypeError(`${field} is ${describeValue(value)}. apply of records in bytes must return a Uint8Array there`);
}
