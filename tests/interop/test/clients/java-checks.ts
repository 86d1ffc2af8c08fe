import type { Callbacks } from './named-checks.ts';
import type { LockMembers } from './zookeeper/lock-members.ts';
import { type Running, start } from './running.ts';

/** The flags that make a short-lived JVM cheapest to run. */
export const javaFlags = ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-Xmx512m'];

export function java(classPath: string, args: readonly string[]): Running {
  return start('java', [...javaFlags, '-cp', classPath, ...args]);
}

/** Returns the name of a library's jar on a class path. The name contains the version. */
export function jarOf(classPath: string, library: string): string {
  return new RegExp(String.raw`\b${library}-[\d.]+jar`).exec(classPath)?.[0] ?? '';
}

/** Kills members. If a majority is left, waits until it has a leader. */
export async function killMembers(members: LockMembers, ...positions: number[]): Promise<void> {
  await Promise.all(positions.map((position) => members.kill(position)));
  if (positions.length === 1) await members.leaderPlace();
}

/** The callbacks that act on the members: "leader", "kill POSITION…" and "restart". */
export function memberCallbacks(members: LockMembers): Callbacks {
  return {
    leader: () => members.leaderPlace(),
    kill: (...positions) => killMembers(members, ...positions.map(Number)),
    restart: async () => {
      await Promise.all(
        members.cluster.processes.flatMap((member, position) => (member.hasEnded() ? [members.restart(position)] : [])),
      );
    },
  };
}
