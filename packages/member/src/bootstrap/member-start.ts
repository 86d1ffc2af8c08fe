import { isFailure, lostData } from '@quorate/interface';
import type { Failure, MessageCodec } from '@quorate/interface';
import { defaultElectionTimeoutMs, defaultGraceMs } from '@quorate/runtime/internal';
import type { Replica, ReplicaOptions } from '@quorate/replica';
import { runtimeCodec } from '@quorate/codec-protobuf';
import { fixedTimeout } from '@quorate/failure-detector';
import { createReplica } from '@quorate/replica';
import { SelfRepair } from '../repair/self-repair.ts';
import { forceNewCluster } from './force-new-cluster.ts';
import { identityOfSettings, persistIdentity, persistNewIdentity, resolveIdentity } from './member-identity.ts';
import type { IdentityRequest, MemberIdentity } from './member-identity.ts';
import { readStored } from './stored-member.ts';
import { joinRulesOf, joinTransportOf } from '../options/join-options.ts';
import type { ResolvedMemberOptions } from '../options/member-options.ts';
import { codecOf, protocolsOf } from '../options/protocol-options.ts';
import type { Program } from './program.ts';
import { repairPlanOf } from '../repair/repair-plan.ts';
import { forgetRepair } from '../repair/repair-record.ts';
import { historyCandidateOf, newDiskId, newIncarnationId } from './member-ids.ts';
import { contradictedList } from './contradicted-list.ts';
import { restoredMembersCheck } from './restored-members.ts';

/** The options of `openMember` that decide a start. A service translates its flags into them. */
export type StartOptions<M> = Omit<
  ResolvedMemberOptions<M>,
  'members' | 'stateMachine' | 'clientGuard' | 'onEvent' | 'onFailure'
>;

/** The default is long enough for a machine to reboot without being replaced. */
export const defaultHealAfterMs = 300_000;

interface CreatedReplica {
  readonly replica: Replica;
  readonly identity: MemberIdentity;
  readonly diskId: string;
}

/** The start of every member: it carries out a repair that is due, finds the member's identity, forces a new cluster if asked, and starts the replica. */
export class MemberStart<M> {
  readonly selfRepair: SelfRepair | undefined;
  /** The timeout from which all waits for the cluster derive. */
  readonly electionTimeoutMs: number;
  /** True once no repair is due any more. A failure before that is the repair's own, and calls for no further repair. */
  isPrepared = false;
  private readonly options: StartOptions<M>;
  private readonly program: Program;
  private readonly codec: MessageCodec<M>;
  private readonly protocols: ReplicaOptions<M>['protocols'];
  private readonly request: IdentityRequest;

  /** Throws `E_USAGE` for options that contradict each other. */
  constructor(options: StartOptions<M>, program: Program) {
    const { name, token, core, storage, host } = options;
    const { peerUrls, cluster, join, checks, audience, service, onMachineName } = program;
    this.options = options;
    this.program = program;
    this.codec = codecOf(options);
    this.electionTimeoutMs = core.electionTimeoutMs ?? program.electionTimeoutMs ?? defaultElectionTimeoutMs;
    const joinTransport = joinTransportOf(options, join !== undefined, program);
    const protocols = protocolsOf(options.protocols, program.protocols);
    const request: IdentityRequest = {
      name,
      peerUrls,
      token,
      cluster,
      storage,
      host,
      checks,
      join,
      joinTransport,
      audience,
      onMachineName,
      electionTimeoutMs: this.electionTimeoutMs,
      otherProtocols: protocols.names,
      report: (text) => program.onEvent({ type: 'log', level: 'warn', text, peer: undefined }),
    };
    this.protocols = protocols;
    this.request = request;
    const repair = repairPlanOf(options, program, request);
    this.selfRepair =
      repair &&
      new SelfRepair(request, {
        ...repair,
        core,
        service,
        // A service creates a state machine for each call, and most starts need none here.
        get stateMachine() {
          return program.machineFor(identityOfSettings(request));
        },
      });
  }

  /** Resolves with the running replica. Throws `E_USAGE` for invalid parts. */
  async run(): Promise<Replica | Failure> {
    const { program, protocols, request, selfRepair } = this;
    const { core, forceNewCluster: isForced = false } = this.options;
    const { service, listen } = program;
    const unrepaired = await selfRepair?.prepare({ examines: program.isStopping === undefined, isForced });
    if (unrepaired !== undefined) return unrepaired;
    this.isPrepared = true;
    const identity = await resolveIdentity({ ...request, protocol: core.protocol });
    if (isFailure(identity)) return identity;
    // The replica is created before a new cluster is forced, because creating it validates the parts and forcing cannot be undone.
    let created = this.create(identity);
    if (isForced) {
      const forced =
        (await program.checkForce?.()) ??
        (await forceNewCluster(identity, request, {
          core,
          protocols,
          service,
          stateMachine: program.machineFor(identity),
          listen,
        }));
      if (isFailure(forced)) return forced;
      created = this.create(forced);
    }
    const { replica } = created;
    program.onCreated(replica);
    const failed = await this.start(created);
    const lacksMembers =
      (failed?.code === 'E_CLUSTER_ID' || failed?.code === 'E_REMOVED') && identity.genesis.voters.length === 0;
    return (lacksMembers ? await this.genesisDamage() : undefined) ?? failed ?? replica;
  }

  /**
   * Nothing can stand in for a new member's stored configuration. Its log names no members at first, and then only the members
   * from before it was added, which looks like a removal.
   */
  private async genesisDamage(): Promise<Failure | undefined> {
    const stored = await readStored(this.request.storage);
    if (isFailure(stored) || stored.isGenesisDamaged !== true) return undefined;
    return lostData('E_DATA_DAMAGED', `the stored list of the cluster's members is corrupt.`);
  }

  /** Creates the replica without touching its storage. Throws `E_USAGE` for invalid parts. */
  private create(resolved: MemberIdentity): CreatedReplica {
    const { options, program, selfRepair, electionTimeoutMs } = this;
    const { core, host, standbys = [], healAfterMs: afterMs = defaultHealAfterMs } = options;
    if ((core.electionTimeoutMs ?? program.electionTimeoutMs) === undefined) {
      const text = `${core.protocol} declares no electionTimeoutMs, so the waits of this member assume ${electionTimeoutMs} ms`;
      program.onEvent({ type: 'log', level: 'info', text, peer: undefined });
    }
    const { history: known, ...identity } = resolved;
    const parts = program.partsFor(resolved);
    const diskId = newDiskId(host);
    const graceMs = defaultGraceMs(electionTimeoutMs);
    // Self-healing sends ten heartbeats per `graceMs`, and must not suspect a member between two of them.
    const timeoutMs = Math.max(electionTimeoutMs, graceMs / 5);
    const replica: Replica = createReplica<M>({
      ...replicaSettingsOf(options, program),
      ...parts,
      ...identity,
      codec: this.codec,
      runtimeCodec,
      protocols: this.protocols,
      graceMs,
      history: { candidate: historyCandidateOf(diskId), known, onStored: (id) => selfRepair?.noteHistory(id) },
      repairs: selfRepair?.handler,
      onEvent(event) {
        // A configuration that arrives in a snapshot has no event of its own.
        const status = selfRepair && (event.type === 'config' || event.type === 'snapshot') ? replica.status() : undefined;
        if (status?.state === 'running') selfRepair?.noteMembers(status.config);
        program.onEvent(event);
      },
      newDiskId: diskId,
      newLifeId: newIncarnationId(host),
      // Self-healing uses a fixed timeout, because that strategy wrongly suspects a member least often.
      ...(standbys.length > 0 && { healing: { standbys, afterMs, detector: fixedTimeout({ timeoutMs }) } }),
    });
    return { replica, identity, diskId };
  }

  /** Starts the replica, and stores the member's identity. Resolves with the failure, if any. */
  private async start({ replica, identity, diskId }: CreatedReplica): Promise<Failure | undefined> {
    const { request, selfRepair } = this;
    const checkMembers = await restoredMembersCheck(request);
    const failed = await new Promise<Failure | undefined>((resolve) => replica.start(resolve));
    if (failed !== undefined) {
      await persistNewIdentity(request, identity, diskId);
      return failed;
    }
    const refusal = checkMembers(replica.status().config);
    if (refusal !== undefined)
      return new Promise((resolve) => replica.stop({ handOver: false, deadlineMs: 0 }, (problem) => resolve(problem ?? refusal)));
    this.program.onStarted?.(replica);
    await persistIdentity(request, identity, this.options.forceNewCluster);
    const { config, history } = replica.status();
    const contradiction = contradictedList(request, identity, config);
    if (contradiction !== undefined) request.report(contradiction);
    selfRepair?.noteMembers(config);
    if (history !== undefined) selfRepair?.noteHistory(history);
    const problem = selfRepair === undefined ? await forgetRepair(request.storage) : undefined;
    if (problem !== undefined) request.report(`${problem.code}: ${problem.text}`);
    return undefined;
  }
}

type PassedOn<M> = Partial<Omit<ReplicaOptions<M>, 'stateMachine'>> &
  Pick<ReplicaOptions<M>, 'host' | 'core' | 'transport' | 'storage' | 'snapshotCount'>;

/** Returns the options that go to the replica as they are. It has the defaults of those that are absent. */
function replicaSettingsOf<M>(options: StartOptions<M>, { urlRules, service, audience }: Program): PassedOn<M> {
  const { host, core, transport, clientTransport, storage, snapshotCount, scrubIntervalMs, compareStatesEvery, limits } = options;
  const { preferredLeader, preferredLeaders, keepSlowLeader, advertiseClientUrl, idRetentionMs, readFrom } = options;
  return {
    host,
    core,
    transport,
    storage,
    service,
    audience,
    allowJoin: joinRulesOf(options, urlRules),
    preferredLeader,
    preferredLeaders,
    keepSlowLeader,
    advertiseClientUrl,
    snapshotCount,
    scrubIntervalMs,
    idRetentionMs,
    compareStatesEvery,
    ...(clientTransport && { clientTransport }),
    ...(readFrom && { readFrom }),
    ...(limits && { limits }),
  };
}
