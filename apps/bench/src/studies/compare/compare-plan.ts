import { at } from '@quorate/interface';
import type { SystemDescription, WorkloadDescription } from '../../config/describe-config.ts';
import { byteSize, counted, exactMs } from '../../report/format.ts';
import type { Distance, LoopSettings, ProtocolOptions, SystemUnderTest } from '../../report/result/cell.ts';
import { optionEntries } from '../../systems/option-entries.ts';
import { handOverWaiters } from '../../measure/workload/lock-workload.ts';
import { serviceOf } from '../../measure/workload/workload.ts';
import { sharesProcess } from '../../report/systems.ts';

/** The user's choices for a comparison. */
export interface CompareChoices {
  readonly systems: readonly SystemDescription[];
  /** Systems that run only the first workload, and have no failovers. */
  readonly extraSystems?: readonly SystemDescription[];
  /** True if reports call the systems by their names, and not by their parts. */
  readonly isNamed: boolean;
  readonly workloads: readonly WorkloadDescription[];
  readonly loops: readonly string[];
  readonly members: number;
  readonly distance?: Distance | undefined;
  readonly protocolOptions?: ProtocolOptions | undefined;
  readonly leaseMs?: number;
  readonly inFlight: number;
  /** Operations per second of the open loop. 0 means half of the slowest system's throughput in the closed loop. */
  readonly rate: number;
  readonly version: string;
}

/** One combination of the settings that can be swept. */
export interface SweepPoint extends Pick<CompareChoices, 'members' | 'distance'> {
  readonly valueBytes: number;
}

/** A contest: several systems that are measured in alternation under the same load. */
export interface PlannedContest extends WorkloadDescription {
  readonly id: string;
  readonly text: string;
  readonly systems: readonly PlannedSystem[];
  /** Undefined for an open loop whose rate is derived from the preceding contest. */
  readonly loop: LoopSettings | undefined;
  /** Present at every point of a sweep but the first, which has the sizes of the comparison. */
  readonly laterPoint?: SweepPoint;
}

/** A system, and the key that prefixes the ids of its cells. */
export interface PlannedSystem {
  readonly key: string;
  readonly system: SystemUnderTest;
  readonly description: SystemDescription;
}

/** Contests and systems that a comparison measures. */
export interface ComparePlan {
  readonly contests: readonly PlannedContest[];
  /** Every system once, at the first point of a sweep. The failover trials use this list. */
  readonly systems: readonly PlannedSystem[];
}

/** Plans the comparison at each point. Workloads without values run only at the first value size. */
export function planSweep(choices: CompareChoices, points: readonly SweepPoint[]): ComparePlan {
  const varies = (field: 'members' | 'valueBytes'): boolean => points.some((point) => point[field] !== points[0]?.[field]);
  const options = optionEntries({ ...choices.protocolOptions, ...(choices.leaseMs ? { leaseMs: choices.leaseMs } : {}) });
  const plans = points.map((point, position): ComparePlan => {
    const { members, valueBytes, distance } = point;
    const { contests, systems } = planCompare({ ...choices, members, distance });
    const planned = contests.flatMap((contest) => {
      const hasValues = contest.own === undefined && serviceOf(contest.workload) === 'kv';
      if (!hasValues && valueBytes !== points[0]?.valueBytes) return [];
      const swept = [
        ...(varies('members') ? [{ id: `${members}-members`, text: counted(members, 'member') }] : []),
        ...(varies('valueBytes') && hasValues ? [{ id: `${valueBytes}-bytes`, text: `values of ${byteSize(valueBytes)}` }] : []),
      ];
      const id = [contest, ...swept].map((part) => part.id).join('-');
      const setup = [...swept.map((part) => part.text), ...(distance ? [distanceText(distance)] : []), ...options];
      const text = setup.length === 0 ? contest.text : `${contest.text} (${setup.join(', ')})`;
      return [{ ...contest, id, text, ...(position > 0 && { laterPoint: point }) }];
    });
    return { contests: planned, systems };
  });
  return { contests: plans.flatMap(({ contests }) => contests), systems: plans[0]?.systems ?? [] };
}

function distanceText({ roundTripMs, leader }: Distance): string {
  return roundTripMs === undefined ? `leader in ${leader}` : `round trips of ${exactMs(roundTripMs)}`;
}

/** Plans one contest for each combination of durability, sharing of a process, workload and kind of loop. */
export function planCompare(choices: CompareChoices): ComparePlan {
  const serviceFor = ({ workload, own }: WorkloadDescription): 'kv' | 'lock' => (own === undefined ? serviceOf(workload) : 'kv');
  const systems = [...new Set(choices.workloads.map(serviceFor))].flatMap((service) => systemsOf(choices, service));
  // The closed loop comes first, because it gives the open loop its rate.
  const loops = ['closed', 'open'].filter((kind) => choices.loops.includes(kind));
  const extra = { ...choices, systems: choices.extraSystems ?? [] };
  const contests = ['synced', 'memory', 'synced-one-process', 'memory-one-process'].flatMap((terms) => {
    return choices.workloads.flatMap((load, i) => {
      const ofService = [...systems, ...(i === 0 ? systemsOf(extra, serviceFor(load)) : [])].filter(
        ({ system }) => termsOf(system) === terms && (system.service ?? 'kv') === serviceFor(load),
      );
      if (ofService.length === 0) return [];
      if (load.own === undefined && load.workload === 'lock-handover') return [handOverContest(terms, ofService)];
      return loops.map((kind): PlannedContest => {
        const how = kind === 'closed' ? `closed loop with ${choices.inFlight} in flight` : 'open loop';
        return {
          ...load,
          id: `${terms}-${load.workload}-${kind}`,
          text: `${load.workload}, ${how}, ${termsText(ofService)}`,
          systems: ofService,
          loop: loopOf(kind, choices),
        };
      });
    });
  });
  return { contests, systems };
}

/** Systems are ranked only against those that give up as much for their speed. */
function termsOf(system: SystemUnderTest): string {
  return `${system.durability}${sharesProcess(system) ? '-one-process' : ''}`;
}

function termsText(systems: readonly PlannedSystem[]): string {
  const { system } = at(systems, 0);
  const words =
    system.name === undefined ? { synced: 'synced', memory: 'in memory' } : { synced: 'durable', memory: 'not durable' };
  return `${words[system.durability]}${sharesProcess(system) ? ', one process' : ''}`;
}

/**
 * Plans the lock handover contest. It uses HTTP, the only API that wakes waiting clients, and one operation in flight, because a
 * lock has one holder.
 */
function handOverContest(terms: string, systems: readonly PlannedSystem[]): PlannedContest {
  const client = 'HTTP/1.1, a connection for each client';
  return {
    id: `${terms}-lock-handover`,
    text: `lock-handover, ${handOverWaiters} waiters, ${termsText(systems)}`,
    workload: 'lock-handover',
    systems: systems.map((planned) => ({ ...planned, system: { ...planned.system, door: 'http', client } })),
    loop: { kind: 'closed', inFlight: 1 },
  };
}

/**
 * Returns the default open loop. Its rate is half of the slowest system's throughput, so that no system builds up an unbounded
 * queue.
 */
export function rateFrom(closed: readonly { readonly operationsPerSecond: { readonly median: number } }[]): LoopSettings {
  const slowest = Math.min(...closed.map(({ operationsPerSecond }) => operationsPerSecond.median));
  return {
    kind: 'open',
    ratePerSecond: Math.max(1, Math.round(slowest / 2)),
    arrivals: 'exponential',
    chosen: 'half of what the slowest system reached in the closed loop',
  };
}

function loopOf(kind: string, { inFlight, rate }: CompareChoices): LoopSettings | undefined {
  if (kind === 'closed') return { kind: 'closed', inFlight };
  if (rate === 0) return undefined;
  return { kind: 'open', ratePerSecond: rate, arrivals: 'exponential', chosen: 'by --rate' };
}

function systemsOf(choices: CompareChoices, service: 'kv' | 'lock'): readonly PlannedSystem[] {
  const { systems, isNamed, members, version, distance, protocolOptions, leaseMs = 0 } = choices;
  const marks = service === 'kv' ? [] : [service];
  return systems.map((description) => {
    const { name, parts, durable, electionTimeoutMs } = description;
    const { protocol, transport } = parts;
    const storage = durable ? 'file' : 'memory';
    const system: SystemUnderTest = {
      product: 'quorate',
      label: isNamed
        ? name
        : [protocol, sharesProcess(parts) ? 'one process' : transport, ...(durable ? [] : ['memory']), ...marks].join(' · '),
      ...(isNamed && { name }),
      version,
      protocol,
      transport,
      storage,
      ...(parts.storage !== storage && { storageName: parts.storage }),
      durability: durable ? 'synced' : 'memory',
      ...(electionTimeoutMs !== undefined && { electionTimeoutMs }),
      ...(service === 'lock' && { service }),
      door: 'native',
      client: '@quorate/client, one connection',
      members,
      ...(distance && { distance }),
      ...(protocolOptions && { protocolOptions }),
      ...(leaseMs > 0 && { leaseMs }),
    };
    return { key: [name, ...marks].join('-'), system, description };
  });
}
