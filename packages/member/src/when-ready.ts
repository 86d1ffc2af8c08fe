import { checkOptionNames, ConsensusError } from '@quorate/interface';
import type { Host } from '@quorate/interface';
import { callOptionNames, scaledWaitMs, textOf } from '@quorate/runtime/internal';
import { barrierRequest, toPromise } from '@quorate/replica/internal';
import type { CallOptions, Replica } from '@quorate/replica';

const readyMs = 30_000;
/** A read is refused at once while a member starts, or while its disk is stalled. */
const retryMs = 50;

/** Implements `ready`: repeats an empty linearizable read until one succeeds, or until waiting cannot help. `obstacle` says what else to wait for. */
export function whenReady(
  replica: Replica,
  host: Host,
  electionTimeoutMs: number,
  options: CallOptions | undefined,
  obstacle?: () => ConsensusError | undefined,
): Promise<void> {
  const begin = (done: (error: ConsensusError | undefined, result: undefined) => void): void => {
    const deadlineMs =
      host.monotonicMs() +
      (checkOptionNames('ready', options, callOptionNames)?.timeoutMs ?? scaledWaitMs(readyMs, electionTimeoutMs));
    const answer = (failed: ConsensusError | undefined): void => {
      const error = failed ?? obstacle?.();
      if (error === undefined) return done(undefined, undefined);
      const nextMs = host.monotonicMs() + retryMs;
      const isFinal = error.code === 'E_STOPPED' || replica.hooks.linkCauses.isRefused;
      if (!isFinal && nextMs < deadlineMs && options?.signal?.aborted !== true) return void host.at(nextMs, attempt);
      const cause =
        error.reason === 'unconfirmed' ? `it has reached no leader. ${replica.hooks.linkCauses.advice()}` : textOf(error);
      return done(new ConsensusError(error.code, `this member is not ready: ${cause}`, 'not-applied'), undefined);
    };
    const attempt = (): void =>
      replica.query(barrierRequest, 'linearizable', Math.min(deadlineMs, host.monotonicMs() + 2 * electionTimeoutMs), answer);
    attempt();
  };
  return toPromise<undefined>(begin, false, options);
}
