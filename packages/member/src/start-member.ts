import { protobufCodec } from '@quorate/codec-protobuf';
import { invariant, isFailure } from '@quorate/interface';
import type { Failure, MessageCodec, StateMachine, Transport } from '@quorate/interface';
import { scaledWaitMs } from '@quorate/runtime/internal';
import type { Audience } from '@quorate/runtime/internal';
import { defaultReplicaLimits } from '@quorate/replica';
import type { Replica, ReplicaEvent, ReplicaOptions } from '@quorate/replica';
import { limitMemory } from '@quorate/replica/internal';
import type { MemorySource, RepairCheck } from '@quorate/replica/internal';
import type { MachineChecks } from './bootstrap/machine-checks.ts';
import type { IdentityRequest } from './bootstrap/member-identity.ts';
import { MemberStart } from './bootstrap/member-start.ts';
import type { StartPlan } from './bootstrap/member-start.ts';
import { observeReplica } from './changes/observe-replica.ts';
import type { Observers } from './changes/observe-replica.ts';
import { errorOf, orThrow, throwLater } from './errors/failures.ts';
import { processWarnings } from './errors/process-warnings.ts';
import { memberOf } from './member.ts';
import type { Member } from './member.ts';
import { operatorCalls } from './operator-calls.ts';
import { joinRulesOf, joinSettingsOf } from './options/join-options.ts';
import { checkExposure, clusterOf, peerUrlOf, urlRulesOf, usage } from './options/member-addresses.ts';
import type { UrlRules } from './options/member-addresses.ts';
import type { ResolvedOptions } from './options/member-options.ts';
import { withRepairAdvice } from './repair/repair-options.ts';
import type { SelfRepair } from './repair/self-repair.ts';
import { runningMachines } from './running-machines.ts';
import { plainMachine } from './state/plain-machine.ts';
import type { PlainMachine } from './state/plain-machine.ts';
import { adoptStoredName } from './state/stored-name.ts';
import { stateMemberOf } from './state/state-member.ts';
import type { StateMember } from './state/state-member.ts';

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

/** A member of either kind, and the replica inside it. */
export interface StartedMember {
  readonly member: Member | StateMember<object, unknown, unknown>;
  readonly replica: Replica;
}

/** Implements `openMember` for options that have been validated. */
export async function startMember<M>(options: ResolvedOptions<M>, platform: Platform = {}): Promise<StartedMember> {
  if (options.state === undefined) return startMachine(options, options.stateMachine, platform);
  const machine = plainMachine(options.state);
  orThrow(await adoptStoredName(machine, options.state.name, options.storage));
  return startMachine(options, machine, platform, machine);
}

async function startMachine<M>(
  options: ResolvedOptions<M>,
  stateMachine: StateMachine,
  platform: Platform,
  plain?: PlainMachine<object>,
): Promise<StartedMember> {
  const { host, core, transport, clientTransport, storage, token } = options;
  const { checks, audience = 'member', urlRules = urlRulesOf(transport, options.insecure) } = platform;
  const { cluster, own } = clusterOf(options, urlRules);
  checkExposure(options);
  const codec = codecOf(options);
  const onEvent = eventHandlerOf(options, () => start.selfRepair);
  const report = (text: string): void => onEvent({ type: 'log', level: 'warn', text, peer: undefined });
  const join = joinSettingsOf(options, own, stateMachine, urlRules);
  const joinTransport = joinTransportOf(options, join !== undefined, platform);
  const request = {
    ...own,
    token,
    cluster,
    storage,
    host,
    checks,
    join,
    joinTransport,
    report,
    audience,
    onMachineName: plain?.adoptName,
  };
  let observers: Observers | undefined;
  const start: MemberStart<M> = new MemberStart({
    request,
    settings: options,
    core,
    protocols: protocolsOf(options.protocols, platform.protocols),
    service: '',
    repair: repairPlanOf(options, request, platform),
    listen: [transport, clientTransport].flatMap((one) => one?.exposure?.listen ?? []),
    machineFor: () => stateMachine,
    partsFor: () => ({ ...replicaSettingsOf(options, urlRules), codec, stateMachine, onEvent }),
    onCreated(replica) {
      limitMemory(replica, platform.memory, host, { stateMachine });
      observers = observeReplica(replica, plain, host, options.limits?.clientBytes);
    },
  });
  const { selfRepair, electionTimeoutMs } = start;
  const started = await start.run();
  if (isFailure(started) && start.isPrepared) await selfRepair?.noteFailure(started);
  if (isFailure(started)) throw errorOf(selfRepair === undefined ? withRepairAdvice(started, audience) : started, audience);
  const replica = started;
  invariant(observers !== undefined, 'a started replica has been created');
  const { changes } = observers;
  runningMachines().add(stateMachine);
  const onClosed = (): void => void runningMachines().delete(stateMachine);
  const urlOf = (url: string): string => peerUrlOf(url, 'the member', urlRules);
  const calls = operatorCalls(replica, host, electionTimeoutMs, () => changes.failure);
  const member = memberOf(replica, host, urlOf, onClosed, { ...observers, calls, electionTimeoutMs });
  const timeoutMs = options.limits?.requestTimeoutMs ?? scaledWaitMs(defaultReplicaLimits.requestTimeoutMs, electionTimeoutMs);
  return { member: plain === undefined ? member : stateMemberOf(member, plain, { ...observers, timeoutMs }), replica };
}

/** Returns the options that go to the replica as they are. */
function replicaSettingsOf<M>(
  options: ResolvedOptions<M>,
  urlRules: UrlRules,
): Omit<ReturnType<StartPlan<M>['partsFor']>, 'codec' | 'stateMachine' | 'onEvent'> {
  const { host, transport, clientTransport, clientGuard, snapshotCount, scrubIntervalMs, compareStatesEvery, limits } = options;
  const { preferredLeader, preferredLeaders, keepSlowLeader, advertiseClientUrl, readFrom = 'leader' } = options;
  return {
    host,
    transport,
    ...(clientTransport === undefined ? {} : { clientTransport }),
    clientGuard,
    allowJoin: joinRulesOf(options, urlRules),
    preferredLeader,
    preferredLeaders,
    keepSlowLeader,
    advertiseClientUrl,
    snapshotCount,
    scrubIntervalMs,
    idRetentionMs: options.idRetentionMs,
    compareStatesEvery,
    readFrom,
    // A short election timeout does not make a peer redial sooner.
    graceMs: scaledWaitMs(1000, options.core.electionTimeoutMs),
    ...(limits === undefined ? {} : { limits }),
  };
}

/** Returns the option `codec`, or else the built-in codec of the protocol. Throws `E_USAGE` if there is neither. */
export function codecOf<M>({ core, codec }: Pick<ResolvedOptions<M>, 'core' | 'codec'>): MessageCodec<M> {
  const found = codec ?? protobufCodec(core.protocol);
  if (found === undefined)
    throw usage(`there is no built-in codec for the protocol ${core.protocol}. Pass one as the option "codec"`);
  return found;
}

/** Returns the replica's option `protocols`. A given core takes the place of one in `others` with the same name. */
export function protocolsOf(
  given: ResolvedOptions<never>['protocols'] = [],
  others?: Platform['protocols'],
): NonNullable<Platform['protocols']> {
  const own = new Map<string, Pick<ReplicaOptions<never>, 'core' | 'codec'>>();
  for (const one of given) {
    const { core, codec = protobufCodec(core.protocol) } = ('core' in one ? one : { core: one }) as ResolvedOptions<never>;
    if (codec === undefined)
      throw usage(`there is no built-in codec for ${core.protocol}. List it in "protocols" as { core, codec }`);
    if (own.has(core.protocol)) throw usage(`"protocols" has ${core.protocol} twice. Remove one`);
    own.set(core.protocol, { core, codec });
  }
  return {
    names: [...own.keys(), ...(others?.names ?? [])],
    load(name, done) {
      const found = own.get(name);
      return found === undefined ? others?.load(name, done) : done(found);
    },
  };
}

/** Returns the function that passes the replica's events to `onEvent` and `onFailure`. */
function eventHandlerOf<M>(
  { host, onEvent = processWarnings(host), onFailure }: ResolvedOptions<M>,
  repairOf: () => SelfRepair | undefined,
): (event: ReplicaEvent) => void {
  return (event) => {
    onEvent(event);
    if (event.type !== 'fatal') return;
    const { failure } = event;
    const report = (): void => (onFailure === undefined ? throwLater(host, failure) : onFailure(failure));
    const repair = repairOf();
    // The program may exit at once, so the damage is recorded first.
    if (repair?.covers(failure) === true) void repair.noteFailure(failure).then(() => host.endOfTurn(report));
    else report();
  };
}

function repairPlanOf<M>(options: ResolvedOptions<M>, request: IdentityRequest, platform: Platform): StartPlan<M>['repair'] {
  const { selfRepair = false, joinTransport, existing } = options;
  if (selfRepair === false) return undefined;
  const asksTwice = selfRepair !== true && selfRepair.wiped === true && request.joinTransport !== undefined;
  if (asksTwice && typeof joinTransport === 'object' && typeof existing !== 'object')
    throw usage('with selfRepair.wiped, a member that joins needs two transports: pass a function as the option "joinTransport"');
  const dial = dialerOf(joinTransport, platform, 'to ask for a repair', 'joinTransport');
  return { options: selfRepair, dial, check: platform.checkRepair, examines: true };
}

function joinTransportOf<M>(
  { existing = false, joinTransport }: ResolvedOptions<M>,
  joins: boolean,
  platform: Platform,
): IdentityRequest['joinTransport'] {
  if (!joins && existing === false) return undefined;
  const given = typeof existing === 'object' ? existing : joinTransport;
  return dialerOf(given, platform, 'to join', joins ? 'joinTransport' : 'existing');
}

function dialerOf(
  given: ResolvedOptions<never>['joinTransport'],
  platform: Platform,
  purpose: string,
  option: string,
): () => Promise<Transport | Failure> {
  if (given !== undefined) return () => Promise.resolve(typeof given === 'function' ? given() : given);
  if (platform.joinTransport === undefined)
    throw usage(
      `a transport can be started only once: ${purpose} with a custom transport, pass a second one as the option "${option}"`,
    );
  return platform.joinTransport;
}
