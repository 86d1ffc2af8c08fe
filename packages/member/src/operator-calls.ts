import { argumentError, checkOptionNames, describeValue, invariant } from '@quorate/interface';
import type { Failure, Host } from '@quorate/interface';
import { callOptionNames, checkCallOptions, scaledWaitMs } from '@quorate/runtime/internal';
import { toPromise } from '@quorate/replica/internal';
import type { CallOptions, MemberContact, PeerStatus, Replica, SnapshotInfo } from '@quorate/replica';
import { orThrow } from './errors/failures.ts';
import { memberSamples } from './member-samples.ts';
import { createMetrics } from './metrics.ts';
import { whenReady } from './when-ready.ts';

/** The calls with which a program monitors and maintains its member. */
export interface OperatorCalls {
  /**
   * Resolves once this member can serve: it reaches a leader, and has applied every command that was acknowledged before the call.
   * Otherwise it rejects after `timeoutMs` (default 30 000), usually with `E_NO_LEADER` and the reason why each peer is not connected. It
   * rejects sooner if the settings of the members rule out a quorum, and with the member's own error if that has failed.
   */
  ready(options?: CallOptions): Promise<void>;
  /** Returns this member's metrics in the Prometheus text format (`text/plain; version=0.0.4`), under the names that the services use. */
  metrics(): string;
  /** Returns the leader, which may be this member, with its client URL. Undefined while no working leader is known. */
  leader(): MemberContact | undefined;
  /**
   * Asks the other members how far they are, and resolves with their reachability and lag, in the order of their names. It works
   * on any member, also without a leader. A member that is not connected, or does not answer within `timeoutMs` (default: an election
   * timeout), is reported as unreachable. Rejects with `E_STOPPED` or `E_ABORTED`.
   */
  peers(options?: CallOptions): Promise<readonly PeerStatus[]>;
  /**
   * Takes a snapshot of all that this member has applied, and compacts its log up to there. Resolves once that is durable; commands
   * continue meanwhile. If the current snapshot covers everything already, it resolves with that one and changes nothing.
   *
   * Rejects with `E_STATE_MACHINE` or `E_UNAVAILABLE` if the state machine or the storage fails to write it, with `E_TIMEOUT` after
   * `timeoutMs` (default 60 000), and with `E_STOPPED` or `E_ABORTED`.
   */
  snapshot(options?: CallOptions): Promise<SnapshotInfo>;
  /**
   * Changes the protocol of the running cluster to one of the option `protocols`, and resolves once that protocol serves. Call it on any
   * member. Callers see at most a change of leader. `without` names members that may be down; they catch up from a snapshot when they return.
   *
   * Rejects with `E_UNAVAILABLE` if another member is down, `E_NOT_CAUGHT_UP` if one lags,
   * `E_PROTOCOL` if one cannot run the protocol, `E_CHANGE_IN_PROGRESS` during a membership change, and `E_NO_LEADER` or `E_TIMEOUT` after
   * `timeoutMs` (default 30 000). If the error's `outcome` is `unknown`, repeat the call: it does nothing if the protocol runs already.
   *
   * @example
   * ```ts
   * await member.changeProtocol('zab');
   * ```
   */
  changeProtocol(protocol: string, options?: CallOptions & { readonly without?: readonly string[] }): Promise<void>;
  /**
   * Makes all other members replace their state with this member's, and resolves once each has stored it. Commands wait during the transfer.
   *
   * Rejects with `E_UNAVAILABLE` if a member is down or busy, `E_VERSION` if one runs an older release, `E_USAGE` if the state is on disk or is
   * not compared, and `E_TIMEOUT` after `timeoutMs` (default 60 000). If the error's `outcome` is `unknown`, repeat the call.
   */
  imposeState(options?: CallOptions): Promise<void>;
}

const snapshotMs = 60_000;
const protocolChangeMs = 30_000;

/** Wraps the hooks of a replica from `createReplica` in promises. */
export function operatorCalls(
  replica: Replica,
  host: Host,
  electionTimeoutMs: number,
  failureOf: () => Failure | undefined,
): OperatorCalls {
  const { hooks } = replica;
  const changeProtocol = hooks.changeProtocol?.bind(hooks);
  invariant(changeProtocol !== undefined, 'only the replicas of groups keep their protocol');
  const deadlineMs = (call: string, options: CallOptions | undefined, defaultMs: number): number =>
    host.monotonicMs() + (checkOptionNames(call, options, callOptionNames)?.timeoutMs ?? defaultMs);
  const metrics = createMetrics();
  metrics.collect(memberSamples(replica, host.wallMs() - host.monotonicMs()));
  return {
    metrics: metrics.render,
    ready: (options) =>
      whenReady(replica, host, electionTimeoutMs, options).catch((error: unknown) => {
        orThrow(failureOf());
        throw error;
      }),
    async changeProtocol(to, options) {
      const { without = [], timeoutMs = scaledWaitMs(protocolChangeMs, electionTimeoutMs) } =
        checkOptionNames('changeProtocol', options, [...callOptionNames, 'without']) ?? {};
      if (typeof to !== 'string')
        throw argumentError(`the protocol must be given by its name, such as 'zab', got ${describeValue(to)}.`);
      if (!Array.isArray(without))
        throw argumentError(`the option "without" must be a list of names, got ${describeValue(without)}.`);
      const change = { to, without, isCanceled: () => options?.signal?.aborted === true };
      await toPromise<string>(
        (done) => changeProtocol(change, host.monotonicMs() + timeoutMs, (error) => done(error, error ? undefined : to)),
        true,
        options,
      );
    },
    imposeState: (options) => imposeState(replica, host, options),
    leader: () => hooks.leader(),
    peers: (options) => toPromise((done) => hooks.peers(deadlineMs('peers', options, electionTimeoutMs), done), false, options),
    snapshot: (options) => toPromise((done) => hooks.snapshot(deadlineMs('snapshot', options, snapshotMs), done), true, options),
  };
}

/** Implements `imposeState` for a member, or for a node's replica. */
export async function imposeState({ hooks }: Replica, host: Host, options: CallOptions | undefined): Promise<void> {
  if (hooks.imposeState === undefined)
    throw argumentError('only a state that is compared can be imposed. Set its "compareStates" to true on all members.');
  checkCallOptions(options, 0);
  const deadlineMs = host.monotonicMs() + (checkOptionNames('imposeState', options, callOptionNames)?.timeoutMs ?? snapshotMs);
  const isCanceled = (): boolean => options?.signal?.aborted === true;
  await toPromise((done) => hooks.imposeState?.(isCanceled, deadlineMs, (error) => done(error, undefined)), true, options);
}
