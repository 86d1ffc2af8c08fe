import type { Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { argumentError, checkOptionNames, ConsensusError } from '@quorate/interface';
import { checkCallOptions } from '@quorate/runtime/internal';
import { defaultReplicaLimits } from '@quorate/replica';
import type { CapturedState, Replica } from '@quorate/replica';
import { encodeBackup, idInfo, snapshotChunks } from './backup-format.ts';
import type { BackupFormat, BackupInfo } from './backup-format.ts';

/** Options of an online backup. */
export interface BackupOptions {
  /**
   * `linearizable` (default): the backup has every write that was acknowledged before the call, which needs a majority. `local`: it has what
   * this member has applied; use it after the loss of a majority.
   */
  readonly consistency?: 'linearizable' | 'local' | undefined;
  /**
   * How long to wait for a majority, in milliseconds. It does not limit the transfer itself. Default: `requestTimeoutMs` of
   * `defaultReplicaLimits`.
   */
  readonly timeoutMs?: number | undefined;
}

/**
 * The chunks of a backup file; the consumer may keep them. Iterate over them once, or call `close`: until then the member retains
 * the state as it was when the backup began.
 */
export interface BackupStream extends AsyncIterable<Uint8Array> {
  readonly info: BackupInfo;
  close(): void;
}

/**
 * A state machine may be unable to free old versions while a backup is open, so a receiver that stalls for this long is cut off.
 */
const stallMs = 60_000;

/**
 * Starts a backup of a running member. The backup is a point-in-time view, which is read in small steps while the member keeps
 * applying commands. Rejects with a `ConsensusError`, such as `E_TIMEOUT` if there is no majority. `nowMs` is the time of
 * the replica's host, if that has another clock than the process.
 */
export async function openBackup(
  replica: Pick<Replica, 'status'> & Partial<Pick<Replica, 'capture'>>,
  options: BackupOptions & { readonly format?: BackupFormat } = {},
  nowMs: number = performance.now(),
): Promise<BackupStream> {
  checkCallOptions(options, 0);
  checkOptionNames('backup', options, ['consistency', 'timeoutMs', 'format']);
  const { consistency = 'linearizable', timeoutMs = defaultReplicaLimits.requestTimeoutMs, format } = options;
  const state = await new Promise<CapturedState>((resolve, reject) => {
    if (replica.capture === undefined)
      throw argumentError('this replica does not support backups. Pass one that createReplica returned.');
    replica.capture(consistency, nowMs + timeoutMs, (error, found) => (found ? resolve(found) : reject(error)));
  });
  const { machine, identity, tokenOffset } = replica.status();
  const { version, versionInForce, ordinal, clusterMs } = state;
  const owner = { service: machine.service, stateMachine: machine.name, clusterId: identity?.clusterId ?? '' };
  const info = {
    ...owner,
    wallMs: Date.now(),
    version,
    versionInForce,
    ordinal,
    clusterMs,
    ...(tokenOffset !== undefined && { tokenOffset }),
    ...idInfo(state.commandIds),
  };
  return {
    info,
    close: () => state.close(),
    async *[Symbol.asyncIterator]() {
      try {
        for (const chunk of encodeBackup(info, snapshotChunks(state, state.commandIds), format)) {
          yield Buffer.from(chunk);
          // Yield to the event loop, so that a fast reader does not starve the member's other work.
          await nextTurn();
        }
      } finally {
        state.close();
      }
    },
  };
}

/**
 * Writes a backup to a stream, such as an HTTP response, and ends the stream. On an error it destroys the stream and rejects; the
 * code is `E_TIMEOUT` if the receiver read nothing for a minute.
 */
export async function sendBackup(backup: Omit<BackupStream, 'info'>, target: Writable): Promise<void> {
  const stalled = new AbortController();
  let timer: NodeJS.Timeout | undefined;
  async function* watched(): AsyncGenerator<Uint8Array, void> {
    for await (const chunk of backup) {
      // The time that the next chunk takes to arrive from other nodes is not the receiver's fault.
      timer = setTimeout(() => stalled.abort(), stallMs);
      yield chunk;
      clearTimeout(timer);
    }
    timer = setTimeout(() => stalled.abort(), stallMs);
  }
  try {
    await pipeline(watched(), target, { signal: stalled.signal });
  } catch (error) {
    if (!stalled.signal.aborted) throw error;
    throw new ConsensusError(
      'E_TIMEOUT',
      'the receiver of the backup read nothing for a minute. Take another backup.',
      'not-applied',
    );
  } finally {
    clearTimeout(timer);
    backup.close();
  }
}
