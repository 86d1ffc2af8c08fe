import type { Host } from '@quorate/interface';
import { memberCalls } from '@quorate/replica';
import type { CallOptions, MemberCalls, Replica } from '@quorate/replica';
import { closable } from './disposal.ts';
import type { Closable } from './disposal.ts';
import { errorOf } from './errors/failures.ts';

/** A running member with a state machine. It offers a replica's `execute`, `read`, `subscribe` and `status`, the membership calls and `close`. */
export interface Member extends Omit<Replica, 'start' | 'stop'>, MemberCalls, Closable {
  /**
   * Shuts down gracefully: transfers leadership, finishes the committed commands, and closes files and sockets. It may be called
   * more than once.
   */
  close(): Promise<void>;
}

const closeMs = 8000;
/** The default timeout of a membership change is long because the change may wait for a new member to copy the state. */
const changeMs = 60_000;

/** Wraps a started replica. `urlOf` normalises a peer URL, and throws if it is not allowed. */
export function memberOf(replica: Replica, host: Host, urlOf: (url: string) => string, onClosed: () => void): Member {
  const changeMembers: Replica['changeMembers'] = (request, deadline, done) =>
    replica.changeMembers(withPeerUrls(request, urlOf), deadline, done);
  const changeDeadlineMs = (options: CallOptions | undefined): number => host.monotonicMs() + (options?.timeoutMs ?? changeMs);
  let closing: Promise<void> | undefined;
  const close = (): Promise<void> =>
    new Promise((resolve, reject) => {
      replica.stop({ handOver: true, deadlineMs: host.monotonicMs() + closeMs }, (failed) =>
        // A removed member may learn of its removal just before or during its shutdown. Both mean that it has stopped as intended.
        failed === undefined || failed.code === 'E_REMOVED' ? resolve() : reject(errorOf(failed)),
      );
    });
  return closable({
    ...memberCalls({ changeMembers }, changeDeadlineMs),
    execute: (command, options) => replica.execute(command, options),
    read: (request, options) => replica.read(request, options),
    submit: (command, deadline, done, urgent) => replica.submit(command, deadline, done, urgent),
    takesMore: () => replica.takesMore(),
    query: (...query) => replica.query(...query),
    subscribe: (listener) => replica.subscribe(listener),
    status: () => replica.status(),
    queues: () => replica.queues(),
    capture: (...capture) => replica.capture?.(...capture),
    changeMembers,
    transfer: (to) => replica.transfer(to),
    close: () => {
      closing ??= close().finally(onClosed);
      return closing;
    },
  } satisfies Omit<Member, keyof Closable>);
}

/**
 * Normalises the peer URLs in a membership request, as members do with their own. Values of the wrong type are left for the
 * replica to reject.
 */
function withPeerUrls<T>(value: T, urlOf: (url: string) => string): T {
  if (typeof value !== 'object' || value === null) return value;
  const mapped = (key: string, item: unknown): unknown =>
    key === 'peerUrls' && typeof item === 'string' ? urlOf(item) : withPeerUrls(item, urlOf);
  return Object.fromEntries(
    Object.entries(value).map(([key, field]: [string, unknown]) => [
      key,
      Array.isArray(field) ? field.map((item) => mapped(key, item)) : field,
    ]),
  ) as T;
}
