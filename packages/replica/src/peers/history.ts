import { failure, frameTypes, parseFrame } from '@quorate/interface';
import type { Identity, LinkId, MemberId, MemberInfo } from '@quorate/interface';
import type { HistoryReport } from '@quorate/runtime';
import type { PeerFeatures } from '../features/features.ts';
import { MemberStop } from '../member-stop.ts';
import type { ReplicaContext } from '../replica-context.ts';
import { memberName } from '../membership/member-name.ts';
import { isHistoryId } from './history-id.ts';
import { otherHistoryRefusal } from './link-refusals.ts';

/** The operations on links that the agreement needs. They include the links whose handshake is in progress. */
interface HistoryLinks {
  all(): Iterable<{ readonly peer: MemberId; readonly link: LinkId }>;
  isUp(peer: MemberId): boolean;
  readonly features: PeerFeatures;
  send(link: LinkId, report: HistoryReport): void;
  refuse(link: LinkId, refusal: string, isNew: boolean): void;
}

/**
 * Agrees on the random id of the cluster's history. The cluster id and the member ids are computed from the settings, so members that
 * start with empty directories get the same ones as the members whose data they lack. The history id tells such clusters apart.
 *
 * The leader draws a candidate. Each member durably stores the first candidate that it hears of, and never another. The id is the
 * candidate that a majority of the voters has stored or, if all have stored one and no majority exists, the lowest. So every member that
 * decides gets the same id. The log is not used, because older releases must be able to read its entries and snapshots.
 */
export class History<M> {
  private readonly member: ReplicaContext<M>;
  private readonly links: HistoryLinks;
  /** The last refusal of each peer, which is logged once. */
  private readonly refusals = new Map<MemberId, string>();
  /** The candidates that peers have stored. */
  private readonly candidates = new Map<MemberId, string>();
  private isWriting = false;

  constructor(member: ReplicaContext<M>, links: HistoryLinks) {
    this.member = member;
    this.links = links;
  }

  /**
   * Tells a peer what this member knows. On a new link the report precedes all other messages, because a transport may have sent an outdated
   * hello.
   */
  announce(peer: MemberId, link: LinkId): void {
    const { member } = this;
    const id = member.history ?? member.identity?.historyCandidate;
    if (id !== undefined && this.links.features.has(peer, 'history'))
      this.links.send(link, { kind: 'history', id, isAgreed: member.history !== undefined });
  }

  /** Handles a frame of a link that is not up yet. Returns false unless the frame is a report. */
  take(peer: MemberId, link: LinkId, bytes: Uint8Array): boolean {
    const frame = parseFrame(bytes);
    const message = frame?.type === frameTypes.runtime ? this.member.options.runtimeCodec.decode(frame.head) : undefined;
    return message?.kind === 'history' && this.receive(peer, link, message);
  }

  /** Handles a peer's report. Returns false if the report is malformed. */
  receive(peer: MemberId, link: LinkId, { id, isAgreed }: HistoryReport): boolean {
    const { member } = this;
    if (!isHistoryId(id) || !member.keepsHistory) return false;
    member.wakeControl();
    if (isAgreed) member.agreeOnHistory(id);
    else this.candidates.set(peer, id);
    if (!isAgreed || id === member.history) return true;
    const refusal = otherHistoryRefusal(memberName(member.roster.config, peer), id, member);
    this.links.refuse(link, refusal, this.refusals.get(peer) !== refusal);
    this.refusals.set(peer, refusal);
    return true;
  }

  /** Takes the next step towards a stored id. */
  proceed(): void {
    const { member } = this;
    const { identity } = member;
    if (identity === undefined || identity.history !== undefined) return;
    if (!member.keepsHistory || member.state !== 'running' || this.isWriting) return;
    member.agreeOnHistory(this.decided(identity));
    if (member.history !== undefined) return this.store({ history: member.history });
    if (identity.historyCandidate !== undefined) return;
    const [heard] = this.candidates.values();
    const historyCandidate = heard ?? (this.mayDraw(identity) ? member.options.history?.candidate : undefined);
    if (historyCandidate !== undefined) this.store({ historyCandidate });
  }

  private decided({ member: self, historyCandidate }: Identity): string | undefined {
    const { voters } = this.member.roster.config;
    const stored = voters.flatMap((id) => (id === self ? historyCandidate : this.candidates.get(id)) ?? []).toSorted();
    const ofMajority = stored.find((id) => 2 * stored.filter((other) => other === id).length > voters.length);
    return ofMajority ?? (stored.length === voters.length ? stored[0] : undefined);
  }

  /**
   * The leader waits for every member that has ever run. An older release would drop the stored id, and a member that is down may have kept
   * an id that the others have dropped in this way.
   */
  private mayDraw({ peerDisks }: Identity): boolean {
    const { roster, leading, options } = this.member;
    const isReady = ({ id, diskId }: MemberInfo): boolean =>
      (diskId === '' && !peerDisks.has(id)) ||
      id === options.self ||
      (this.links.features.has(id, 'history') && this.links.isUp(id));
    return leading && roster.config.members.every(isReady);
  }

  private store(fields: { readonly history: string } | { readonly historyCandidate: string }): void {
    const { member } = this;
    const { storage, history } = member.options;
    const isAgreed = 'history' in fields;
    const id = isAgreed ? fields.history : fields.historyCandidate;
    this.isWriting = true;
    storage.rememberHistory?.(id, isAgreed, (problem) =>
      member.post(() => {
        if (problem !== undefined)
          throw new MemberStop(failure(problem.code, `cannot store the id of the history: ${problem.text}`, problem.exit));
        this.isWriting = false;
        member.amendIdentity(fields);
        for (const { peer, link } of this.links.all()) this.announce(peer, link);
        if (isAgreed) history?.onStored?.(id);
      }),
    );
  }
}
