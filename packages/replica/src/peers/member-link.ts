import type { LinkId, LinkProgress, MemberId } from '@quorate/interface';
import type { RuntimeMessage } from '@quorate/runtime';
import type { ReplicaContext } from '../replica-context.ts';
import type { LinkStatus } from '../replica-status.ts';
import type { Outbox } from './outbox.ts';
import { saturatedAt } from './pacing.ts';

/** One link to another member. */
export interface MemberLink {
  readonly link: LinkId;
  readonly peer: MemberId;
  /** True once the incarnation handshake is complete. */
  handshakeDone: boolean;
  /** True once the core and the rest of the member know of the link. */
  up: boolean;
  /** The highest era in the peer's frames. The core is told of a link only once that is the core's own era. */
  era: number;
  isAttached: boolean;
  /** The journal sequence in the last durability mark sent to the peer. Undefined if the peer does not track incarnations. */
  sentSequence: number | undefined;
  /** The frames that arrived before the link was up, buffered until it is. */
  held: Uint8Array[];
  heldBytes: number;
}

/** Receives the runtime messages and link events that are not for the core. */
export interface LinkListener {
  /** Handles a message. Returns false if it is malformed, which closes the link. */
  message(link: LinkId, peer: MemberId, message: RuntimeMessage, raw: Uint8Array): boolean;
  progress(link: LinkId, progress: LinkProgress): void;
  up(peer: MemberId): void;
  down(peer: MemberId, link: LinkId): void;
  /** Called for the link of a process that has been added, and asks for its id. */
  membersAsked(link: LinkId): void;
  /** Called when another member says that this one was removed. */
  removed(): void;
}

export function newMemberLink(link: LinkId, peer: MemberId, sentSequence: number | undefined): MemberLink {
  return { link, peer, handshakeDone: false, up: false, era: 0, isAttached: false, sentSequence, held: [], heldBytes: 0 };
}

/** Tells the core of a link, if the peer is in the core's era. */
export function attach<M>(member: ReplicaContext<M>, state: MemberLink): void {
  state.isAttached = state.up && state.era === member.protocols.eraNumber;
  if (state.isAttached) member.step({ type: 'linkUp', peer: state.peer, link: state.link });
}

/** Notes that the peer is in a later era. Any frame may be the first to show that, because lanes overtake each other. */
export function advanceEra<M>(member: ReplicaContext<M>, state: MemberLink, era: number): void {
  state.era = era;
  member.wakeControl();
  if (!state.isAttached) attach(member, state);
}

export function linkStatus<M>(
  { options: { transport } }: ReplicaContext<M>,
  { link, peer }: MemberLink,
  outbox: Outbox,
): LinkStatus {
  const status: LinkStatus = {
    peer,
    kind: 'member',
    queuedBytes: transport.queuedBytes(link),
    gatedBytes: outbox.gatedBytes(link),
  };
  const saturatedBytesPerSecond = saturatedAt(transport, link);
  return saturatedBytesPerSecond === undefined ? status : { ...status, saturatedBytesPerSecond };
}
