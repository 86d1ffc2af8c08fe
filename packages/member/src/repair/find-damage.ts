import { isCheckpointId, isFailure, lostData } from '@quorate/interface';
import type { ExpectedIdentity, Failure, Identity, Recovered, SnapshotMeta, StateMachine, Storage } from '@quorate/interface';
import type { Audience } from '@quorate/runtime/internal';
import { engineKey, engineStart, readOnlyIdentity, takeInventory } from '@quorate/replica/internal';
import { withOpenStorage } from '../bootstrap/stored-member.ts';
import { engineResult } from '../engine/engine-result.ts';
import { readingContext } from '../engine/reading-context.ts';
import type { OpenedEngine } from '../engine/reading-context.ts';
import { warnOfHang } from '../engine/warn-of-hang.ts';
import type { HangWarning } from '../engine/warn-of-hang.ts';

type Machine = Pick<StateMachine, 'name' | 'version' | 'durable'>;

/** Who is told of a hang, and in whose terms. */
type Reader = HangWarning & { readonly audience?: Audience | undefined };

const chunkBytes = 1_048_576;

/**
 * Reads what a start would read, and returns the first failure. A start that fails has used up the program's transport and state machine, so
 * an embedded member must find damage before it.
 */
export async function findDamage(
  storage: Storage,
  expected: ExpectedIdentity,
  machine: Machine,
  warning?: Reader,
): Promise<Failure | undefined> {
  const result = await withOpenStorage(storage, readOnlyIdentity(storage, expected), async (identity) => {
    const recovered = await new Promise<Recovered | Failure>((resolve) => storage.journal.open(resolve));
    if (isFailure(recovered)) return recovered;
    if (recovered.damaged.length > 0) return lostData('E_DATA_DAMAGED', 'the journal has corrupt entries.');
    return stateDamage(storage, identity, recovered, { machine, warning });
  });
  return isFailure(result) ? result : undefined;
}

async function stateDamage(
  storage: Storage,
  identity: Identity,
  recovered: Recovered,
  { machine: stateMachine, warning }: { readonly machine: Machine; readonly warning: Reader | undefined },
): Promise<Failure | undefined> {
  const { durable } = stateMachine;
  const marked = recovered.snapshot;
  const listed = await new Promise<readonly SnapshotMeta[] | Failure>((resolve) =>
    takeInventory({ storage, identity, recovered }, (step) => step(), resolve),
  );
  if (isFailure(listed)) return listed;
  const hasFile = listed.some(({ id }) => id === marked?.id);
  if (durable !== undefined) {
    const timer = warning && warnOfHang('open', warning);
    const found = await engineResult<OpenedEngine>((done) =>
      durable.open(readingContext(engineKey(identity.member, false)), done),
    );
    const unclosed = isFailure(found) ? undefined : await engineResult((done) => durable.close(done));
    timer?.cancel();
    const head = engineStart(found, {
      identity,
      isOnNode: false,
      stateMachine,
      recovered,
      sequence: storage.journal.sequence,
      hasFile,
      audience: warning?.audience,
    });
    if (head !== undefined || unclosed !== undefined) return isFailure(head) ? head : unclosed;
  }
  // A program that has lost its engine is no damage. The start says what is wrong.
  if (marked === undefined || (!hasFile && isCheckpointId(marked.id, identity.member))) return undefined;
  return snapshotDamage(storage, marked, hasFile);
}

/** The store verifies what it reads. */
async function snapshotDamage(
  { snapshots }: Storage,
  { id, bytes }: SnapshotMeta,
  isListed: boolean,
): Promise<Failure | undefined> {
  const missing = lostData('E_SNAP_MISSING', `snapshot ${id}, which the journal continues from, is missing.`);
  for (let offset = 0; offset < bytes; offset += chunkBytes) {
    const chunk = await new Promise<Uint8Array | Failure>((resolve) => snapshots.read(id, offset, chunkBytes, resolve));
    if (isFailure(chunk)) return isListed || chunk.code === 'E_SNAP_DAMAGED' || chunk.code === 'E_VERSION' ? chunk : missing;
  }
  return undefined;
}
