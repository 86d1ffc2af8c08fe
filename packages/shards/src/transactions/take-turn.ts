import type { GroupId, Until } from '@quorate/groups/assembly';
import type { TransactionId } from '../format/fields.ts';
import type { Answer } from '../routing/partition-client.ts';
import type { RoutingContext } from '../routing/routing-context.ts';
import { finishDeadline } from './commit-everywhere.ts';

/** A command that reserves its keys if it is blocked. */
export interface Turn {
  readonly group: GroupId;
  readonly claim: TransactionId;
  /** `watchPause` reports a pause for a snapshot, which ends the wait. It returns a function that ends the watch. */
  readonly waitUntil: Until & { readonly watchPause?: (onPause: () => void) => (() => void) | undefined };
  /** Sends the command. That may be repeated after `blocked`, which has certainly left nothing but the reservation. */
  readonly send: (done: (answer: Answer) => void) => void;
}

/**
 * Sends a command, and again whenever its turn has come. It passes on `blocked` only if the queue has stopped moving, or writes are paused. The caller must then
 * release its locks, or one key that stays locked would block ever more.
 */
export function takeTurn(context: RoutingContext, { group, claim, waitUntil, send }: Turn, done: (answer: Answer) => void): void {
  const { client } = context;
  const leave = (answer: Answer): void => {
    // If this is lost, the partition's leader withdraws the reservation.
    client.submit(group, { do: 'withdraw', id: claim }, finishDeadline(context), () => {});
    done(answer);
  };
  const attempt = (isQueued: boolean): void =>
    send((answer) => {
      if (answer.is !== 'blocked') return isQueued && answer.is === 'error' ? leave(answer) : done(answer);
      let hasLeft = false;
      const unwatch = waitUntil.watchPause?.(() => {
        hasLeft = true;
        leave(answer);
      });
      return client.wait(group, answer, { ask: 'probe', key: answer.key, claim }, waitUntil, (later, isStalled) => {
        unwatch?.();
        if (hasLeft) return;
        if (later.is === 'ok' || (later.is === 'blocked' && !isStalled)) attempt(true);
        else leave(later);
      });
    });
  attempt(false);
}
