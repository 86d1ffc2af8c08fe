import { runtimeCodec } from '@quorate/codec-protobuf';
import { at, failure, isFailure } from '@quorate/interface';
import type { Config, ExpectedIdentity, Failure, Host, Identity, StateMachine, Storage, Transport } from '@quorate/interface';
import { createReplica, forceStorage } from '@quorate/replica';
import type { ReplicaOptions, ReplicaStatus } from '@quorate/replica';
import { singleVoterKind } from '@quorate/replica/internal';
import { forgottenParts } from '../parts/own-parts.ts';
import type { OwnParts } from '../parts/own-parts.ts';
import { nodeChecks } from '../bootstrap/node-checks.ts';
import { builtInTargets } from '../bootstrap/load-parts.ts';
import type { ProtocolParts } from '../bootstrap/load-parts.ts';
import type { ServiceParts } from '../service/service-definition.ts';
import {
  findDamage,
  newDiskId,
  newIncarnationId,
  protocolsOf,
  readStored,
  unsupported,
  withOpenStorage,
} from '@quorate/member/internal';
import { nodeHost } from '@quorate/host/node';
import { defaultTimers } from '@quorate/runtime/internal';
import { examinedMachine } from './examined-machine.ts';

/** What a member would find if it started from a data directory. */
export interface ExaminedDirectory extends Pick<Identity, 'clusterId' | 'member' | 'name' | 'protocol'> {
  readonly status: ReplicaStatus;
  /** The ids of the applied commands, for a backup. */
  readonly commandIds: readonly Uint8Array[] | undefined;
  /** The repairs that the start would make, as the lines that it would log. */
  readonly repairs: readonly string[];
}

interface Program {
  readonly service: string;
  readonly stateMachine: StateMachine;
  readonly wholeLog?: boolean;
  /** The member's own parts. An own storage is opened as at a start, but nothing is added to its log. Default: none. */
  readonly parts?: ServiceParts;
}

/**
 * Recovers a data directory as a start does, but without a network and without changing any file. `look` is called once the state
 * machine has applied the entries that the directory records as committed. With `wholeLog` it has applied all entries, as after
 * `--force-new-cluster`. A state machine's engine is open during `look`, and gets no checkpoint.
 */
export function examineDirectory<T>(
  directory: string,
  program: Program,
  look: (found: ExaminedDirectory) => T,
): Promise<T | Failure> {
  return recoverDirectory(directory, { ...program, stateMachine: examinedMachine(program.stateMachine) }, look);
}

/** Implements {@link examineDirectory} for a result of `examinedMachine`. */
export async function recoverDirectory<T>(
  directory: string,
  program: Program,
  look: (found: ExaminedDirectory) => T,
): Promise<T | Failure> {
  const host = nodeHost();
  const repairs: string[] = [];
  const copy = await workingCopy(directory, program, host, (text) => repairs.push(text));
  if (isFailure(copy)) return copy;
  const { storage, parts, expected } = copy;
  const { clusterId, member: self, name, protocol } = expected;
  const unknown = { id: 0, voters: [], learners: [self], members: [{ id: self, name, peerUrls: [], diskId: '' }] };
  const { service, stateMachine, wholeLog = false } = program;
  const identity = { self, name, clusterId, genesis: copy.genesis ?? unknown };
  if (wholeLog) {
    // The commit lengthens the journal, which could hide that the journal is too short. The start below checks the engine.
    const damage = await findDamage(storage, expected, { name: stateMachine.name, version: stateMachine.version });
    if (damage !== undefined) return damage;
    const commit = (): Promise<Failure | undefined> =>
      new Promise((resolve) => forceStorage(storage, { ...identity, peerUrls: [] }, resolve));
    const committed = await withOpenStorage(storage, expected, commit);
    if (isFailure(committed)) return committed;
  }
  let fatal: Failure | undefined;
  const results: T[] = [];
  // The replica starts its transport when recovery is complete, and before a single voter elects itself and appends entries. That
  // is the moment to inspect the state.
  const start: Transport['start'] = (_handlers, done) => {
    const status = replica.status();
    const commandIds = replica.hooks.commandIds();
    results.push(look({ clusterId, member: self, name, protocol: status.protocol ?? protocol, status, commandIds, repairs }));
    done();
  };
  const replica = createReplica({
    host,
    ...parts,
    service,
    stateMachine,
    runtimeCodec,
    transport: { ...noNetwork, start },
    storage,
    ...identity,
    newDiskId: newDiskId(host),
    newLifeId: newIncarnationId(host),
    snapshotCount: 1_000_000_000,
    onEvent: (event) => {
      if (event.type === 'fatal') fatal ??= event.failure;
    },
  });
  const failed = await new Promise<Failure | undefined>((resolve) => replica.start(resolve));
  await new Promise((resolve) => replica.stop({ handOver: false, deadlineMs: host.monotonicMs() }, resolve));
  return failed ?? fatal ?? at(results, 0);
}

interface WorkingCopy {
  readonly storage: Storage;
  readonly parts: ProtocolParts & Pick<ReplicaOptions<never>, 'protocols'>;
  readonly expected: ExpectedIdentity;
  readonly genesis: Config | undefined;
}

/** Returns a storage with the member's data, whose changes stay in memory. */
async function workingCopy(
  directory: string,
  { service, stateMachine, parts: own = {} }: Program,
  host: Host,
  report: (text: string) => void,
): Promise<WorkingCopy | Failure> {
  const { fileStorage, overlayDisk } = await import('@quorate/storage-file');
  const forgotten = own.storage === undefined ? forgottenParts(directory) : undefined;
  if (forgotten !== undefined) return forgotten;
  const source = (await own.storage?.(directory, host)) ?? fileStorage({ directory, disk: overlayDisk(), host, report });
  const stored = unsupported('reading a stopped member', source) ?? (await readStored(source, nodeChecks));
  if (isFailure(stored)) return stored;
  const { owner, genesis } = stored;
  if (owner === undefined) {
    const missing = own.storage === undefined ? 'readable identity file' : "member in this program's own storage";
    return failure('E_IDENTITY_MISSING', `${directory} has no ${missing}. Pass the data directory of a member.`, 65);
  }
  const members = genesis?.members.map(({ name }) => name) ?? [owner.name];
  const given = (await (own as OwnParts).protocol?.({ ...owner, members })) as ProtocolParts | undefined;
  const timing = defaultTimers();
  const others = protocolsOf(given && [given], protocolsOf((own as OwnParts).protocols, builtInTargets(timing)));
  const protocols: typeof others = {
    names: others.names,
    load: (name, done) => others.load(name, (found) => done(isFailure(found) ? found : runningAlone(found))),
  };
  const load = (name: string): Promise<ProtocolParts | Failure> => new Promise((resolve) => protocols.load(name, resolve));
  const first = await load(owner.protocol);
  // The cluster may have left a first protocol that this program lacks. Only then does the storage open with another.
  const parts = isFailure(first) ? await load(at(protocols.names, 0)) : first;
  if (isFailure(parts)) return parts;
  const { protocol, formatVersion } = parts.core;
  const expected = { ...owner, protocol, formatVersion, newDiskId: '', machine: { service, name: stateMachine.name } };
  if (isFailure(first) && isFailure(await withOpenStorage(source, expected, () => Promise.resolve(undefined)))) return first;
  const storage =
    own.storage === undefined ? source : await (await import('./copy-to-memory.ts')).copyToMemory(source, expected, host);
  return isFailure(storage) ? storage : { storage, parts: { ...parts, protocols }, expected, genesis };
}

/** The copy meets no peer and commits nothing, so its quorum sizes need not be those of the member. */
function runningAlone({ core, codec }: ProtocolParts): ProtocolParts {
  const alone = singleVoterKind(core);
  return {
    core: alone.quorumSizes === undefined ? alone : (Object.create(alone, { quorumSizes: { value: undefined } }) as typeof alone),
    codec,
  };
}

const noNetwork: Omit<Transport, 'start'> = {
  delivery: 'fifo',
  setPeers: () => undefined,
  send: () => false,
  flush: () => undefined,
  queuedBytes: () => 0,
  closeLink: () => undefined,
  close: (done) => done(),
};
