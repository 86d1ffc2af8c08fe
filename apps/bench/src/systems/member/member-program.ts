import { isFailure } from '@quorate/interface';
import type { Transport } from '@quorate/interface';
import { builtInCore, servicePartsOf } from '@quorate/server/internal';
import { loadTransport, runService } from '@quorate/server/service';
import type { ServiceContext, ServiceDefinition, ServiceParts } from '@quorate/server/service';
import type { System } from '../../config/bench-config.ts';
import { partFault } from '../../config/create-parts.ts';
import { loadSystem } from '../../config/load-config.ts';
import { FinalReply, reportFatal, serveRequests } from '../../measure/child/serve-requests.ts';
import { serviceOf } from '../../measure/workload/workload.ts';
import { delayedTransport } from '../distance/delayed-transport.ts';
import { whyNoFailover } from '../no-failover.ts';
import type { MemberReport, MemberRequests, MemberStart, PeerRoundTrips, ProcessRequests } from './member-requests.ts';
import { withoutDuties } from './without-duties.ts';
import type { Handlers } from '../../measure/child/serve-requests.ts';
import { sharesProcess } from '../../report/systems.ts';

// The process of a member of `compare`, or of all members if their transport is `memory`. Each runs the workload's service, with the
// parts of the system.

interface MemberState {
  running?: ServiceContext;
  noFailover?: string | undefined;
  roundTripsMs?: PeerRoundTrips | undefined;
  step: string;
}

const members = new Map<string, MemberState>();

serveRequests<ProcessRequests>({
  ...handlersOf(''),
  forMember: ({ name, what, plan }) => handlersOf(name)[what](plan as never),
});

function handlersOf(name: string): Handlers<MemberRequests> {
  const state = members.get(name) ?? { step: 'importing the config' };
  members.set(name, state);
  return {
    start: (start) => void runMember(start, state).then((code) => process.exit(code), reportFatal),
    place: (placed) => void (state.roundTripsMs = placed),
    transfer: async (target) => void (await state.running?.replica.transferLeadership(target)),
    report: () => report(state),
    whyNoFailover: () => state.noFailover ?? '',
    metrics: () => state.running?.metrics.render() ?? '',
    crash: () => new FinalReply([...members.values()].map(report).reduce((a, b) => (b.ordinal > a.ordinal ? b : a))),
  };
}

function report({ running, step }: MemberState): MemberReport {
  if (running === undefined) return { problem: step, isSettled: false, last: 0, applied: 0, ordinal: 0, malformed: 0 };
  const { settled, core, applied, ordinal, counters } = running.replica.status();
  const { healthy, reason } = running.health();
  const { malformed } = counters;
  return { ...(!healthy && { problem: reason }), isSettled: settled, last: core?.last ?? 0, applied, ordinal, malformed };
}

async function runMember(start: MemberStart, state: MemberState): Promise<number> {
  const { config, name, builtIn } = start.system;
  state.roundTripsMs = start.roundTripsMs;
  if (start.protocolOptions !== undefined)
    state.noFailover = whyNoFailover(
      await builtInCore(builtIn.protocol, { ...start.protocolOptions, ...start.timers }),
      start.members.length,
    );
  const system = config === undefined ? {} : await loadSystem(config, name);
  const service = await serviceFor(start);
  const definition: ServiceDefinition = {
    ...service,
    createStateMachine: (context) => {
      const machine = service.createStateMachine(context);
      state.step = 'opening the storage and the transport';
      return start.isQuiet ? withoutDuties(machine) : machine;
    },
    openDoors: async (context) => {
      const listeners = start.isQuiet ? [] : await service.openDoors(context);
      state.running = context;
      return listeners;
    },
  };
  // The environment is empty, so that variables such as ETCD_NAME cannot change the member.
  return runService(definition, { argv: start.argv, env: {}, parts: partsOf(system, start, state) });
}

async function serviceFor({ workload, own }: MemberStart): Promise<ServiceDefinition> {
  if (own === undefined)
    return serviceOf(workload) === 'lock'
      ? (await import('@quorate/lock')).lockService()
      : (await import('@quorate/kv')).kvService();
  const loaded = await (await import('../../measure/workload/own-workload.ts')).ownWorkload(workload, own);
  const stateMachine = loaded.stateMachine();
  const url = 'tcp://127.0.0.1:2380';
  return {
    name: 'quorate-bench',
    version: '',
    description: own.text,
    defaults: { listenClientUrls: 'http://127.0.0.1:2379', listenPeerUrls: url, clientSchemes: ['http'], clientDoor: false },
    createStateMachine: () => stateMachine,
    openDoors: () => Promise.resolve([]),
  };
}

/** Returns the parts that replace those of the flags. */
function partsOf(system: System, start: MemberStart, state: MemberState): ServiceParts & { readonly limits: System['limits'] } {
  const { protocol, transport, storage } = servicePartsOf(system, start);
  const direct: CreateTransport = transport ?? ((listen) => builtInTransport(start, listen));
  // A service refuses the transport memory of its flags, because it takes the other members to be in other processes.
  const connect = start.roundTripsMs ? atDistance(direct, state) : sharesProcess(start.system.builtIn) ? direct : transport;
  return {
    limits: system.limits,
    ...(protocol && {
      async protocol() {
        const created = await creating(state, 'core', protocol);
        state.noFailover = whyNoFailover(created.core, start.members.length);
        return created;
      },
    }),
    ...(connect && { transport: (listen, host) => creating(state, 'transport', () => connect(listen, host)) }),
    ...(storage && { storage: (directory, host) => creating(state, 'storage', () => storage(directory, host)) }),
  };
}

type CreateTransport = Required<ServiceParts>['transport'];

function atDistance(create: CreateTransport, state: MemberState): CreateTransport {
  const roundTripMs = (url: string): number => state.roundTripsMs?.[url] ?? 0;
  return async (listen, host) => delayedTransport(await create(listen, host), { roundTripMs, ends: 'both' });
}

/** Loads the transport of the flags. Its bounds are above those that a service would derive from its default limits. */
async function builtInTransport({ system }: MemberStart, listen: readonly string[]): Promise<Transport> {
  const maxFrameBytes = 80 * 1_048_576;
  const transport = await loadTransport(system.builtIn.transport, { listen, maxFrameBytes, queueBytes: 4 * maxFrameBytes });
  if (isFailure(transport)) throw new Error(`${transport.code}: ${transport.text}`);
  return transport;
}

/** Creates a part. A failure goes to the bench directly, because the service would report it as a bug of its own. */
async function creating<Part>(state: MemberState, field: string, create: () => Promise<Part>): Promise<Part> {
  state.step = `creating the ${field}`;
  try {
    const part = await create();
    state.step = 'opening the storage and the transport';
    return part;
  } catch (error) {
    reportFatal(partFault(error));
    return new Promise(() => undefined);
  }
}
