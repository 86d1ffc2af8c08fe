import { isFailure, isOwnSnapshotId, lostData } from '@quorate/interface';
import type {
  ExpectedIdentity,
  Failure,
  Identity,
  IncarnationHistory,
  Recovered,
  SnapshotMeta,
  Storage,
} from '@quorate/interface';

interface Opened {
  readonly storage: Storage;
  readonly identity: Identity;
  readonly recovered: Recovered;
}

/** Returns the argument of `Storage.open` with which the storage changes nothing before `allowWrites`, if it can. */
export function readOnlyIdentity(storage: Storage, expected: ExpectedIdentity): ExpectedIdentity {
  return storage.allowWrites === undefined ? expected : { ...expected, isReadOnly: true };
}

/**
 * Compares the identity and the journal of any storage with its incarnations and snapshots, and changes nothing. Passes the finished
 * snapshots, or the reason to refuse the start. `post` runs each step.
 */
export function takeInventory(
  opened: Opened,
  post: (step: () => void) => void,
  done: (snapshots: readonly SnapshotMeta[] | Failure) => void,
): void {
  const { storage } = opened;
  const list = (lives?: readonly IncarnationHistory[] | Failure): void => {
    if (isFailure(lives)) return done(lives);
    storage.snapshots.list((snapshots) =>
      post(() => {
        const what = isFailure(snapshots) ? undefined : contradiction(opened, lives ?? [], snapshots);
        done(what === undefined ? snapshots : lostData('E_DATA_OLD', `${what}. Put the newest files back.`));
      }),
    );
  };
  if (storage.readLives === undefined) list();
  else storage.readLives((lives) => post(() => list(lives)));
}

function contradiction(
  { storage, identity, recovered }: Opened,
  lives: readonly IncarnationHistory[],
  snapshots: readonly SnapshotMeta[],
): string | undefined {
  const { member, incarnation } = identity;
  const { sequence = Number.POSITIVE_INFINITY } = storage.journal;
  const own = lives.find((history) => history.member === member)?.lives ?? [];
  if ((own.at(-1)?.incarnation ?? 0) >= incarnation) return 'the identity is older than the record of restarts';
  const held = own.findLast((life) => life.held > 0)?.held ?? 0;
  if (held > sequence) return `the journal ends at batch ${sequence}, but an earlier run has written batch ${held}`;
  // A member applies only entries that are durable in its own journal. A downloaded snapshot may be ahead of the journal.
  const last = Math.max(recovered.commit, recovered.snapshot?.index ?? 0, recovered.runs.at(-1)?.to ?? 0);
  const ahead = snapshots.find(({ id, index }) => index > last && isOwnSnapshotId(id, member));
  return ahead && `the journal ends at entry ${last}, but this member has taken snapshot ${ahead.id}`;
}
