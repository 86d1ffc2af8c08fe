import { decodeText, encodeText } from '@quorate/interface';
import type { MemberId } from '@quorate/interface';
import { envelopeKinds, type EnvelopeReader } from '../apply/envelope.ts';
import type { Member } from '../member.ts';
import type { PeerLinks } from '../peers/links.ts';

/** No batch has this token, so a `PrepareFailed` with it names a call instead. Members of earlier releases ignore it. */
export const longCallToken = 0;

/** A call that blocks for this share of an election timeout may start an election, because the last heartbeat was sent before it. */
const longShare = 0.75;
/** The loss of the role is blamed on a long call that has ended at most this many election timeouts ago. */
const blameTimeouts = 2;
/** Retries end long before this time, after which a program may use the id again. */
const rememberMs = 600_000;
const maxRemembered = 64;

export const longCallText: string =
  'this mutation has blocked a leader until that leader was replaced, so it is not run again. Nothing was changed. Split the mutation, or raise the election timeout.';

/**
 * Keeps a mutation that has cost a leader its role from being sent again to each successor. The deposed leader names the call to its peers
 * once it runs again, so a successor that is elected before then may still run the call.
 */
export class LongCalls<M> {
  private readonly member: Member<M>;
  private readonly links: Pick<PeerLinks, 'peers' | 'linkOf' | 'sendRuntime'>;
  private suspect: { readonly key: string; readonly untilMs: number } | undefined;
  private readonly known = new Map<string, { readonly untilMs: number; readonly isOwn: boolean }>();

  constructor(member: Member<M>, links: LongCalls<M>['links']) {
    this.member = member;
    this.links = links;
  }

  /** Called on the leader after a call has run. */
  ran(call: EnvelopeReader, durationMs: number): void {
    const { electionTimeoutMs = Number.POSITIVE_INFINITY } = this.member.protocols.core;
    if (durationMs >= longShare * electionTimeoutMs)
      this.suspect = { key: keyOf(call), untilMs: this.member.now() + blameTimeouts * electionTimeoutMs };
  }

  /** Called when this member has stopped leading. */
  deposed(): void {
    const { suspect } = this;
    this.suspect = undefined;
    if (suspect === undefined || this.member.now() > suspect.untilMs) return;
    this.remember(suspect.key, true);
    for (const peer of this.links.peers()) this.tell(peer);
  }

  /** Also called for each new link, because a long call may have outlasted the old ones. */
  tell(peer: MemberId): void {
    const link = this.links.linkOf(peer);
    for (const [key, { untilMs, isOwn }] of this.known) {
      if (link === undefined || !isOwn || this.member.now() > untilMs) continue;
      const raw = encodeText(key);
      this.links.sendRuntime(link, 'log', { kind: 'unprepared', token: longCallToken, places: [0], lengths: [raw.length] }, [
        raw,
      ]);
    }
  }

  /** Takes a peer's report. Returns false if it is malformed. */
  receive(raw: Uint8Array): boolean {
    const key = decodeText(raw);
    if (key !== undefined) this.remember(key, false);
    return key !== undefined;
  }

  has(call: EnvelopeReader): boolean {
    return this.known.size > 0 && this.member.now() <= (this.known.get(keyOf(call))?.untilMs ?? Number.NEGATIVE_INFINITY);
  }

  private remember(key: string, isOwn: boolean): void {
    const { known } = this;
    known.set(key, { untilMs: this.member.now() + rememberMs, isOwn: isOwn || known.get(key)?.isOwn === true });
    if (known.size > maxRemembered) known.delete(known.keys().next().value as string);
  }
}

/** Returns what all attempts of a call have in common. */
function keyOf(call: EnvelopeReader): string {
  if (call.kind === envelopeKinds.idCommand) return `id ${call.id().text}`;
  if (call.kind === envelopeKinds.sessionCommand) return `session ${call.session} ${call.sessionSequence}`;
  return `member ${call.origin} ${call.incarnation} ${call.sequence}`;
}
