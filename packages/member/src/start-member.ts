import { invariant, isFailure } from '@quorate/interface';
import type { StateMachine } from '@quorate/interface';
import { scaledWaitMs } from '@quorate/runtime/internal';
import { defaultReplicaLimits } from '@quorate/replica';
import type { Replica, ReplicaEvent } from '@quorate/replica';
import { limitMemory } from '@quorate/replica/internal';
import { MemberStart } from './bootstrap/member-start.ts';
import { observeReplica } from './changes/observe-replica.ts';
import type { Observers } from './changes/observe-replica.ts';
import { errorOf, orThrow, throwLater } from './errors/failures.ts';
import { processWarnings } from './errors/process-warnings.ts';
import { memberOf } from './member.ts';
import type { Member } from './member.ts';
import { operatorCalls } from './operator-calls.ts';
import { joinSettingsOf } from './options/join-options.ts';
import { checkExposure, clusterOf, peerUrlOf, urlRulesOf } from './options/member-addresses.ts';
import type { ResolvedOptions } from './options/member-options.ts';
import { withRepairAdvice } from './repair/repair-options.ts';
import type { SelfRepair } from './repair/self-repair.ts';
import { runningMachines } from './running-machines.ts';
import { plainMachine } from './state/plain-machine.ts';
import type { PlainMachine } from './state/plain-machine.ts';
import { adoptStoredName } from './state/stored-name.ts';
import { stateMemberOf } from './state/state-member.ts';
import type { StateMember } from './state/state-member.ts';
import type { Platform } from './bootstrap/program.ts';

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
  const { host, transport, clientTransport, clientGuard } = options;
  const { audience = 'member', urlRules = urlRulesOf(transport, options.insecure) } = platform;
  const { cluster, own } = clusterOf(options, urlRules);
  checkExposure(options);
  let observers: Observers | undefined;
  const start: MemberStart<M> = new MemberStart(options, {
    ...platform,
    audience,
    urlRules,
    service: '',
    cluster,
    peerUrls: own.peerUrls,
    join: joinSettingsOf(options, own, stateMachine, urlRules),
    listen: [transport, clientTransport].flatMap((one) => one?.exposure?.listen ?? []),
    onEvent: eventHandlerOf(options, () => start.selfRepair),
    onMachineName: plain?.adoptName,
    machineFor: () => stateMachine,
    partsFor: () => ({ stateMachine, clientGuard }),
    onCreated(replica) {
      limitMemory(replica, platform.memory, host, { stateMachine });
      const { electionTimeoutMs } = start;
      observers = observeReplica(replica, plain, host, { clientBytes: options.limits?.clientBytes, electionTimeoutMs });
    },
  });
  const { selfRepair, electionTimeoutMs } = start;
  const replica = await start.run();
  if (isFailure(replica)) {
    if (start.isPrepared) await selfRepair?.noteFailure(replica);
    throw errorOf(selfRepair === undefined ? withRepairAdvice(replica, audience) : replica, audience);
  }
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
