import type { Failure, StateMachine } from '@quorate/interface';
import type { Replica, ReplicaOptions } from '@quorate/replica';
import type { MemorySource, RepairCheck } from '@quorate/replica/internal';
import type { Audience } from '@quorate/runtime/internal';
import type { UrlRules } from '../options/member-addresses.ts';
import type { MachineChecks } from './machine-checks.ts';
import type { IdentityRequest, MemberIdentity } from './member-identity.ts';

/** What a package that builds on this one adds to the start of a member. */
export interface Platform {
  readonly checks?: MachineChecks;
  /** Default: `member`. */
  readonly audience?: Audience;
  /** Default: the state has no memory limit. */
  readonly memory?: MemorySource | undefined;
  /** Default: the rules for a transport that the caller supplied. */
  readonly urlRules?: UrlRules;
  /** Creates a transport that only dials, with which a member that has `join` or `existing: true` asks the running members. */
  readonly joinTransport?: IdentityRequest['joinTransport'];
  /** The protocols that the member can load besides those of its options. */
  readonly protocols?: ReplicaOptions<never>['protocols'];
  /** A node's check before it lets a damaged node be replaced. */
  readonly checkRepair?: RepairCheck | undefined;
}

/** What a start needs besides the options. It is all that differs between an embedded member, a service, and the directory of a node. */
export interface Program
  extends Omit<Platform, 'memory'>, Pick<IdentityRequest, 'peerUrls' | 'cluster' | 'join' | 'onMachineName'> {
  readonly audience: Audience;
  readonly urlRules: UrlRules;
  /** Empty for an embedded member. */
  readonly service: string;
  /** It counts only for a core that declares none. */
  readonly electionTimeoutMs?: number | undefined;
  /**
   * Set by a program that can start the member again after a failure, and says whether it is being stopped. Any other must find damage
   * before the start.
   */
  readonly isStopping?: () => boolean;
  /** All URLs at which the member will listen. They are tried before a new cluster is forced. */
  readonly listen: readonly string[];
  readonly onEvent: ReplicaOptions<never>['onEvent'];
  /** The last chance to refuse before a new cluster is forced. */
  checkForce?(): Promise<Failure | undefined>;
  /** Returns a state machine, of which only the name, the version, the engine and the recovery command are used. */
  machineFor(identity: MemberIdentity): StateMachine;
  /** Returns the parts of the replica that depend on its identity. After a forced new cluster it is called a second time. */
  partsFor(identity: MemberIdentity): Pick<ReplicaOptions<never>, 'stateMachine' | 'clientGuard' | 'notifyFollowersFirst'>;
  /** Called with the replica that is about to start. */
  onCreated(replica: Replica): void;
  onStarted?(replica: Replica): void;
}
