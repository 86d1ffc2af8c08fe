import type { ConsensusError } from '@quorate/interface';
import type { Done } from '@quorate/replica';
import { httpErrorOf } from '@quorate/server/service';
import { decodeLockReply, lockCommands } from '../../machine/lock-commands.ts';
import { sessionKeyCommands } from '../../machine/version-3.ts';
import type { Call } from '../call.ts';
import { refusalError } from '../api-error.ts';
import type { LockApi } from '../lock-api.ts';
import { noSession, presentedKey, sessionKeyField } from '../session-keys.ts';

/** The minimum interval between two batches. The first keep-alive after an idle period is proposed at once. */
const batchIntervalMs = 50;
/** The largest number of sessions in one command. */
const maxBatchSessions = 4096;

/** Combines renewals that arrive at almost the same time into one command. */
export class KeepAliveBatcher {
  private readonly api: LockApi;
  private sessions: number[] = [];
  private calls: Call[] = [];
  private sentMs = -Infinity;

  constructor(api: LockApi) {
    this.api = api;
  }

  add(call: Call, session: number): void {
    this.sessions.push(session);
    this.calls.push(call);
    if (this.calls.length === maxBatchSessions) return this.flush();
    if (this.calls.length > 1) return;
    const { host } = this.api.options;
    const dueMs = this.sentMs + batchIntervalMs;
    if (host.monotonicMs() >= dueMs) host.endOfTurn(this.flush);
    else host.at(dueMs, this.flush);
  }

  private readonly flush = (): void => {
    const { sessions, calls } = this;
    if (calls.length === 0) return;
    this.sessions = [];
    this.calls = [];
    const { host, replica } = this.api.options;
    this.sentMs = host.monotonicMs();
    const hasKeys = calls.some((call) => call.text('sessionKey') !== '');
    const command = hasKeys ? sessionKeyCommands.keepAlive(calls.map(presentedKey)) : lockCommands.keepAlive(sessions);
    const done: Done = (error, bytes) => answer(this.api, calls, { hasKeys, error, bytes });
    // Renewals bypass load shedding, so that no client loses a lock because others overload the member.
    replica.submit(command, this.api.deadlineMs, done, true, 'first');
  };
}

interface BatchResult {
  /**
   * If true, the reply lists ended sessions by position in the batch instead of by id, because two requests may name the same id
   * with different keys.
   */
  readonly hasKeys: boolean;
  readonly error: ConsensusError | undefined;
  readonly bytes: Uint8Array | undefined;
}

function answer(api: LockApi, calls: readonly Call[], { hasKeys, error, bytes }: BatchResult): void {
  const reply = bytes === undefined ? undefined : decodeLockReply(bytes);
  const gone = new Set(reply?.kind === 'kept-alive' ? reply.gone : []);
  calls.forEach((call, position) => {
    const session = call.number('session');
    if (error !== undefined) call.fail(httpErrorOf(error));
    else if (reply?.kind === 'refused') call.fail(refusalError(reply.code));
    else if (gone.has(hasKeys ? position : session)) call.fail(noSession);
    else call.json(200, call.text('sessionKey') === '' ? { session } : { session, ...sessionKeyField(api, session) });
  });
}
