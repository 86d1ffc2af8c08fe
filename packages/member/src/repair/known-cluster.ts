import { failure, isFailure } from '@quorate/interface';
import type { Failure, Identity, IncarnationHistory, RepairRecord, Storage } from '@quorate/interface';
import { readStored } from '../bootstrap/stored-member.ts';

/** What damaged data still records of its cluster. A member that contradicts any of it may lack entries that only this data has. */
export interface KnownCluster {
  readonly history: string | undefined;
  readonly peerDisks: Identity['peerDisks'] | undefined;
  /** The latest incarnation of each other member. */
  readonly lives: readonly IncarnationHistory[] | undefined;
}

/** Reads the parts of a closed storage that are intact. */
export async function readKnownCluster(storage: Storage, record: RepairRecord): Promise<KnownCluster | Failure> {
  const stored = await readStored(storage);
  const owner = isFailure(stored) ? undefined : stored.owner;
  let all: readonly IncarnationHistory[] | Failure | undefined;
  try {
    all = await new Promise((resolve) => (storage.readLives ? storage.readLives(resolve) : resolve(undefined)));
  } catch (error) {
    const text = `self-repair cannot check the other members for stale data, because readLives threw ${String(error)}. Make it work on a closed storage, or replace the member by hand.`;
    return failure('E_USAGE', text, 64);
  }
  const others = isFailure(all) ? undefined : all?.filter(({ member }) => member !== owner?.member);
  const lives = others?.map((history) => ({ ...history, lives: history.lives.slice(-1) }));
  return { history: owner?.history ?? record.history, peerDisks: owner?.peerDisks, lives };
}
