import { at, failure, isCheckpointId, isFailure, lastOf } from '@quorate/interface';
import type {
  EntryBatch,
  ExpectedIdentity,
  Failure,
  Host,
  Journal,
  Recovered,
  SnapshotMeta,
  SnapshotStore,
  SnapshotWriter,
  Storage,
} from '@quorate/interface';
import { withOpenStorage } from '@quorate/member/internal';
import { memoryStorage } from '@quorate/storage-memory';
import { failureOf, must } from '../service/start-failures.ts';

const chunkBytes = 1024 * 1024;

/**
 * Copies the snapshot and the log of a stopped member into memory. Recovering a member appends to its log, which must not happen to the
 * original.
 */
export async function copyToMemory(source: Storage, expected: ExpectedIdentity, host: Host): Promise<Storage | Failure> {
  const copy = memoryStorage({ host });
  const result = await withOpenStorage(source, expected, async ({ diskId, incarnation, member }) => {
    const fill = (): Promise<Failure | undefined> => copyContent(source, copy, member, host).catch(failureOf);
    const filled = await withOpenStorage(copy, { ...expected, newDiskId: diskId }, fill);
    // A state machine's engine is refused if it is newer than its storage, so the copy must not count its starts and writes anew.
    const open = copy.open.bind(copy);
    copy.open = (wanted, done) =>
      open(wanted, (found) => {
        if (isFailure(found)) return done(found);
        Object.defineProperty(copy.journal, 'sequence', { value: undefined });
        return done({ ...found, incarnation });
      });
    return isFailure(filled) ? filled : undefined;
  });
  return isFailure(result) ? result : copy;
}

async function copyContent(source: Storage, copy: Storage, member: number, host: Host): Promise<Failure | undefined> {
  const { damaged, snapshot, hardState, commit, runs } = await openJournal(source.journal);
  if (damaged.length > 0)
    return failure('E_DATA_DAMAGED', 'the journal has corrupt entries. Use the data of another member.', 65);
  await openJournal(copy.journal);
  if (snapshot !== undefined && !isCheckpointId(snapshot.id, member))
    await copySnapshot(snapshot, source.snapshots, copy.snapshots, host);
  const entries: EntryBatch[] = [];
  for (const run of runs) {
    for (let { from } = run; from <= run.to; from = lastOf(at(entries, entries.length - 1)) + 1) {
      const range = { from, to: run.to };
      const read = await call<readonly EntryBatch[] | 'compacted'>((done) => source.journal.read(range, chunkBytes, done));
      if (read === 'compacted' || read.length === 0)
        return failure('E_DATA_DAMAGED', `the journal lacks entry ${from}. Use the data of another member.`, 65);
      for (const batch of read) entries.push(batch);
    }
  }
  // Closing the copy writes this batch.
  copy.journal.append({ entries, commit, ...(snapshot && { snapshotMark: snapshot }), ...(hardState && { hardState }) });
  return undefined;
}

function openJournal(journal: Journal): Promise<Recovered> {
  return call((done) => {
    journal.onDurable = () => undefined;
    journal.onFailure = done;
    journal.open(done);
  });
}

async function copySnapshot(meta: SnapshotMeta, source: SnapshotStore, copy: SnapshotStore, host: Host): Promise<void> {
  const writer = await call<SnapshotWriter>((done) => copy.writer(meta, false, done));
  const next = (): Promise<Uint8Array> => call((done) => source.read(meta.id, writer.offset, chunkBytes, done));
  let checksum = 0;
  for (let chunk = await next(); chunk.length > 0; chunk = await next()) {
    checksum = host.crc32(chunk, checksum);
    await call((done) => writer.write(chunk, done));
  }
  await call((done) => writer.finish(checksum, done));
}

async function call<T>(start: (done: (result: T | Failure) => void) => void): Promise<T> {
  return must(await new Promise<T | Failure>(start));
}
