import type { PartNames } from '../report/result/cell.ts';
import type { BenchConfig, GivenWorkload, System, Workload } from './bench-config.ts';
import { protocolNames, storageNames, transportNames } from './part-names.ts';

/** A system as plain data, for the bench's main process, which runs no code of a config. */
export interface SystemDescription {
  readonly name: string;
  /** The config that defines the system. Absent if `builtIn` says everything about it. */
  readonly config?: string;
  /** The names of its parts in reports. Two systems have a part in common if these names are equal. */
  readonly parts: PartNames;
  /** The built-in parts, which apply unless the config replaces them. */
  readonly builtIn: PartNames;
  readonly durable: boolean;
  /** The end of `parts.protocol`, if the system has limits of its own. They count as a part of its protocol. */
  readonly limits?: string;
  /** The election timeout of a core that is given as a value, and therefore ignores the flags. */
  readonly electionTimeoutMs?: number;
  /** Why the system cannot run in virtual time. Absent if it can. */
  readonly impure?: string;
}

/** A workload as plain data. */
export interface WorkloadDescription {
  /** The name of a built-in workload, or the key of a user's workload in its config. */
  readonly workload: string;
  /** Present only for a user's workload. */
  readonly own?: OwnWorkload;
}

/** A user's workload: where it is defined, and how reports describe it. */
export interface OwnWorkload {
  readonly config: string;
  readonly text: string;
  readonly readShare: number;
}

/** A config as plain data. A list is absent if the flags choose it. */
export interface ConfigDescription extends Pick<BenchConfig, 'faults'> {
  readonly systems?: readonly SystemDescription[];
  readonly workloads?: readonly WorkloadDescription[];
}

/** Returns every combination of the built-in parts that the flags name, as a config would list them. */
export function combinedSystems(
  choices: Readonly<Record<'protocols' | 'transports' | 'storages', readonly string[]>>,
): Readonly<Record<string, System>> {
  const { protocols, transports, storages } = choices;
  const entries = storages.flatMap((storage) =>
    transports.flatMap((transport) => protocols.map((core) => [`${core}-${transport}-${storage}`, { core, transport, storage }])),
  );
  return Object.fromEntries(entries) as Record<string, System>;
}

/** Describes systems. `config` is the file that lists them, if there is one. */
export function describeSystems(systems: Readonly<Record<string, System>>, config?: string): readonly SystemDescription[] {
  const names = {
    core: partNamer('core', protocolNames),
    codec: partNamer('codec', []),
    transport: partNamer('transport', transportNames),
    storage: partNamer('storage', storageNames),
  };
  return Object.entries(systems).map(([name, system]) => {
    const { core = 'raft', codec, transport = 'tcp', storage = 'file', durable = storage !== 'memory' } = system;
    const limits = limitsText(system);
    const protocol = `${names.core(core, name)}${codec === undefined ? '' : `, codec ${names.codec(codec, name)}`}${limits}`;
    const electionTimeoutMs = typeof core === 'object' ? core.electionTimeoutMs : undefined;
    const impure = impurityOf(system, durable);
    return {
      name,
      ...(config !== undefined && { config }),
      parts: { protocol, transport: names.transport(transport, name), storage: names.storage(storage, name) },
      builtIn: { protocol: nameOr(core, 'raft'), transport: nameOr(transport, 'tcp'), storage: nameOr(storage, 'file') },
      durable,
      ...(limits !== '' && { limits }),
      ...(electionTimeoutMs !== undefined && { electionTimeoutMs }),
      ...(impure !== undefined && { impure }),
    };
  });
}

/** Names limits by their values, so that systems with equal limits have a protocol in common. */
function limitsText({ limits: { core, ...others } = {} }: System): string {
  const all = Object.entries({ ...others, ...core }).flatMap(([name, value]) => (value === undefined ? [] : `${name} ${value}`));
  return all.length === 0 ? '' : ` (${all.toSorted().join(', ')})`;
}

function nameOr(part: unknown, otherwise: string): string {
  return typeof part === 'string' ? part : otherwise;
}

/**
 * Returns a function that gives different parts different names. A part of the user's is named after its function, or else after the
 * first system that has it.
 */
function partNamer(field: string, builtIn: readonly string[]): (part: unknown, system: string) => string {
  const names = new Map<unknown, string>(builtIn.map((name) => [name, name]));
  return (part, system) => {
    const known = names.get(part);
    if (known !== undefined) return known;
    // A function that is written in place takes the name of its field.
    const wanted = typeof part === 'function' && part.name !== '' && part.name !== field ? part.name : system;
    let name = wanted;
    for (let count = 1; [...names.values()].includes(name); count++) name = `${wanted} (own${count === 1 ? '' : ` ${count}`})`;
    names.set(part, name);
    return name;
  };
}

function impurityOf({ transport = 'tcp', storage, pure }: System, durable: boolean): string | undefined {
  if (transport === 'memory') return 'The simulator has its own network. Leave out the transport.';
  if (transport !== 'tcp') return 'Its transport uses real sockets, and the simulator has its own network.';
  if (!durable) return 'It is not durable, and the simulator checks that members keep their data.';
  if (typeof storage === 'function' && pure !== true)
    return 'Its storage may do real I/O. If it uses only the disk and host that it is given, set pure: true.';
  return undefined;
}

/** Describes the workloads of a config. A built-in workload keeps its own name, and counts once. */
export function describeWorkloads(workloads: Readonly<Record<string, Workload>>, config: string): readonly WorkloadDescription[] {
  return Object.entries(workloads).flatMap(([name, workload], position, all): WorkloadDescription[] => {
    if (typeof workload === 'string') return all.findIndex(([, one]) => one === workload) < position ? [] : [{ workload }];
    const readShare = readShareOf(workload);
    const commands = 'state' in workload ? `commands of the state ${workload.state.name}` : 'commands of a state machine';
    const text = readShare === 0 ? commands : `${commands}; ${Math.round(readShare * 100)} % linearizable reads`;
    return [{ workload: name, own: { config, text, readShare } }];
  });
}

/** Returns the share of a workload's operations that are reads. */
export function readShareOf(workload: GivenWorkload): number {
  return workload.readShare ?? (workload.read === undefined ? 0 : 0.5);
}
