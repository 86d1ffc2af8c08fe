import type { DurableState, Failure, ScrubStep } from '@quorate/interface';
import { MemberStop } from '../member-stop.ts';
import type { ReplicaContext } from '../replica-context.ts';
import { contained } from './contained.ts';
import { EngineScrub } from './engine-scrub.ts';

/** Returns the scrub of a member's engine, which has not begun, or undefined if there is none. */
export function scrubOf<M>(member: ReplicaContext<M>, durable: DurableState): EngineScrub | undefined {
  const { host, scrubIntervalMs: intervalMs, repairs } = member.options;
  if (durable.scrub === undefined || intervalMs === 0) return undefined;
  const rank = (): number => member.diskHealth.replaceRank();
  const stop = (damage: Failure): void =>
    member.post(() => {
      throw new MemberStop(damage);
    });
  return new EngineScrub({
    host,
    intervalMs,
    step: (done) => contained<ScrubStep | Failure, M>(member, 'scrub', (finish) => durable.scrub?.(finish), done),
    report: (event) => {
      if (event.type === 'passed') return void (member.counters.scrubBytes += event.bytes);
      if (event.type === 'found') member.counters.damageFound += 1;
      return member.log(event.type === 'found' ? 'error' : 'warn', event.text);
    },
    // A node replaces any replica that fails.
    replace: repairs !== undefined || member.share !== undefined ? stop : undefined,
    rank: () => (Number.isFinite(rank()) && repairs?.mayStop() !== false ? rank() : Number.POSITIVE_INFINITY),
  });
}
