import { observeReplica } from '@quorate/member/internal';
import type { PaidEvent } from '../bank-machine.ts';
import type { BankProcess } from './bank-process.ts';

const checkEveryMs = 50;

/**
 * Checks the source from which a member serves `watch`, `events` and `subscribe`. Every change of the state must wake the watchers, and
 * every payment must be announced once and in order, unless a gap is reported. A run is synchronous, so no iterator takes part.
 */
export function watchBank({ scene, record, host, replica, machine, count }: BankProcess): void {
  const { changes } = observeReplica(replica, machine, host);
  const violate = (text: string): void => scene.world.ledger.violate('true-watches', `member ${record.id} ${text}`);
  let heard: number | undefined;
  let isAfterGap = false;
  const onGap = (): void => void (isAfterGap = true);
  changes.subscribe((events) => {
    for (const { revision } of events as readonly Partial<PaidEvent>[]) {
      if (revision === undefined) continue;
      const previous = revision - (machine.state().upgradedAt === revision - 1 ? 2 : 1);
      if (heard !== undefined && heard !== previous) {
        if (heard < previous && isAfterGap) count('watcher told of a gap');
        else violate(`announced revision ${revision} after ${heard}`);
      }
      [heard, isAfterGap] = [revision, false];
    }
  }, onGap);
  let seen = { wakes: changes.revision, revision: machine.state().revision };
  const check = (): void => {
    const now = { wakes: changes.revision, revision: machine.state().revision };
    if (now.revision !== seen.revision) {
      if (now.wakes === seen.wakes) violate(`went from revision ${seen.revision} to ${now.revision} without waking its watchers`);
      else count('watcher woken');
    }
    seen = now;
    host.at(host.monotonicMs() + checkEveryMs, check);
  };
  check();
}
