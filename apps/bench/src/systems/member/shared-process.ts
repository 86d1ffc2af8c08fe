import { RequestChild } from '../../measure/child/request-child.ts';
import type { ChildOptions } from '../../measure/child/request-child.ts';
import type { Member, ProcessRequests } from './member-requests.ts';

/** Starts one process for all members of a cluster, and returns a function that addresses one. Whatever ends one member ends all. */
export function sharedProcess(options: ChildOptions): (name: string) => Member {
  const child = new RequestChild<ProcessRequests>({ ...options, name: 'the process of the members' });
  let crashed: Promise<unknown> | undefined;
  return (name) => ({
    pid: child.pid,
    ended: child.ended,
    ask: (what, plan) =>
      (what === 'crash'
        ? (crashed ??= child.ask('crash', undefined))
        : child.ask('forMember', { name, what, plan })) as Promise<never>,
    signal: (signal) => child.signal(signal),
    logSuffix: () => child.logSuffix(),
    close: () => child.close(),
  });
}
