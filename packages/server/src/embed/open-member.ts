import type { Writable } from 'node:stream';
import { nodeHost } from '@quorate/host/node';
import { defaultTimers, scaledWaitMs } from '@quorate/runtime/internal';
import type * as portable from '@quorate/member';
import { holdingParts, startMember } from '@quorate/member/internal';
import { defaultReplicaLimits } from '@quorate/replica';
import type { BackupInfo } from '../backup/backup-format.ts';
import type { BackupOptions } from '../backup/backup-stream.ts';
import { saveBackup } from '../backup/embedded-backups.ts';
import { builtInTargets, loadStorage } from '../bootstrap/load-parts.ts';
import { watchTransports } from '../observability/certificate-watch.ts';
import { withProcessMetrics } from '../observability/process-metrics.ts';
import { checkJoinAuthority } from './join-authority.ts';
import { resolveServerOptions } from './member-options.ts';
import type { MemberOptions, StateMemberOptions, WithParts } from './member-options.ts';
import { clientTransportOf, peerPartsOf } from './member-parts.ts';
import { markOrClose, storageOf } from './member-storage.ts';
import { explainSecondOpen } from './second-open.ts';
import { noteGarbage } from '../service/garbage-collection.ts';

/** A running member with a state machine: the one of `@quorate/member`, with `backup`. */
export interface Member extends portable.Member {
  /**
   * Writes a backup to a new file, or to a stream that it then ends, while the member keeps running. The backup contains every
   * command that was acknowledged before the call. The file appears only once it is complete and synced, and only its owner can
   * read it. Rejects with `E_BACKUP_FILE` if the file exists or cannot be written, and with `E_TIMEOUT` without a majority.
   */
  backup(target: string | Writable, options?: BackupOptions): Promise<BackupInfo>;
  /**
   * Returns the metrics of this member and its process in the Prometheus text format (`text/plain; version=0.0.4`). With `process: false`, it
   * leaves out those that begin with `process_` or `nodejs_`, for a program that reports them itself.
   * It accepts any other object too, so it can be the handler of a route.
   */
  metrics(options?: object & { readonly process?: boolean }): string;
}

/** A running member with a plain-data state: the one of `@quorate/member`, with `backup`. */
export interface StateMember<State, Command, Reply, Event extends object = object>
  extends portable.StateMember<State, Command, Reply, Event>, Pick<Member, 'backup'> {
  /** Returns the metrics of this member and its process, as {@link Member.metrics} describes. */
  metrics(options?: object & { readonly process?: boolean }): string;
}

/** The type of the member of a state, as in `MemberOf<typeof counter>`. */
export type MemberOf<Definition> =
  Definition extends portable.StateDefinition<infer State, infer Command, infer Reply, infer Event>
    ? StateMember<State, Command, Reply, Event> & portable.QueryCalls<portable.QueriesOf<Definition>, Event>
    : never;

// The compiler explains a mistake by the last overload, so that is the usual one.
/** Opens a member with a state machine, whose commands and replies are bytes. */
export async function openMember<M = never>(given: WithParts<MemberOptions<M>>): Promise<Member>;
/**
 * Opens a member: recovers its directory, applies the committed commands, and connects to the other members. Resolves without
 * waiting for a leader; commands wait until there is one. Rejects with an error whose `code` names the cause, such as `E_USAGE`
 * for invalid options, `E_DATA_LOCKED` or `E_ADDRESS_IN_USE`.
 *
 * @example
 * ```ts
 * const member = await openMember({
 *   name: 'n1',
 *   members: { n1: 'tcp://127.0.0.1:7001' },
 *   core: 'zab',
 *   state: { name: 'counter', initial: { total: 0 }, apply: (state, command: { add: number }) => (state.total += command.add) },
 * });
 * console.log(await member.execute({ add: 1 }));
 * await member.close();
 * ```
 */
export async function openMember<
  State extends object,
  Command,
  Reply,
  M = never,
  Event extends object = object,
  Q extends portable.Queries<State> = portable.Queries<State>,
>(
  given: WithParts<StateMemberOptions<State, Command, Reply, M, Event, Q>>,
): Promise<StateMember<State, Command, Reply, Event> & portable.QueryCalls<Q, Event>>;
export async function openMember(given: object): Promise<object> {
  const options = resolveServerOptions(given);
  const { host = nodeHost(), codec: _, ...others } = options;
  const { parts, platform } = await peerPartsOf(options, host);
  const clientTransport = await clientTransportOf(options);
  checkJoinAuthority(options);
  const storage = await storageOf(options, host, loadStorage);
  const all = { ...others, ...parts, host, storage, ...(clientTransport && { clientTransport }) };
  const protocols = builtInTargets(defaultTimers(all.core.electionTimeoutMs));
  // A node gets no such collections, because its records cause enough of them.
  const memory = platform.memory && {
    ...platform.memory,
    ...(options.forceCollections !== false && { noteApplied: noteGarbage }),
  };
  const { member, replica } = await holdingParts(
    all,
    () => startMember(all, { ...platform, protocols, memory }),
    (started) => started.replica,
  ).catch((error: unknown) => explainSecondOpen(error, 'openMember'));
  await markOrClose(options, member);
  watchTransports(replica, all);
  const timeoutMs = scaledWaitMs(defaultReplicaLimits.requestTimeoutMs, all.core.electionTimeoutMs);
  const backup: Member['backup'] = (target, backupOptions) => saveBackup(replica, host, target, backupOptions, timeoutMs);
  return Object.assign(member, { backup, metrics: withProcessMetrics(member, host) });
}
