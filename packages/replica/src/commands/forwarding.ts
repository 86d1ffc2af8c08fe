import { at, decodeText, encodeText } from '@quorate/interface';
import type { ConsensusError, ConsensusErrorCode, LinkId, MemberId } from '@quorate/interface';
import type { Forward, ForwardRefused, PrepareFailed } from '@quorate/runtime';
import { causeLine } from '@quorate/runtime/internal';
import { EnvelopeReader, isLeaderOnly } from '../apply/envelope.ts';
import type { PeerLinks } from '../peers/links.ts';
import type { ReplicaContext } from '../replica-context.ts';
import { sequenceAt } from './run-builder.ts';
import type { BatchSequences } from './run-builder.ts';

/** A batch of commands that was forwarded to a leader. */
interface ForwardedBatch {
  readonly token: number;
  readonly link: LinkId;
  /** Has 0 in place of each command that was refused with a part of the batch. */
  sequences: BatchSequences;
}

/** The commands of a received batch at the positions from `from` up to, but not including, `to`. */
export interface BatchPart {
  readonly link: LinkId;
  readonly message: Forward;
  readonly from: number;
  readonly to: number;
}

/** A forwarded command for which `StateMachine.prepare` failed: its position in the batch, and the error text. */
export interface FailedPrepare {
  readonly position: number;
  readonly why: string;
  /** The error whose cause follows the text, as far as there is room. */
  readonly error?: ConsensusError;
}

/** The maximum length of that error text, in UTF-16 code units. */
const maxReasonLength = 1000;
/** The maximum number of UTF-8 bytes per UTF-16 code unit. */
const characterBytes = 3;

/**
 * Forwards batches of commands from a follower to the leader, in the same way for all protocols. The follower replies to its
 * caller once it has applied the command itself, so results never cross the network. The leader reports only the commands that it
 * did not append.
 */
export class Forwarding<M> {
  private readonly member: ReplicaContext<M>;
  private readonly links: PeerLinks;
  private reader = new EnvelopeReader();
  private dispatched: ForwardedBatch[] = [];
  private nextToken = 1;
  /** The token of the latest batch received on each link. */
  private readonly newest = new Map<LinkId, number>();
  /** The links whose peers are shutting down, and have refused all further batches. */
  private readonly refusing = new Set<LinkId>();

  constructor(member: ReplicaContext<M>, links: PeerLinks) {
    this.member = member;
    this.links = links;
  }

  /**
   * Returns the link to the leader. Returns undefined if this member leads, has no link to a leader, or the leader is shutting
   * down.
   */
  leaderLink(): LinkId | undefined {
    const leader = this.member.role?.leader;
    if (leader === undefined || leader === this.member.options.self) return undefined;
    const link = this.links.linkOf(leader);
    return link === undefined || this.refusing.has(link) ? undefined : link;
  }

  /**
   * Returns false if the link's send queue already holds a full window. This is backpressure: the transport would close a link
   * whose queue overflows.
   */
  hasRoom(link: LinkId): boolean {
    const { transport, limits } = this.member.options;
    return transport.queuedBytes(link) < limits.core.windowBytes;
  }

  send(
    link: LinkId,
    sequences: BatchSequences,
    batch: { lengths: readonly number[]; timeoutsMs: readonly number[]; overtakes: boolean; body: readonly Uint8Array[] },
  ): void {
    const token = this.nextToken++;
    this.dispatched.push({ token, link, sequences });
    const message: Forward = {
      kind: 'forward',
      token,
      lengths: batch.lengths,
      // Nothing here reads this, but a leader of Preview 8 reports failures of `prepare` only if it is set.
      hearsUnprepared: true,
      timeoutsMs: batch.timeoutsMs,
    };
    this.links.sendRuntime(
      link,
      'log',
      batch.overtakes ? { ...message, overtakes: true } : message,
      batch.body,
      this.member.protocols.eraNumber,
    );
  }

  /** Forgets all batches, so that a late refusal does not make their commands be sent a second time. */
  forget(): void {
    this.dispatched = [];
  }

  /** Lets go of the last batch that was received. */
  dropReader(): void {
    this.reader = new EnvelopeReader();
  }

  /** Forgets batches whose commands have all been answered. */
  trim(lowest: number): void {
    let done = 0;
    while (done < this.dispatched.length && (this.dispatched[done] as ForwardedBatch).sequences.last < lowest) done += 1;
    if (done > 16 || done === this.dispatched.length) this.dispatched.splice(0, done);
  }

  /** Removes and returns the outstanding batches that a refusal covers. */
  takeRefused(link: LinkId, { token, forGood, part }: ForwardRefused): readonly BatchSequences[] {
    if (part !== undefined) return this.takePart(link, token, part);
    if (forGood === true) this.refusing.add(link);
    const isRefused = (batch: ForwardedBatch): boolean =>
      batch.link === link && (forGood === true ? batch.token >= token : batch.token === token);
    const refused = this.dispatched.filter(isRefused);
    this.dispatched = this.dispatched.filter((batch) => !isRefused(batch));
    return refused.map(({ sequences }) => sequences);
  }

  /** The commands will be sent again, so a repeated or late message about this batch must not touch them. */
  private takePart(link: LinkId, token: number, { from, to }: Pick<BatchPart, 'from' | 'to'>): readonly BatchSequences[] {
    const batch = this.dispatched.find((dispatched) => dispatched.token === token && dispatched.link === link);
    if (batch === undefined) return [];
    const { sequences } = batch;
    const kept = Float64Array.from({ length: sequences.count }, (_, position) => sequenceAt(sequences, position));
    const list = kept.slice(from, to);
    batch.sequences = { ...sequences, list: kept.fill(0, from, to) };
    return [{ ...sequences, count: list.length, list }];
  }

  /**
   * Refuses, in advance, all batches that have not arrived yet. After this member has stopped it cannot refuse a late batch, and
   * the sender could not tell whether that batch was appended.
   */
  refuseAllFurther(): void {
    const { links, member } = this;
    for (const peer of links.peers()) {
      const link = links.linkOf(peer);
      if (link === undefined) continue;
      const token = (this.newest.get(link) ?? 0) + 1;
      links.sendRuntime(
        link,
        'log',
        { kind: 'forward-refused', token, code: 'E_TRANSFERRING', leader: member.role?.leader, forGood: true },
        [],
      );
    }
  }

  refuse({ link, message: { token, lengths }, from, to }: BatchPart, code: ConsensusErrorCode): void {
    this.member.counters.refused += 1;
    const refusal = { kind: 'forward-refused', token, code, leader: this.member.role?.leader } as const;
    if (to - from === lengths.length) this.links.sendRuntime(link, 'log', refusal, []);
    else this.links.sendRuntime(link, 'log', { ...refusal, part: { from, to } }, []);
  }

  /**
   * Reports the commands of a batch for which `prepare` failed. The error texts are truncated so that they fit into one frame.
   */
  reportPrepareFailures(link: LinkId, token: number, commands: readonly FailedPrepare[]): void {
    const { forwardBytes } = this.member.options.limits;
    const longest = Math.floor(forwardBytes / characterBytes / commands.length);
    const raw = commands.map(({ why, error }) => {
      const text = why.slice(0, Math.min(maxReasonLength, longest));
      return encodeText(error === undefined ? text : text + causeLine(error, longest - text.length));
    });
    const places = commands.map(({ position }) => position);
    this.links.sendRuntime(link, 'log', { kind: 'unprepared', token, places, lengths: raw.map(({ length }) => length) }, raw);
  }

  /** Calls `visit` for each command for which `prepare` failed on the leader. Returns false if the message is malformed. */
  eachPrepareFailure(
    from: { link: LinkId; message: PrepareFailed; raw: Uint8Array },
    visit: (sequence: number, why: string) => void,
  ): boolean {
    const { token, places, lengths } = from.message;
    if (places.length !== lengths.length) return false;
    const batch = this.dispatched.find((dispatched) => dispatched.token === token && dispatched.link === from.link)?.sequences;
    let start = 0;
    for (let i = 0; i < places.length; i++) {
      const end = start + at(lengths, i);
      const why = end > from.raw.length ? undefined : decodeText(from.raw.subarray(start, end));
      if (why === undefined) return false;
      start = end;
      const position = at(places, i);
      if (batch === undefined) continue;
      if (position >= batch.count) return false;
      visit(sequenceAt(batch, position), why);
    }
    return start === from.raw.length;
  }

  /**
   * True if the batch is new. Tokens increase on each link, so an equal or lower one means that a datagram transport has
   * duplicated or reordered the batch. Such a batch is dropped as if it had been lost, because proposing it again could apply its
   * commands twice.
   */
  isNew(link: LinkId, token: number): boolean {
    if (token <= (this.newest.get(link) ?? 0)) return false;
    this.newest.set(link, token);
    return true;
  }

  linkDown(link: LinkId): void {
    this.newest.delete(link);
    this.refusing.delete(link);
  }

  /** Validates a forwarded batch. Returns false if it is malformed. The sender has applied its own size limit, which may differ. */
  check(peer: MemberId, message: Forward, raw: Uint8Array): boolean {
    let start = 0;
    for (const length of message.lengths) {
      if (start + length > raw.length) return false;
      const { reader } = this;
      if (reader.read(raw.subarray(start, start + length)) !== 'ok' || reader.origin !== peer) return false;
      // A deposed leader's own commands must not enter the log through the current leader.
      if (isLeaderOnly(reader.kind) || reader.number !== 0 || reader.isPatch || reader.isFiller) return false;
      start += length;
    }
    return start === raw.length && start > 0;
  }

  /** Returns the offset of the command in an envelope that is known to be valid. */
  commandAt(payload: Uint8Array): number {
    this.reader.read(payload);
    return this.reader.commandAt;
  }
}
