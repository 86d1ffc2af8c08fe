import { describeMachine, failure, isChanged, isSameMachine } from '@quorate/interface';
import type {
  Admission,
  CertificateCredentials,
  Config,
  Failure,
  Identity,
  LinkKind,
  MachineName,
  MemberId,
  MemberInfo,
} from '@quorate/interface';
import type { Hello, MachineInfo } from '@quorate/runtime';
import { majority } from '@quorate/runtime/internal';
import type { Uses } from '../components.ts';
import type { Features } from '../features/features.ts';
import { announces, mayDiffer, oldReleaseRefusal, withFeatures } from '../features/hello-features.ts';
import { MemberStop } from '../member-stop.ts';
import type { ReplicaContext } from '../replica-context.ts';
import { memberName } from '../membership/member-name.ts';
import { maxMembers } from '../membership/plan-change.ts';
import { joinProblem } from '../membership/join-rules.ts';
import {
  clusterIdAdvice,
  featureRefusal,
  foundedRefusal,
  otherHistoryRefusal,
  removedRefusal,
  versionRefusal,
  volumesAdvice,
  wipedRefusal,
  wrongListenerRefusal,
} from './link-refusals.ts';
import { QuorumGuard } from './quorum-guard.ts';

/** The version of the wire protocol between replicas. */
export const wireVersion = 1;

interface AdmissionWiring {
  readonly features: Uses<
    Features<unknown>,
    'own' | 'commandTypes' | 'begin' | 'met' | 'forgetRemoved' | 'takeUnstored' | 'missingIn'
  >;
  linkedPeers(): readonly MemberId[];
}

/** A peer that has connected for the first time, and whose disk id is not durable here yet. */
interface FirstContact {
  readonly diskId: string;
  saving: boolean;
}

/**
 * Checks the hello of every peer and client, and decides whether it may connect. A peer must keep the disk id that it had at
 * first contact: a member with a wiped disk has forgotten its votes and acknowledgements, so it must not continue under its old
 * identity.
 */
export class PeerAdmission<M> {
  /**
   * True once a peer has reported that this member's disk was wiped, while this member had no committed entries. The member then
   * refuses all links.
   */
  isExcluded = false;
  /** The number of disk ids that are being written. */
  unsavedDisks = 0;
  private readonly member: ReplicaContext<M>;
  private readonly wiring: AdmissionWiring;
  private readonly quorums: QuorumGuard<M>;
  private readonly disks = new Map<MemberId, string>();
  private readonly firstContacts = new Map<MemberId, FirstContact>();
  /**
   * The latest incarnation of each admitted peer. For a peer that tracks incarnations, the entry exists only while its link is
   * up.
   */
  private readonly incarnations = new Map<MemberId, number>();
  /** The last hello of each peer that tracks incarnations. */
  private readonly trackingPeers = new Map<MemberId, Hello>();
  /** The state machine that each peer named in its last hello. */
  private readonly machines = new Map<MemberId, MachineInfo | undefined>();

  constructor(member: ReplicaContext<M>, wiring: AdmissionWiring) {
    this.member = member;
    this.wiring = wiring;
    this.quorums = new QuorumGuard(member);
  }

  /** The newest committed configuration. */
  get config(): Config {
    return this.member.roster.config;
  }

  /** Loads what the data directory has recorded about the peers. */
  begin(identity: Identity): void {
    const { peerDisks, quorumSizes } = identity;
    this.wiring.features.begin(identity);
    for (const [peer, diskId] of peerDisks) this.disks.set(peer, diskId);
    this.quorums.begin(quorumSizes);
  }

  machineOf(peer: MemberId): MachineInfo | undefined {
    return this.machines.get(peer);
  }

  /** True if this process has admitted the peer at least once. */
  hasMet(peer: MemberId): boolean {
    return this.machines.has(peer);
  }

  private get own(): MachineName {
    const { service, stateMachine } = this.member.options;
    return { service, name: stateMachine.name };
  }

  keepsLives(peer: MemberId): boolean {
    return this.trackingPeers.has(peer);
  }

  /** Encodes this member's hello. `keepsLives` announces that it runs the incarnation handshake before it uses a link. */
  hello(keepsLives: boolean, forClients?: Pick<Hello, 'takesClientIds' | 'requestLimits'>): Uint8Array {
    const { options, identity, memory } = this.member;
    const hello: Hello = {
      kind: 'hello',
      role: 'member',
      clusterId: options.clusterId,
      member: options.self,
      diskId: identity?.diskId ?? '',
      incarnation: identity?.incarnation ?? 0,
      protocol: this.member.protocols.core.protocol,
      minVersion: wireVersion,
      maxVersion: wireVersion,
      keepsLives,
      ...forClients,
      ...(options.clientGuard !== undefined && { takesLogins: true }),
      ...(memory.announcedLimit && { memoryLimit: memory.announcedLimit }),
      ...(this.quorums.own && { quorumSizes: this.quorums.own }),
      ...(this.member.protocols.era && { hasChangedProtocol: true }),
      ...(this.member.history !== undefined && { history: this.member.history }),
      ...(this.wiring.features.commandTypes !== undefined && { commandTypes: this.wiring.features.commandTypes }),
      presence: this.member.roster.own,
      machine: { ...this.own, version: options.stateMachine.version, versionInForce: this.member.versionInForce },
    };
    return options.runtimeCodec.encode(withFeatures(hello, this.wiring.features.own));
  }

  /** Accepts or refuses a hello. `listener` tells whether it arrived on the transport for members or on the one for clients. */
  admit(bytes: Uint8Array, listener: LinkKind, credentials?: object): Admission {
    const hello = this.member.options.runtimeCodec.decode(bytes);
    const problem =
      hello?.kind === 'hello'
        ? (this.problem(hello, listener) ?? this.certificateProblem(hello, credentials))
        : 'E_PROTOCOL: the connection did not begin with the handshake of a Quorate member or native client. Check the address.';
    if (problem !== undefined || hello?.kind !== 'hello') {
      this.member.counters.linksRefused += 1;
      return { refuse: problem ?? '' };
    }
    if (hello.role === 'client') return { peer: 0, kind: 'client', incarnation: hello.incarnation };
    if (!this.disks.has(hello.member) && this.firstContacts.get(hello.member)?.saving !== true) {
      this.firstContacts.set(hello.member, { diskId: hello.diskId, saving: false });
    }
    this.wiring.features.met(hello);
    this.machines.set(hello.member, hello.machine);
    if (hello.quorumSizes !== undefined) this.quorums.ofPeers.set(hello.member, hello.quorumSizes);
    this.member.memory.met(hello.member, hello.memoryLimit);
    this.member.roster.met(hello.member, hello.presence);
    if (hello.keepsLives === true) this.trackingPeers.set(hello.member, hello);
    else {
      this.trackingPeers.delete(hello.member);
      this.incarnations.set(hello.member, hello.incarnation);
    }
    return { peer: hello.member, kind: 'member', incarnation: hello.incarnation };
  }

  private problem(hello: Hello, listener: LinkKind): string | undefined {
    const { options, state } = this.member;
    if (state !== 'running' && state !== 'starting') return `E_STOPPED: this member is ${state}. Try another one.`;
    // A client that connects for the first time does not know the cluster id yet.
    const named = hello.role === 'member' || hello.clusterId !== '';
    if (named && hello.clusterId !== options.clusterId) {
      // A member of another program could not join, so its address is wrong and it keeps waiting for the right peer.
      const isAlike = hello.machine !== undefined && isSameMachine(hello.machine, this.own);
      const mayBeFounder = isAlike && announces(hello, 'history') && hello.history === undefined;
      if (mayBeFounder && this.member.hasCommitted)
        return foundedRefusal(hello.clusterId, options.clusterId, options.name, this.member.advice);
      return `E_CLUSTER_ID: the two ends belong to different clusters (got=${hello.clusterId}, allowed=${options.clusterId}). Check the address. ${clusterIdAdvice(this.member.advice)}`;
    }
    if (hello.minVersion > wireVersion || hello.maxVersion < wireVersion) {
      return `E_VERSION: no common wire version (got=${hello.minVersion}-${hello.maxVersion}, allowed=${wireVersion}). Upgrade the older side.`;
    }
    if (hello.machine !== undefined && !isSameMachine(hello.machine, this.own) && !mayDiffer(hello, options)) {
      return `E_SERVICE: this cluster runs ${describeMachine(this.own)} (got=${describeMachine(hello.machine)}). Run each service as a separate cluster, ${this.member.advice.separateClusters}.`;
    }
    if (hello.join !== undefined)
      return joinProblem(hello, listener, this.member) ?? this.repairProblem(hello) ?? this.versionProblem(hello);
    // A joining process with an empty data directory connects as a client to ask for the member list.
    if (hello.role === 'client' && hello.presence !== undefined) return undefined;
    if (hello.role !== listener) return wrongListenerRefusal(listener, hello.role);
    if (listener === 'client') return this.clientProblem(hello);
    return this.memberProblem(hello) ?? (this.member.diskHealth.isStalled ? this.member.diskHealth.linkReason : undefined);
  }

  /** A client that knows a history compares it with the one in this member's hello, so it must wait until there is one. */
  private clientProblem(hello: Hello): string | undefined {
    if (hello.history === undefined || this.member.history !== undefined || !this.member.keepsHistory) return undefined;
    return 'E_NOT_READY: this member does not know yet whether it has the data of the cluster that the client has met. Try another one.';
  }

  private memberProblem(hello: Hello): string | undefined {
    const { options } = this.member;
    if (this.isExcluded)
      return 'E_MEMBER_WIPED: the member at this address has lost its data directory, and cannot rejoin the cluster.';
    const name = memberName(this.config, hello.member);
    // The configuration has no name yet for an added member that has never run.
    const tooOld = oldReleaseRefusal(hello, hello.presence?.name ?? name);
    if (tooOld !== undefined) return tooOld;
    // Members of different eras link, so that the one that is behind can catch up.
    if (
      hello.protocol !== this.member.protocols.core.protocol &&
      hello.hasChangedProtocol !== true &&
      this.member.protocols.era === undefined
    ) {
      return `E_PROTOCOL: this cluster runs ${this.member.protocols.core.protocol} (got=${hello.protocol}). Start the member with that protocol and another data directory. Change only the members that differ from the majority.`;
    }
    if (hello.member === options.self) {
      return `E_DUP_NODE: the peer claims to be ${name}, which is this member. Give every member its own name and URLs.`;
    }
    const info = this.info(hello.member);
    const contact = this.firstContacts.get(hello.member);
    const first = contact?.saving === true ? contact.diskId : undefined;
    const configured = info?.diskId === '' ? undefined : info?.diskId;
    const known = this.disks.get(hello.member) ?? first ?? configured;
    // The refusals that stop a member must not come from another history. A member that has met nobody leaves the refusal to its peer,
    // from which it may learn that it has lost its data.
    const otherHistory = this.disks.size > 0 ? this.historyProblem(hello) : undefined;
    const problem = otherHistory ?? this.membershipProblem(hello);
    if (problem !== undefined) return problem;
    if (hello.diskId === '' || (known !== undefined && known !== hello.diskId))
      return wipedRefusal(name, hello.diskId, known, this.member.advice);
    const newest = this.incarnations.get(hello.member) ?? 0;
    if (hello.incarnation < newest) {
      return `E_DUP_NODE: ${name} is already running in a process that started later (got=${hello.incarnation}, allowed=${newest}). Stop the older process.`;
    }
    return this.quorums.refusal(hello.member, hello.quorumSizes) ?? this.versionProblem(hello);
  }

  private historyProblem({ history, presence }: Hello): string | undefined {
    const { member } = this;
    const differs = history !== undefined && member.history !== undefined && history !== member.history;
    return differs ? otherHistoryRefusal(presence?.name ?? 'the peer', history, member) : undefined;
  }

  /**
   * A member gives up damaged data only for a cluster that shares its history. Where either side knows no id, this member must at least have
   * met the asker: a cluster that was founded without the asker has none of its data.
   */
  private repairProblem(hello: Hello): string | undefined {
    const { history, options } = this.member;
    const cause = hello.join?.repair?.cause ?? '';
    if (cause === '' || (hello.history !== undefined && history !== undefined)) return this.historyProblem(hello);
    const name = hello.presence?.name;
    const named = this.config.members.filter((info) => info.name === name);
    const isUnmet = ({ id, diskId }: MemberInfo): boolean =>
      diskId === '' && !this.disks.has(id) && this.config.voters.includes(id);
    if (named.length === 0 || !named.every(isUnmet) || name === options.name) return undefined;
    return `E_OTHER_HISTORY: ${options.name} has never met ${name}, so its cluster may lack the data of ${name}. ${volumesAdvice} Empty the directory of ${name} only if it has never been part of a running cluster.`;
  }

  private versionProblem(hello: Hello): string | undefined {
    const { member: id, machine, presence } = hello;
    const { versionInForce } = this.member;
    const known = machine?.version ?? 0;
    // The configuration has no name yet for an added member that has never run, so use the one from its hello.
    const name = presence?.name ?? memberName(this.config, id);
    const missing = this.wiring.features.missingIn(hello);
    if (missing !== undefined) return featureRefusal(id, name, missing);
    if (versionInForce <= Math.max(known, 1)) return undefined;
    return versionRefusal({ id, name, known }, { name: this.own.name, versionInForce });
  }

  private membershipProblem(hello: Hello): string | undefined {
    const { member: id, presence } = hello;
    const { roster } = this.member;
    const { config } = roster;
    if (this.isMember(id)) return undefined;
    if (roster.mayBeNewMember(presence)) {
      if (roster.presences.has(id) || roster.presences.size < 2 * maxMembers) return undefined;
    } else if (isChanged(config)) return removedRefusal(id, config.id);
    return `E_NOT_MEMBER: ${id.toString(16)} is not in configuration ${config.id}. ${this.member.advice.addAndStart}`;
  }

  /**
   * Checks that the certificate belongs to the member that the hello names. A trusted certificate proves only that its owner is
   * some member. Its host shows which one, and its common name tells apart members on the same host.
   */
  private certificateProblem(hello: Hello, credentials: object | undefined): string | undefined {
    const { roster } = this.member;
    const isJoining = hello.join !== undefined;
    if ((hello.role === 'client' && !isJoining) || !isCertificate(credentials)) return undefined;
    const { commonName } = credentials;
    const { name: announcedName = '', peerUrls: announcedUrls = [] } = hello.presence ?? {};
    const listed = this.info(hello.member);
    const name = listed === undefined || listed.name === '' ? announcedName : listed.name;
    const info = { name, peerUrls: listed === undefined ? announcedUrls : roster.listedUrls(listed) };
    const isOtherMembers =
      commonName !== name && this.config.members.some((other) => other.name !== '' && other.name === commonName);
    // A URL that appears only in the hello is unverified, so it counts only if the certificate carries the member's name.
    const urls = commonName !== '' && commonName === listed?.name ? [...info.peerUrls, ...announcedUrls] : info.peerUrls;
    if (listed === undefined && !isJoining && this.hasLeaderAndMajority())
      return `E_NOT_MEMBER: ${name} is not in configuration ${this.config.id} yet.`;
    const covers = (url: string): boolean => credentials.covers(url);
    // No operator has seen the URLs of a process that adds itself, so each of them must be its own.
    if (!isOtherMembers && (isJoining ? urls.every(covers) : urls.some(covers))) return undefined;
    const why = isOtherMembers ? 'belongs to another member' : `is not valid for the host of ${info.peerUrls.join(' or ')}`;
    return `E_TLS_IDENTITY: ${info.name} presented the certificate or key ${JSON.stringify(commonName)}, which ${why}. Give ${info.name} a certificate for its own name and host, and give every member the trusted CA file; with CURVE, list its key with its name and peer URL.`;
  }

  /** Such a member learns of membership changes from its peers, and need not believe an unknown peer that claims to have been added. */
  private hasLeaderAndMajority(): boolean {
    const { options, role } = this.member;
    const { voters } = this.config;
    const linked = [options.self, ...this.wiring.linkedPeers()].filter((id) => voters.includes(id));
    return linked.includes(role?.leader ?? 0) && linked.length >= majority(voters.length);
  }

  exclude(): void {
    this.isExcluded = true;
  }

  /**
   * Records that the link to a peer is up or down. If the peer tracks incarnations, its start counter is forgotten when the link
   * closes. The incarnation handshake detects stale directories more reliably, because the current copy may have had fewer starts
   * than a stale one.
   */
  linked(peer: MemberId, isUp: boolean): void {
    const hello = this.trackingPeers.get(peer);
    if (hello === undefined) return;
    if (isUp) this.incarnations.set(peer, hello.incarnation);
    else this.incarnations.delete(peer);
  }

  /** Forgets the hellos of removed members. Their disk ids go later, in `forgetDisks`. */
  forgetRemoved(): void {
    this.wiring.features.forgetRemoved();
    const { presences } = this.member.roster;
    for (const known of [this.machines, this.trackingPeers, this.incarnations, this.quorums.ofPeers])
      for (const id of known.keys()) if (!presences.has(id)) known.delete(id);
  }

  /** A failure does not stop the member, because the next start tries again. */
  forgetDisks(peers: readonly MemberId[]): void {
    const { member } = this;
    for (const peer of peers) this.disks.delete(peer);
    member.amendIdentity({ peerDisks: new Map(this.disks) });
    member.options.storage.forgetPeers?.(
      peers,
      (problem) => problem && member.log('warn', `${problem.code}: cannot forget removed members: ${problem.text}`),
    );
  }

  /** True if the member is in the latest committed configuration. */
  isMember(id: MemberId): boolean {
    return this.info(id) !== undefined;
  }

  private info(id: MemberId): MemberInfo | undefined {
    return this.member.roster.info(id);
  }

  /**
   * Returns true if the peer's disk id and the own quorum sizes are already durable here. Otherwise it writes what is missing, returns
   * false, and calls `known` in a later turn.
   */
  remember(peer: MemberId, known: () => void): boolean {
    if (!this.quorums.remember(peer, known)) return false;
    const diskId = this.disks.get(peer);
    if (diskId !== undefined) {
      this.storeFeatures(peer, diskId);
      return true;
    }
    const contact = this.firstContacts.get(peer);
    if (contact === undefined || contact.saving) return false;
    contact.saving = true;
    this.unsavedDisks += 1;
    const { member } = this;
    member.options.storage.rememberPeer(
      peer,
      contact.diskId,
      (problem) =>
        member.post(() => {
          this.firstContacts.delete(peer);
          this.unsavedDisks -= 1;
          if (problem !== undefined) {
            const text = `cannot store the disk id of ${memberName(this.config, peer)}: ${problem.text}`;
            throw new MemberStop(failure(problem.code, text, problem.exit));
          }
          this.disks.set(peer, contact.diskId);
          member.amendIdentity({ peerDisks: new Map(this.disks) });
          known();
        }),
      this.wiring.features.takeUnstored(),
    );
    return false;
  }

  /** The link does not wait for this write, and a failure does not stop the member, because peers and later hellos have the same records. */
  private storeFeatures(peer: MemberId, diskId: string): void {
    const { member } = this;
    const records = this.wiring.features.takeUnstored();
    const done = (problem?: Failure): void =>
      problem && member.log('warn', `${problem.code}: cannot store what the peers support: ${problem.text}`);
    if (records !== undefined) member.options.storage.rememberPeer(peer, diskId, done, records);
  }
}

function isCertificate(credentials: object | undefined): credentials is CertificateCredentials {
  return credentials !== undefined && 'commonName' in credentials && 'covers' in credentials;
}
