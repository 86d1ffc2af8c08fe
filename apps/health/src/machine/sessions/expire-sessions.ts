import { ExpiryTracker } from '@quorate/failure-detector';
import type { Tenure } from '@quorate/interface';
import { maxPendingLeaderCommands } from '@quorate/replica/internal';
import type { Command } from '../commands.ts';
import type { HealthStateMachine } from '../health-state-machine.ts';
import { encodeJson } from '../json.ts';
import { lifetimeMs } from './sessions.ts';

/** The leader task that proposes the end of sessions that are not renewed in time. */
export function expireSessions(machine: HealthStateMachine, tenure: Tenure): () => void {
  const { table } = machine.state.sessions;
  const tracker = new ExpiryTracker<string>({
    clock: tenure,
    // Regular checks notice every stall, during which renewals may have waited unread.
    checkIntervalMs: 100,
    maxPendingExpiries: maxPendingLeaderCommands,
    onExpired: (id) =>
      tenure.propose(encodeJson({ op: 'expireSession', id, renewIndex: table.get(id)?.renewIndex ?? 0 } satisfies Command)),
  });
  const ageMs = (index: number): number | undefined => tenure.ageMs?.(machine.state.timeline.ordinalOf(index));
  tracker.adopt(table.values(), (session) =>
    session.ttlMs > 0 ? [session.id, lifetimeMs(session), ageMs(session.renewIndex)] : undefined,
  );
  const unsubscribe = machine.subscribe((events) => {
    for (const event of events) {
      if (event.kind !== 'session-changed' && event.kind !== 'session-renewed') continue;
      const session = table.get(event.id);
      if (session && session.ttlMs > 0) tracker.track(event.id, lifetimeMs(session));
      else tracker.forget(event.id);
    }
  });
  return () => {
    unsubscribe();
    tracker.stop();
  };
}
