import type { CheckpointExport, DurableState, Failure, SnapshotReader } from '@quorate/interface';
import { engineResult } from '@quorate/member/internal';
import { orThrow } from './command-error.ts';

/** Calls `use` with a reader of an open engine's last checkpoint. */
export async function withExport<T>(durable: DurableState, use: (reader: SnapshotReader) => Promise<T>): Promise<T> {
  const exported = orThrow<CheckpointExport>(await engineResult<CheckpointExport | Failure>((done) => durable.export(done)));
  let reader;
  try {
    return await use((reader = exported.snapshot()));
  } finally {
    reader?.close();
    exported.close();
  }
}
