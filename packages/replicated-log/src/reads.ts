import type { Index, LeaseOptions, ReadMethod } from '@quorate/interface';
import { createGrantor } from './lease-grantor.ts';
import type { LeaseGrantor } from './lease-grantor.ts';
import type { LeaseHolder } from './lease-holder.ts';
import { takeAnswered, takeForwarded } from './read-forwards.ts';
import type { ReadForwards } from './read-forwards.ts';
import type { ReadRounds } from './read-rounds.ts';
import type { TurnState } from './turn.ts';

/** Reads on their way to a read point that the leader confirms. */
export interface ReadState extends ReadRounds, ReadForwards {
  /** How the leader confirms it. */
  readonly method: ReadMethod;
  /** The two sides of a lease; undefined: this member neither holds nor grants one. */
  readonly holder?: LeaseHolder | undefined;
  readonly grantor?: LeaseGrantor | undefined;
}

/** The part of a core's state that answers reads. */
export interface Reader<M> extends TurnState<M> {
  readonly incarnation: number;
  readonly reads: ReadState;
}

/** The leader's answer to a forwarded request. */
export interface ReadReply {
  /** The life of the member that asked, and its number for the request. */
  readonly incarnation: number;
  readonly context: number;
  /** False: the reads have to be asked again. */
  readonly confirmed: boolean;
  readonly index: Index;
  /** The leader found the read point by its lease. */
  readonly leased?: boolean;
}

/** No read is under way. */
export function createReadState(method: ReadMethod, lease?: LeaseOptions, now = 0): ReadState {
  const retryAt = Number.POSITIVE_INFINITY;
  const holder = lease && { options: lease, asked: [], grants: new Map() };
  const grantor = lease && createGrantor(lease, now);
  return { method, holder, grantor, waiting: [], round: 0, rounds: [], toForward: [], forwards: [], retryAt, lastContext: 0 };
}

/** Tells a client of this member the read point; undefined: it has to ask again. */
export function tellRead<M>({ out, reads }: Reader<M>, context: number, index: Index | undefined, leased = false): void {
  out.reads.push({ context, index, method: leased ? 'lease' : reads.method, validUntil: Number.POSITIVE_INFINITY });
}

/** The leader answered a request of this member, perhaps one that is no longer asked. */
export function onReadReply<M>(state: Reader<M>, { incarnation, context, confirmed, index, leased }: ReadReply): void {
  if (incarnation !== state.incarnation) return;
  for (const read of takeAnswered(state.reads, context)) tellRead(state, read, confirmed ? index : undefined, leased);
}

/** The leader is gone, or the link to it: reads that wait for its answer have to be asked again. */
export function failForwards<M>(state: Reader<M>): void {
  for (const read of takeForwarded(state.reads)) tellRead(state, read, undefined);
}
