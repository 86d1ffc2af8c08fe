import type { Config, Index, MemberId, MemberInfo, TransportPeer } from '@quorate/interface';
import type { Presence } from '@quorate/runtime';
import { announcedPreference } from '../leadership/preference.ts';
import { memberName } from './member-name.ts';
import { MemberStop } from '../member-stop.ts';
import type { ReplicaContext } from '../replica-context.ts';
import { isUrls } from './request-check.ts';
import { nameTaken, removedFailure, unrelatedDirectory, unknownGenesis } from './error-texts.ts';
import { isReplacedInPlace } from './same-address.ts';

/**
 * This member's view of the cluster's members and their addresses, gathered from its log, from peers' announcements and from
 * hellos.
 */
export class Roster<M> {
  /** The newest configuration that is known to be committed. It may be ahead of this member's log. */
  config: Config;
  /**
   * What each peer announced in its latest hello. The value is undefined if the peer's release does not support membership
   * changes.
   */
  readonly presences: Map<MemberId, Presence | undefined> = new Map();
  /** New names and addresses that members have announced, and that the configuration does not record yet. */
  readonly moves: Map<MemberId, Pick<MemberInfo, 'name' | 'peerUrls'>> = new Map();
  private readonly onChange: () => void;
  private readonly member: ReplicaContext<M>;

  constructor(member: ReplicaContext<M>, onChange: () => void) {
    this.member = member;
    this.onChange = onChange;
    this.config = member.options.genesis;
  }

  get own(): Presence {
    const { options } = this.member;
    const { name, peerUrls = [], advertiseClientUrl: url } = options;
    const prefers = announcedPreference(options);
    return {
      name,
      peerUrls,
      configId: this.config.id,
      ...(prefers && { prefers }),
      ...(url !== undefined && { clients: { url } }),
    };
  }

  /** Adopts a committed configuration, unless a later one is already known. */
  adopt(config: Config): void {
    if (config.id <= this.config.id) return;
    this.config = config;
    for (const [id, presence] of this.presences)
      if (this.info(id) === undefined && !this.mayBeNewMember(presence)) this.presences.delete(id);
    for (const [id, address] of this.moves) this.noteAddress(id, address);
    this.onChange();
  }

  /** Adopts the configuration that applies at an applied index. */
  adoptApplied(applied: Index): void {
    const { core, protocols } = this.member;
    const config = applied > 0 && protocols.core.abilities.reconfigure ? core?.metaAt(applied).configs.at(-1) : undefined;
    if (config !== undefined) this.adopt(config);
  }

  /**
   * Checks at startup, after the log is replayed, that this process matches a member of the configuration. Stops the member if it
   * does not.
   */
  begin(): void {
    const { self, name, peerUrls = [], addresses } = this.member.options;
    const own = this.info(self);
    if (own === undefined) throw new MemberStop(removedFailure(this.member.advice));
    if (this.config.voters.length === 0) throw new MemberStop(unknownGenesis(this.member.advice));
    const isTaken = this.config.members.some((info) => info.name === name && info.becomes?.leaves !== true);
    if (own.name !== name && isTaken) throw new MemberStop(nameTaken(name, own.name, this.member.advice));
    const others = this.config.members.filter((info) => info !== own);
    const hasMoved = peerUrls.length > 0 && !own.peerUrls.some((url) => peerUrls.includes(url));
    if (hasMoved && own.name !== name && others.length > 0 && !others.some((info) => addresses?.has(info.name)))
      throw new MemberStop(unrelatedDirectory(memberName(this.config, self), this.member.advice));
    if (hasMoved)
      this.member.log(
        'warn',
        `the peer URLs of this member have changed from ${own.peerUrls.join(',')}: the cluster will record ${peerUrls.join(',')}`,
      );
    this.met(self, this.own);
  }

  /** Records what an admitted peer, or this member itself, announces in its hello. */
  met(id: MemberId, presence: Presence | undefined): void {
    this.presences.set(id, presence);
    const hadMoved = this.moves.delete(id);
    if (presence !== undefined && isUrls(presence.peerUrls)) this.noteAddress(id, presence);
    if (hadMoved || this.moves.has(id)) this.member.post(() => this.onChange());
  }

  private noteAddress(id: MemberId, { name, peerUrls }: Pick<MemberInfo, 'name' | 'peerUrls'>): void {
    const info = this.info(id);
    const isSettled =
      info === undefined ? !this.presences.has(id) : info.name === name && info.peerUrls.every((url) => peerUrls.includes(url));
    if (isSettled) this.moves.delete(id);
    else this.moves.set(id, { name, peerUrls });
  }

  info(id: MemberId): MemberInfo | undefined {
    const { members, next } = this.config;
    return members.find((info) => info.id === id) ?? next?.members.find((info) => info.id === id);
  }

  /**
   * True if an unknown peer claims a later configuration, so that it may have been added by a change that this member has missed.
   */
  mayBeNewMember(presence: Presence | undefined): boolean {
    return presence !== undefined && presence.configId > Math.max(this.config.id, 1);
  }

  /** Returns a member's URLs from the option `addresses` and from the configuration. */
  listedUrls({ name, peerUrls }: MemberInfo): readonly string[] {
    return [...new Set([...(this.member.options.addresses?.get(name) ?? []), ...peerUrls])];
  }

  /** Returns the peers that the transport should dial. */
  peers(): readonly TransportPeer[] {
    const { members, next } = this.config;
    const urls = new Map([...members, ...(next?.members ?? [])].map((info) => [info.id, this.listedUrls(info)]));
    for (const id of this.presences.keys()) urls.set(id, this.moves.get(id)?.peerUrls ?? this.info(id)?.peerUrls ?? []);
    const { self } = this.member.options;
    for (const id of urls.keys()) if (id === self || isReplacedInPlace(this.config, id, self)) urls.delete(id);
    return [...urls].map(([id, all]) => ({ id, urls: all }));
  }
}
