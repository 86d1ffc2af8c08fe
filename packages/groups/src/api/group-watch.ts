import { argumentError, ConsensusError } from '@quorate/interface';
import type { Consistency } from '@quorate/interface';
import type { Subscription, WatchOptions } from '@quorate/member';
import { ClientChanges, encodeQuery } from '@quorate/member/internal';
import type { TimeSlices } from '@quorate/member/internal';
import { toPromise } from '@quorate/replica/internal';
import type { CallOptions } from '@quorate/replica';
import type { NodeContext } from '../node/node-context.ts';

/** A replica holds a poll for half of this. The next one goes to another replica if that one has been cut off meanwhile. */
const stallMs = 2000;
const transient: ReadonlySet<string> = new Set(['E_OVERLOADED', 'E_NO_LEADER', 'E_UNAVAILABLE']);

interface WatchedGroup {
  readonly context: NodeContext;
  readonly name: string;
  readonly machine: string;
  readonly read: (request: Uint8Array, options?: CallOptions) => Promise<Uint8Array>;
  readonly slices: TimeSlices;
  readonly isClosed: () => boolean;
}

/** Implements `watch` of a group as a client does, with long polls that follow the group's replicas wherever they move. */
export function watchGroup(
  { context: { host, router, directory }, name, machine, read, slices, isClosed }: WatchedGroup,
  query: unknown,
  options: WatchOptions<Consistency> | undefined,
): Subscription<unknown> {
  if (typeof (query as { readonly type?: unknown } | undefined)?.type !== 'string')
    throw argumentError(
      'a group watches only queries. Add a function to the "queries" of the state, and pass its name as { type }.',
    );
  const consistency = options?.consistency ?? 'linearizable';
  const poll: WatchedGroup['read'] = (request, ofPoll) =>
    toPromise((done) => router.poll(name, machine, request, consistency, host.monotonicMs() + 2 * stallMs, done), false, ofPoll);
  // Calls follow the name. A watch that was busy or cut off during a drop would otherwise go on with the state of another group.
  let id: number | undefined;
  const ofSameGroup = (answer: Uint8Array): Uint8Array => {
    const current = directory.named(name)?.id;
    if (current !== undefined && current === (id ??= current)) return answer;
    const text = `the watched group ${JSON.stringify(name)} was dropped or revived. To follow the group that has its name now, call watch again.`;
    throw new ConsensusError('E_NO_GROUP', text, 'not-applied');
  };
  const checked =
    (call: WatchedGroup['read']): WatchedGroup['read'] =>
    (request, ofCall) =>
      call(request, ofCall).then(ofSameGroup);
  const changes = new ClientChanges(
    { read: checked(read) },
    { clock: host, slices, stallMs, isClosed, poll: checked(poll), transient },
  );
  return changes.watchQuery(encodeQuery(query, 'query'), options);
}
