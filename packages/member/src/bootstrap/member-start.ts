import { isFailure, lostData } from '@quorate/interface';
import type { CoreKind, Failure, StateMachine } from '@quorate/interface';
import { defaultElectionTimeoutMs } from '@quorate/runtime/internal';
import type { Replica } from '@quorate/replica';
import { SelfRepair } from '../repair/self-repair.ts';
import type { RepairSetup } from '../repair/self-repair.ts';
import { assembleMember } from './assemble-member.ts';
import type { AssembledMember, MemberParts, MemberSettings } from './assemble-member.ts';
import { forceNewCluster } from './force-new-cluster.ts';
import { identityOfSettings, resolveIdentity } from './member-identity.ts';
import type { IdentityRequest, MemberIdentity } from './member-identity.ts';
import { readStored } from './stored-member.ts';

/** What differs between the starts of an embedded member, a service, and the directory of a node. */
export interface StartPlan<M> {
  readonly request: IdentityRequest;
  /** `electionTimeoutMs` counts only for a core that declares none. */
  readonly settings: Partial<MemberSettings>;
  readonly core: CoreKind<M>;
  readonly protocols?: MemberParts<M>['protocols'];
  readonly service: string;
  /** Absent without self-repair. `examines` is for a program that cannot start again after a failure, and must find damage first. */
  readonly repair: (Pick<RepairSetup, 'options' | 'dial' | 'check' | 'isCanceled'> & { readonly examines: boolean }) | undefined;
  /** All URLs at which the member will listen. They are tried before a new cluster is forced. */
  readonly listen: readonly string[];
  /** The last chance to refuse before a new cluster is forced. */
  checkForce?(): Promise<Failure | undefined>;
  /** Returns a state machine, of which only the name, the version, the engine and the recovery command are used. */
  machineFor(identity: MemberIdentity): StateMachine;
  /** Returns the parts of the replica. After a forced new cluster it is called a second time. */
  partsFor(identity: MemberIdentity): Omit<MemberParts<M>, 'core' | 'service' | 'selfRepair'>;
  /** Called with the replica that is about to start. */
  onCreated(replica: Replica): void;
  onStarted?(replica: Replica): void;
}

/** The start of every member: it carries out a repair that is due, finds the member's identity, forces a new cluster if asked, and starts the replica. */
export class MemberStart<M> {
  readonly selfRepair: SelfRepair | undefined;
  /** The timeout from which all waits for the cluster derive. */
  readonly electionTimeoutMs: number;
  /** True once no repair is due any more. A failure before that is the repair's own, and calls for no further repair. */
  isPrepared = false;
  private readonly plan: StartPlan<M>;
  private readonly request: IdentityRequest;

  constructor(plan: StartPlan<M>) {
    const { core, service, settings, repair } = plan;
    const electionTimeoutMs = core.electionTimeoutMs ?? settings.electionTimeoutMs ?? defaultElectionTimeoutMs;
    const request = { ...plan.request, electionTimeoutMs, otherProtocols: plan.protocols?.names ?? [] };
    this.plan = plan;
    this.request = request;
    this.electionTimeoutMs = electionTimeoutMs;
    this.selfRepair =
      repair &&
      new SelfRepair(request, {
        ...repair,
        core,
        service,
        // A service creates a state machine for each call, and most starts need none here.
        get stateMachine() {
          return plan.machineFor(identityOfSettings(request));
        },
      });
  }

  /** Resolves with the running replica. Throws `E_USAGE` for invalid parts. */
  async run(): Promise<Replica | Failure> {
    const { plan, request, selfRepair } = this;
    const { core, protocols, service, listen } = plan;
    const isForced = plan.settings.forceNewCluster === true;
    const unrepaired = await selfRepair?.prepare({ examines: plan.repair?.examines === true, isForced });
    if (unrepaired !== undefined) return unrepaired;
    this.isPrepared = true;
    const identity = await resolveIdentity({ ...request, protocol: core.protocol });
    if (isFailure(identity)) return identity;
    // The replica is created before a new cluster is forced, because creating it validates the parts and forcing cannot be undone.
    let assembled = this.assemble(identity);
    if (isForced) {
      const forced =
        (await plan.checkForce?.()) ??
        (await forceNewCluster(identity, request, { core, protocols, service, stateMachine: plan.machineFor(identity), listen }));
      if (isFailure(forced)) return forced;
      assembled = this.assemble(forced);
    }
    const { replica } = assembled;
    plan.onCreated(replica);
    const failed = await assembled.start(() => plan.onStarted?.(replica));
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

  private assemble(identity: MemberIdentity): AssembledMember {
    const { plan, request, selfRepair, electionTimeoutMs } = this;
    const { core, service, settings } = plan;
    const parts = { ...plan.partsFor(identity), core, protocols: plan.protocols, service, selfRepair };
    if ((core.electionTimeoutMs ?? settings.electionTimeoutMs) === undefined) {
      const text = `${core.protocol} declares no electionTimeoutMs, so the waits of this member assume ${electionTimeoutMs} ms`;
      parts.onEvent({ type: 'log', level: 'info', text, peer: undefined });
    }
    return assembleMember(identity, request, { ...settings, electionTimeoutMs }, parts);
  }
}
