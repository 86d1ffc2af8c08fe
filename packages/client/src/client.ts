import { checkOptionNames } from '@quorate/interface';
import type { GivenOptions, ReadChoice, ReadLevel } from '@quorate/interface';
import {
  checkBytes,
  checkCallback,
  checkCallOptions,
  checkCommandId,
  checkListenerOptionNames,
  checkMilliseconds,
  checkReadChoice,
  checkReadLevel,
  executeOptionNames,
  readOptionNames,
} from '@quorate/runtime/internal';
import { NativeClient } from './native-client.ts';
import type { ClientStatus } from './client-status.ts';
import type { Done, Operation } from './operation.ts';
import { resolveClientOptions } from './options.ts';
import type { ClientOptions } from './options.ts';

/** The part of an `AbortSignal` that the client uses. */
export interface CancelSignal {
  readonly aborted: boolean;
  addEventListener(type: 'abort', listener: () => void): void;
  removeEventListener(type: 'abort', listener: () => void): void;
}

/** The timeout and cancellation of one call. A command that was already sent may still take effect after either. */
export interface CallOptions {
  readonly signal?: CancelSignal | undefined;
  /** The timeout in milliseconds. Default: the client's `timeoutMs`. */
  readonly timeoutMs?: number | undefined;
}

/** Options of a command. */
export interface ExecuteOptions extends CallOptions {
  /**
   * A text of up to 128 bytes. Only the first command with this id is applied, and repetitions get its reply, also those of other clients.
   * Such a command is not ordered with the client's other pending commands. Older members cause `E_VERSION`. Default: none.
   */
  readonly id?: string | undefined;
}

/** Options of a read. */
export interface ReadOptions extends CallOptions, ReadChoice {
  /** If true, the client sends no commands and no later reads until this read has completed or failed. Default: false. */
  readonly barrier?: boolean | undefined;
}

/**
 * A client of a cluster's native protocol. Calls fail with a `ConsensusError`, whose `outcome` says whether a command may have
 * been applied. An argument of the wrong type causes a `TypeError`.
 */
export interface Client {
  /**
   * Replicates a command and resolves with the state machine's reply, which the caller owns. Do not modify `command` until the
   * promise settles.
   *
   * With sessions, the command is retried until its deadline and applied at most once. After `E_TIMEOUT`, `E_ABORTED`,
   * `E_SESSION_EXPIRED` or `E_LINK_LOST` the outcome may be `unknown`, which means that the command may have been applied or
   * still may be.
   */
  execute(command: Uint8Array, options?: ExecuteOptions): Promise<Uint8Array>;
  /**
   * Reads the state machine, linearizably by default, and retries until the deadline. The outcome of a failed read is always
   * `not-applied`.
   */
  read(request: Uint8Array, options?: ReadOptions): Promise<Uint8Array>;
  /**
   * The callback form of `execute`. `deadlineMs` is a point in the host's monotonic time. `done` is never called synchronously.
   */
  submit(command: Uint8Array, deadlineMs: number, done: Done): void;
  /** The callback form of `read`. */
  query(
    request: Uint8Array,
    options: ReadChoice & { readonly consistency: ReadLevel; readonly deadlineMs: number },
    done: Done,
  ): void;
  /** Returns the state of the connection, and the client's counters. */
  status(): ClientStatus;
  /** Fails all pending operations with `E_STOPPED` and closes the transport. It is safe to call more than once. */
  close(): Promise<void>;
}

const clientReadNames = [...readOptionNames, 'barrier'];
const queryNames = ['deadlineMs', 'consistency', 'after', 'onServed', 'barrier'];

/**
 * Creates a client, which connects in the background. Throws a `ConsensusError` (`E_USAGE`) that lists every invalid option.
 *
 * @example
 * ```ts
 * const client = createClient({
 *   endpoints: ['tcp://127.0.0.1:2378', 'tcp://127.0.0.1:3378'],
 *   transport: tcpTransport({ listen: [] }),
 *   codec: runtimeCodec,
 *   host: nodeHost(),
 * });
 * const reply = await client.execute(new TextEncoder().encode('add 1'), { timeoutMs: 2000 });
 * await client.close();
 * ```
 */
export function createClient(options: GivenOptions<ClientOptions>): Client {
  const resolved = resolveClientOptions(options);
  const machine = new NativeClient(resolved);
  const { host } = resolved;
  if (host.detach === undefined) machine.start();
  else host.detach(() => machine.start());
  const call = (body: Uint8Array, read: ReadOptions | undefined, options: ExecuteOptions): Promise<Uint8Array> => {
    checkBytes(body, read === undefined ? 'command' : 'request');
    checkCallOptions(options, Number.MIN_VALUE);
    if (read === undefined) checkOptionNames('execute', options, executeOptionNames);
    else checkOptionNames('read', options, clientReadNames);
    const id = read === undefined ? options.id : undefined;
    checkCommandId(id);
    const timeoutMs = options.timeoutMs ?? resolved.timeoutMs;
    return settle(machine, { body, read, id, deadlineMs: host.monotonicMs() + timeoutMs, signal: options.signal });
  };
  return {
    execute: async (command, options) => call(command, undefined, options ?? {}),
    read: async (request, options) => call(request, options ?? {}, options ?? {}),
    submit: (command, deadlineMs, done) => {
      checkCall(command, 'command', { deadlineMs, done });
      machine.submit(command, undefined, { deadlineMs, done });
    },
    query: (request, options, done) => {
      checkCall(request, 'request', { deadlineMs: options?.deadlineMs, done });
      checkReadLevel(options.consistency);
      checkReadChoice(checkOptionNames('query', options, queryNames));
      machine.submit(request, options, { deadlineMs: options.deadlineMs, done });
    },
    status: () => machine.status(),
    close(...given: readonly unknown[]) {
      checkListenerOptionNames('close', given[0], []);
      return new Promise((resolve) => machine.close(resolve));
    },
  };
}

interface Call {
  readonly id: string | undefined;
  readonly body: Uint8Array;
  readonly read: ReadOptions | undefined;
  readonly deadlineMs: number;
  readonly signal: CancelSignal | undefined;
}

function settle(machine: NativeClient, { body, read, id, deadlineMs, signal }: Call): Promise<Uint8Array> {
  return new Promise((resolve, reject) => {
    let operation: Operation | undefined;
    const abort = (): void => {
      if (operation !== undefined) machine.cancel(operation);
    };
    const done: Done = (error, result) => {
      signal?.removeEventListener('abort', abort);
      if (error !== undefined) reject(error);
      else resolve(result ?? new Uint8Array(0));
    };
    operation = machine.submit(body, read, { deadlineMs, done, id });
    signal?.addEventListener('abort', abort);
    if (signal?.aborted === true) abort();
  });
}

function checkCall(body: unknown, name: string, caller: { readonly deadlineMs: unknown; readonly done: unknown }): void {
  checkBytes(body, name);
  checkMilliseconds(caller.deadlineMs, 'deadlineMs');
  checkCallback(caller.done, 'done');
}
