import type { Identity, MemberFeatures, MemberId, MemberInfo } from '@quorate/interface';
import type { Hello } from '@quorate/runtime';
import { commandTypesOf, hasCommandType } from '../deploys/command-types.ts';
import type { ReplicaContext } from '../replica-context.ts';
import { memberName } from '../membership/member-name.ts';
import type { ReplicaStatus } from '../replica-status.ts';
import { allFeatures, type Feature, featureSet, type FeatureState, featureTable, hasFeature } from './feature-table.ts';
import { announces, featuresIn } from './hello-features.ts';

/** A hello has limited room for the records of all members, so a record leaves out a longer list of command types. */
const maxRecordedTypesLength = 512;

interface FeatureParts<M> {
  readonly member: ReplicaContext<M>;
  readonly apply: FeatureState;
}

/** What most components need to know: whether a connected peer understands a message. */
export type PeerFeatures = Pick<Features<unknown>, 'has'>;

/**
 * Knows which features each member supports. A hello has the sender's features and what the sender knows of the others, and each member
 * stores what it has learned. So a member that is down holds a feature back only if it lacked the feature when it was last seen.
 *
 * A member that has never run holds nothing back, and neither does a member that was rolled back unseen. If such a member lacks an active
 * feature, it is refused until it is upgraded, and its data is not changed.
 */
export class Features<M> {
  readonly own: number;
  readonly commandTypes: string | undefined;
  private readonly parts: FeatureParts<M>;
  /** The features in each peer's latest hello to this process. */
  private readonly announced = new Map<MemberId, number>();
  /** The command types in each peer's latest hello, if this member's commands have types. */
  private readonly announcedTypes: Map<MemberId, { readonly commandTypes: string | undefined }> | undefined;
  /** The newest record of each peer, from hellos and from the storage. It is replaced at each change, and stays empty in a node's group. */
  private known: readonly MemberFeatures[] = [];
  private stored: readonly MemberFeatures[] = this.known;

  constructor(parts: FeatureParts<M>) {
    const { member } = parts;
    this.parts = parts;
    this.commandTypes = commandTypesOf(member.options.stateMachine);
    this.announcedTypes = this.commandTypes === undefined ? undefined : new Map();
    this.own = featureSet((feature) => featureTable[feature].isOffered?.(member) ?? true);
  }

  /** Loads what the storage has recorded. */
  begin({ peerFeatures = [] }: Identity): void {
    this.known = this.stored = peerFeatures;
  }

  /** Takes the hello of an admitted peer. */
  met(hello: Hello): void {
    const { roster, options, share } = this.parts.member;
    const features = featuresIn(hello);
    this.announced.set(hello.member, features);
    this.announcedTypes?.set(hello.member, { commandTypes: hello.commandTypes });
    if (share !== undefined) return;
    for (const record of hello.features?.known ?? [])
      if (record.member !== options.self && roster.info(record.member) !== undefined) this.learn(record);
    const { incarnation = 0, features: before, commandTypes: typesBefore } = this.recordOf(hello.member) ?? {};
    const commandTypes = (hello.commandTypes?.length ?? 0) > maxRecordedTypesLength ? undefined : hello.commandTypes;
    // Others may have recorded different features for a run between the recorded one and this one.
    if (features === before && commandTypes === typesBefore && hello.incarnation <= incarnation + 1) return;
    // A data directory that was put back has fewer starts than the record, which must be superseded all the same.
    this.learn({
      member: hello.member,
      incarnation: Math.max(hello.incarnation, incarnation + 1),
      features,
      ...(commandTypes !== undefined && { commandTypes }),
    });
  }

  forgetRemoved(): void {
    const { roster } = this.parts.member;
    for (const id of this.announced.keys()) if (!roster.presences.has(id)) this.announced.delete(id);
    for (const id of this.announcedTypes?.keys() ?? []) if (!this.announced.has(id)) this.announcedTypes?.delete(id);
    this.known = this.known.filter(({ member: id }) => this.announced.has(id) || roster.info(id) !== undefined);
  }

  /** Adds what this member knows of the others to its hello. */
  withKnown(bytes: Uint8Array): Uint8Array {
    const { runtimeCodec } = this.parts.member.options;
    const hello = this.known.length === 0 ? undefined : runtimeCodec.decode(bytes);
    return hello?.kind === 'hello' ? runtimeCodec.encode({ ...hello, features: { own: this.own, known: this.known } }) : bytes;
  }

  /** Returns the records if the storage lacks any of them. The caller must store them. */
  takeUnstored(): readonly MemberFeatures[] | undefined {
    return this.known.every((record) => this.stored.includes(record)) ? undefined : (this.stored = this.known);
  }

  /** True if the peer has announced the feature to this process, so that it may be sent the feature's messages. */
  has(peer: MemberId, feature: Feature): boolean {
    return hasFeature(this.announced.get(peer), feature);
  }

  /** Says what is known of a member, which may be down. */
  supportOf(id: MemberId, feature: Feature): 'supported' | 'lacking' | 'unknown' | 'never-run' {
    const { options, identity, roster } = this.parts.member;
    const set = id === options.self ? this.own : (this.announced.get(id) ?? this.recordOf(id)?.features);
    if (set !== undefined) return hasFeature(set, feature) ? 'supported' : 'lacking';
    const diskId = identity?.peerDisks.get(id) ?? roster.info(id)?.diskId ?? '';
    return diskId === '' ? 'never-run' : 'unknown';
  }

  /** Returns the members that hold a feature back. */
  behind(feature: Feature): MemberId[] {
    const { members, next } = this.parts.member.roster.config;
    const ids = (next === undefined ? members : [...members, ...next.members]).map(({ id }) => id);
    return ids.filter((id, i) => ids.indexOf(id) === i && ['lacking', 'unknown'].includes(this.supportOf(id, feature)));
  }

  /** Says why the members, or one connected peer, could not follow a use of the feature. Returns undefined if they could. */
  obstacle(feature: Feature, peer?: MemberId): string | undefined {
    if (peer !== undefined && this.has(peer, feature)) return undefined;
    const id = peer ?? this.behind(feature)[0];
    if (id === undefined) return undefined;
    const why =
      peer !== undefined || this.supportOf(id, feature) === 'lacking'
        ? 'runs an older release. Upgrade it'
        : 'has not connected since this member started. Start it with this release, or remove it';
    return `${featureTable[feature].ofAll} must be supported by every member, and ${memberName(this.parts.member.roster.config, id)} ${why}.`;
  }

  /** Says why this leader must not propose an entry of the feature. Returns undefined if it may. */
  entryObstacle(feature: Feature): string | undefined {
    if (this.isActive(feature)) return undefined;
    const { featureObstacle } = this.parts.member.options;
    return featureObstacle === undefined ? this.obstacle(feature) : featureObstacle(feature);
  }

  /** Returns the name of a member whose program lacked one of this program's command types when it was last seen. */
  memberLacking(type: string): string | undefined {
    const { config } = this.parts.member.roster;
    for (const { id } of config.next === undefined ? config.members : [...config.members, ...config.next.members]) {
      const types = (this.announcedTypes?.get(id) ?? this.recordOf(id))?.commandTypes;
      if (types !== undefined && types !== this.commandTypes && !hasCommandType(types, type)) return memberName(config, id);
    }
    return undefined;
  }

  /** Returns an active feature that the sender of a hello lacks. */
  missingIn(hello: Hello): Feature | undefined {
    return allFeatures.findLast((feature) => this.isActive(feature) && !announces(hello, feature));
  }

  status(): Pick<ReplicaStatus, 'pendingFeatures'> {
    const { roster, share, options, history } = this.parts.member;
    const hasAll = ({ id }: MemberInfo): boolean => id === options.self || this.announced.get(id) === this.own;
    if (roster.config.members.every(hasAll)) return {};
    // The directory of a node reports the features of releases. Only its groups know which programs have mutations.
    const pendingFeatures = (share === undefined ? allFeatures : (['mutations'] as const))
      // An agreed id waits for nobody, although the data of Previews 1 to 5 has no record of what a member that is down supports.
      .filter((feature) => feature !== 'history' || history === undefined)
      .filter((feature) => 'ofAll' in featureTable[feature] && hasFeature(this.own, feature) && !this.isActive(feature))
      .map((feature) => ({ feature, waitsFor: this.behind(feature).map((id) => memberName(roster.config, id)) }))
      .filter(({ waitsFor }) => waitsFor.length > 0);
    return pendingFeatures.length === 0 ? {} : { pendingFeatures };
  }

  private isActive(feature: Feature): boolean {
    return featureTable[feature].isActive?.(this.parts.apply) === true;
  }

  private recordOf(id: MemberId): MemberFeatures | undefined {
    return this.known.find(({ member }) => member === id);
  }

  private learn(record: MemberFeatures): void {
    const before = this.recordOf(record.member);
    if (record.incarnation > (before?.incarnation ?? 0)) this.known = [...this.known.filter((other) => other !== before), record];
  }
}
