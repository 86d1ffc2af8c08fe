import type { Apply } from '../apply/apply.ts';
import type { Uses } from '../components.ts';
import type { ReplicaContext } from '../replica-context.ts';
import type { Snapshots } from './snapshots.ts';

/** The components of the member that {@link replaceDeletedSnapshot} uses. */
export interface StoppingParts<M> {
  readonly member: ReplicaContext<M>;
  readonly apply: Uses<Apply<M>, 'applied' | 'hold'>;
  readonly snapshots: Uses<Snapshots<M>, 'current' | 'calls' | 'forgetDeleted'>;
}

/**
 * Takes a last snapshot if the marked one was deleted too recently for the storage to have had it replaced. `done` may be called at once.
 * It gets no error, because the storage fails its `close` if the file is still missing.
 */
export function replaceDeletedSnapshot<M>({ member, apply, snapshots }: StoppingParts<M>, done: () => void): void {
  const { storage, stateMachine } = member.options;
  const canTake = stateMachine.durable === undefined && member.wrongState === undefined && member.diskHealth.canTakeSnapshot;
  if (!canTake || snapshots.current === undefined || storage.snapshots.checkDeleted === undefined) return done();
  const take = (): void => {
    // The deadline may have closed the member meanwhile.
    if (member.state !== 'stopping') return;
    apply.hold(true);
    snapshots.forgetDeleted();
    snapshots.calls.add(apply.applied, Number.POSITIVE_INFINITY, done);
  };
  return storage.snapshots.checkDeleted(snapshots.current.id, (isDeleted) => (isDeleted ? member.post(take) : done()));
}
