import { decodeLockReply, lockCommands } from '@quorate/lock/state-machine';
import { deadlineAfter, nativeClient, outcomeOfError } from './native-target.ts';
import type { RoundTripTo } from './native-target.ts';
import type { OperationOutcome, Target } from './target.ts';

/** Options of the acquire-and-release workload. */
export interface LockTargetOptions {
  readonly endpoints: readonly string[];
  /** The timeout for an acquire and its release together. */
  readonly timeoutMs: number;
  readonly inFlight: number;
  /** The number of distinct locks. */
  readonly names: number;
  readonly nameLength: number;
  /** Begins the names, so that the clients of several sites do not contend. Default: none. */
  readonly prefix?: string;
  readonly roundTripMs?: RoundTripTo | undefined;
}

/** The maximum session TTL, one hour, so that no renewal is needed during a measurement. */
const sessionTtlMs = 3_600_000;
const maxSessions = 64;

/**
 * Creates a target whose operation acquires and then releases a lock through the native client, which takes two commits. Locks
 * and sessions are used round-robin, and no two operations contend for a lock. Rejects if the sessions cannot be opened.
 */
export async function lockTarget(options: LockTargetOptions): Promise<Target> {
  const { endpoints, timeoutMs, inFlight, names, nameLength, prefix = '' } = options;
  const client = nativeClient(endpoints, inFlight, options.roundTripMs);
  const openSession = async (): Promise<number> => {
    const reply = decodeLockReply(await client.execute(lockCommands.openSession(sessionTtlMs), { timeoutMs }));
    if (reply.kind !== 'session-opened') throw new Error(`a session could not be opened: ${reply.kind}`);
    return reply.session;
  };
  const sessions = await Promise.all(Array.from({ length: Math.min(maxSessions, inFlight) }, openSession));
  /**
   * A lock that is still held, or whose state is unknown, is not reused: its slot moves on to a new generation, and thus a new
   * name.
   */
  const generations = new Uint32Array(names);
  const isTaken = new Uint8Array(names);
  let turn = 0;
  return {
    send(_operation, done) {
      const position = turn % names;
      const generation = (generations[position] ?? 0) + (isTaken[position] ?? 0);
      generations[position] = generation;
      isTaken[position] = 1;
      const lock = prefix + `${generation}-${position}`.padStart(nameLength - prefix.length, '0');
      const session = sessions[turn % sessions.length] ?? 0;
      turn += 1;
      const request = turn;
      const deadlineMs = deadlineAfter(timeoutMs);
      const end = (outcome: OperationOutcome): void => {
        if (outcome === 'succeeded' && generations[position] === generation) isTaken[position] = 0;
        done(outcome);
      };
      client.submit(lockCommands.acquire({ session, lock, request, wait: false }), deadlineMs, (error, bytes) => {
        if (error !== undefined || bytes === undefined) return end(error === undefined ? 'failed' : outcomeOfError(error));
        const reply = decodeLockReply(bytes);
        if (reply.kind !== 'granted') return end('failed');
        const release = lockCommands.release({ session, lock, token: reply.token });
        client.submit(release, deadlineMs, (problem, answer) => {
          // The acquire was applied, so the operation cannot be reported as not applied.
          if (problem !== undefined || answer === undefined) return end('unknown');
          end(decodeLockReply(answer).kind === 'released' ? 'succeeded' : 'failed');
        });
      });
    },
  };
}
