import { runtimeCodec } from '@quorate/codec-protobuf';
import { at, failure, isFailure } from '@quorate/interface';
import type { Failure, Identity, StateMachine, Transport } from '@quorate/interface';
import { createReplica, forceStorage } from '@quorate/replica';
import type { ReplicaStatus } from '@quorate/replica';
import { nodeChecks } from '../bootstrap/node-checks.ts';
import { loadProtocol } from '../bootstrap/load-parts.ts';
import { newDiskId, newIncarnationId, readStored, withOpenStorage } from '@quorate/member/assembly';
import { nodeHost } from '@quorate/host/node';

/** What a member would find if it started from a data directory. */
export interface ExaminedDirectory extends Pick<Identity, 'clusterId' | 'member' | 'name' | 'protocol'> {
  readonly status: ReplicaStatus;
  /** The repairs that the start would make, as the lines that it would log. */
  readonly repairs: readonly string[];
}

/**
 * Recovers a data directory as a start does, but without a network and without changing any file. `look` is called once the state
 * machine has applied the entries that the directory records as committed. With `wholeLog` it has applied all entries, as after
 * `--force-new-cluster`.
 */
export async function examineDirectory<T>(
  directory: string,
  program: { readonly service: string; readonly stateMachine: StateMachine; readonly wholeLog?: boolean },
  look: (found: ExaminedDirectory) => T,
): Promise<T | Failure> {
  const { fileStorage, overlayDisk } = await import('@quorate/storage-file');
  const host = nodeHost();
  const repairs: string[] = [];
  const storage = fileStorage({ directory, disk: overlayDisk(), host, report: (text) => repairs.push(text) });
  const stored = await readStored(storage, nodeChecks);
  if (isFailure(stored)) return stored;
  if (stored.owner === undefined)
    return failure('E_IDENTITY_MISSING', `${directory} has no readable identity file. Pass the data directory of a member.`, 65);
  const { clusterId, member: self, name, protocol } = stored.owner;
  const parts = await loadProtocol(protocol, { heartbeatMs: 100, electionTimeoutMs: 1000 });
  if (isFailure(parts)) return parts;
  const unknown = { id: 0, voters: [], learners: [self], members: [{ id: self, name, peerUrls: [], diskId: '' }] };
  const { service, stateMachine, wholeLog = false } = program;
  const identity = { self, name, clusterId, genesis: stored.genesis ?? unknown };
  if (wholeLog) {
    const expected = {
      ...stored.owner,
      formatVersion: parts.core.formatVersion,
      newDiskId: '',
      machine: { service, name: stateMachine.name },
    };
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
    results.push(look({ clusterId, member: self, name, protocol, status: replica.status(), repairs }));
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
  if (failed !== undefined) return failed;
  await new Promise((resolve) => replica.stop({ handOver: false, deadlineMs: host.monotonicMs() }, resolve));
  return fatal ?? at(results, 0);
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
