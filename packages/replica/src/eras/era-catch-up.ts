import type { MemberId, SnapshotMeta } from '@quorate/interface';
import { memberName } from '../membership/member-name.ts';
import type { EraParts } from './era-parts.ts';
import type { Conversion } from './conversion.ts';
import type { SendEra } from './era-messages.ts';
import type { Era } from './era.ts';

/** The pause after a snapshot has failed, so that a full disk is not filled again and again. */
const failedSnapshotMs = 8000;

/**
 * Brings a member that has missed a seal, or is new, into its peers' era with a snapshot. Its old core keeps running meanwhile. The member
 * must not vote in the new era earlier, because members without the state could elect each other.
 */
export class EraCatchUp<M> {
  private readonly parts: EraParts<M>;
  private readonly conversion: Conversion<M>;
  private readonly send: SendEra;
  /** The number of polls for which a peer has been in a later era. */
  private polls = 0;
  /** The peers whose offers wait for a snapshot. */
  private readonly served = new Set<MemberId>();
  private retryAtMs = 0;

  constructor(parts: EraParts<M>, conversion: Conversion<M>, send: SendEra) {
    this.parts = parts;
    this.conversion = conversion;
    this.send = send;
  }

  private get isIdle(): boolean {
    const { apply, pull } = this.parts;
    return !this.conversion.isActive && pull.meta === undefined && apply.unapplied === 0;
  }

  /** Called about ten times per election timeout. */
  poll(): void {
    const { member, links } = this.parts;
    const ahead = links.peers().filter((peer) => (links.eraOf(peer) ?? 0) > member.protocols.eraNumber);
    if (ahead.length === 0) this.polls = 0;
    // The first polls are left to the old leader, whose news of the seal saves the snapshot.
    if (ahead.length === 0 || !this.isIdle || ++this.polls % 3 !== 0) return;
    // Each request may cause a snapshot, so one peer gets some time before the next is tried.
    const peer = ahead[Math.floor(this.polls / 30) % ahead.length] as MemberId;
    if (this.polls % 300 === 3)
      member.log(
        'info',
        `the cluster has changed its protocol: waiting for a snapshot from ${memberName(member.roster.config, peer)}`,
      );
    this.send(peer, { do: 'ask' });
  }

  asked(peer: MemberId): void {
    const { member, snapshots, apply } = this.parts;
    const { era } = member.protocols;
    if (era === undefined || member.isBetweenCores || this.served.has(peer) || member.now() < this.retryAtMs) return;
    // A core may not work from a configuration that lacks its own member.
    const listsPeer = (meta: Pick<SnapshotMeta, 'configs'> | undefined): boolean =>
      meta?.configs.at(-1)?.members.some(({ id }) => id === peer) === true;
    if (!listsPeer(member.core?.metaAt(apply.applied))) return;
    this.served.add(peer);
    snapshots.calls.begin(listsPeer(snapshots.current) ? era.base : apply.applied, Number.POSITIVE_INFINITY, (error) =>
      member.post(() => {
        this.served.delete(peer);
        // A failed snapshot has been logged, and the peer asks again.
        if (error !== undefined) this.retryAtMs = member.now() + failedSnapshotMs;
        if (error !== undefined || member.protocols.era !== era || member.isBetweenCores || snapshots.current === undefined)
          return;
        const { core, ...meta } = snapshots.current;
        this.send(peer, { do: 'offer', era, meta, core: [...core] });
      }),
    );
  }

  offered(peer: MemberId, era: Era, meta: SnapshotMeta): void {
    const { member, pull } = this.parts;
    if (era.number <= member.protocols.eraNumber) return;
    member.protocols.require(era, () => {
      if (this.isIdle && era.number > member.protocols.eraNumber)
        pull.receive(peer, meta, (stored) => this.conversion.begin(era, stored));
    });
  }
}
