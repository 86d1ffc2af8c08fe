import { decodeText, encodeText } from '@quorate/interface';
import type { MemberId } from '@quorate/interface';
import type { PrepareFailed } from '@quorate/runtime';
import { envelopeKinds, hasId, type EnvelopeReader } from '../apply/envelope.ts';
import type { ReplicaContext } from '../replica-context.ts';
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

/** The number of leaders that a call must have cost their role. A single one may have been paused while it happened to run the call. */
const lossesToRefuse = 2;

export const longCallText: string =
  'this mutation has blocked a leader until that leader was replaced, and has done so twice, so it is not run again. Nothing was changed. Split the mutation, or raise the election timeout.';

/**
 * Keeps a mutation that deposes leaders from being sent again to each successor. A deposed leader names the call to its peers once it
 * runs again, so a successor that is elected before then may still run the call.
 */
export class LongCalls<M> {
  private readonly member: ReplicaContext<M>;
  private readonly links: Pick<PeerLinks, 'peers' | 'linkOf' | 'sendRuntime'>;
  private suspect: { readonly key: string; readonly untilMs: number } | undefined;
  /** How often each member has lost its role just after a call. */
  private readonly known = new Map<string, { readonly untilMs: number; readonly losses: Map<MemberId, number> }>();

  constructor(member: ReplicaContext<M>, links: LongCalls<M>['links']) {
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
    const { self } = this.member.options;
    this.remember(suspect.key, self, (this.lossesOf(suspect.key)?.get(self) ?? 0) + 1);
    for (const peer of this.links.peers()) this.tell(peer);
  }

  /** Also called for each new link, because a long call may have outlasted the old ones. */
  tell(peer: MemberId): void {
    const link = this.links.linkOf(peer);
    for (const key of this.known.keys()) {
      const losses = this.lossesOf(key)?.get(this.member.options.self);
      if (link === undefined || losses === undefined) continue;
      const raw = encodeText(key);
      this.links.sendRuntime(link, 'log', { kind: 'unprepared', token: longCallToken, places: [losses], lengths: [raw.length] }, [
        raw,
      ]);
    }
  }

  /** Takes a peer's report, which has the number of its losses in place of a position, or 0 from Preview 7. Returns false if it is malformed. */
  receive(peer: MemberId, { places }: PrepareFailed, raw: Uint8Array): boolean {
    const key = decodeText(raw);
    if (key !== undefined) this.remember(key, peer, Math.max(places[0] ?? 0, 1));
    return key !== undefined;
  }

  has(call: EnvelopeReader): boolean {
    const losses = this.known.size > 0 ? this.lossesOf(keyOf(call)) : undefined;
    return losses !== undefined && [...losses.values()].reduce((sum, count) => sum + count, 0) >= lossesToRefuse;
  }

  private lossesOf(key: string): Map<MemberId, number> | undefined {
    const call = this.known.get(key);
    return call !== undefined && this.member.now() <= call.untilMs ? call.losses : undefined;
  }

  private remember(key: string, member: MemberId, count: number): void {
    const { known } = this;
    known.set(key, { untilMs: this.member.now() + rememberMs, losses: new Map(this.lossesOf(key)).set(member, count) });
    if (known.size > maxRemembered) known.delete(known.keys().next().value as string);
  }
}

/** Returns what all attempts of a call have in common. */
function keyOf(call: EnvelopeReader): string {
  if (hasId(call.kind)) return `id ${call.id().text}`;
  if (call.kind === envelopeKinds.sessionCommand) return `session ${call.session} ${call.sessionSequence}`;
  return `member ${call.origin} ${call.incarnation} ${call.sequence}`;
}
