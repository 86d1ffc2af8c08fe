import type { Host } from '@quorate/interface';
import { splitCode } from '@quorate/runtime/internal';
import type { ReplicaEvent } from '@quorate/replica';
import { emitWarning } from './emit-warning.ts';

/** A warning of the same kind is repeated after this time. */
const quietMs = 60_000;
const maxKinds = 1024;
/** These warnings are normal while members start and stop, so they are passed on only if they recur. So is a blocked event loop. */
const passing = new Set(['E_UNREACHABLE', 'E_LOOKUP_FAILED', 'E_LOOKUP_SLOW', 'E_CONNECTION', 'E_NOT_MEMBER']);
/** The links of a member that shuts down or was removed are refused. Its removal is reported as its failure. */
const harmless = new Set(['E_STOPPED', 'E_REMOVED']);
/** A timer that is less late is common on a busy machine, and causes no election at the default timeouts. */
const harmlessLateMs = 1000;

/** The hosts of members that a test cuts off, pauses and crashes on purpose. Their lost links cause no warnings. */
export const hostsWithFaults: WeakSet<object> = new WeakSet();

/** Returns the default `onEvent`, which turns the warnings and errors in the log into process warnings. */
export function processWarnings(
  host: Pick<Host, 'monotonicMs'>,
): (event: ReplicaEvent & { readonly group?: string | undefined }) => void {
  const kinds = new Map<string, { readonly peer: number | undefined; readonly untilMs: number; readonly isEmitted: boolean }>();
  return (event) => {
    if (event.type === 'link' && event.stage === 'up')
      for (const [kind, { peer }] of kinds) if (peer === event.peer) kinds.delete(kind);
    if (event.type !== 'log' || event.level === 'info') return;
    const { text, peer, group, lateMs } = event;
    if (event.level === 'warn') {
      const { code = '' } = splitCode(text);
      const isPassing = passing.has(code) || lateMs !== undefined;
      if (harmless.has(code) || (lateMs !== undefined && lateMs < harmlessLateMs)) return;
      if (hostsWithFaults.has(host) && (isPassing || code === 'E_IDLE')) return;
      // The group is no part of the kind, because the thousands of groups of a node tend to have the same problem.
      const kind = `${group === undefined ? peer : 'group'} ${code || text.replaceAll(/\d+/gu, '').slice(0, 40)}`;
      const now = host.monotonicMs();
      const known = kinds.get(kind);
      const isRecent = known !== undefined && now < known.untilMs;
      if (isRecent && known.isEmitted) return;
      if (kinds.size >= maxKinds) kinds.clear();
      const isEmitted = isRecent || !isPassing;
      kinds.set(kind, { peer, untilMs: now + quietMs, isEmitted });
      if (!isEmitted) return;
    }
    emitWarning(group === undefined ? text : `group ${group}: ${text}`);
  };
}
