import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type HealthCluster, type HealthClusterOptions, type HealthMember, startHealthCluster } from '@quorate/processes';
import { afterAll, afterEach, beforeAll, expect } from 'vitest';

/**
 * Starts three members of the health-check service for the tests of the current suite. Members that a test kills are restarted before
 * the next test.
 */
export function useHealthMembers(protocol: string, options: () => HealthClusterOptions = () => ({})): () => HealthCluster {
  let cluster: HealthCluster;
  beforeAll(async () => {
    cluster = await startHealthCluster({ protocol, ...options() });
    return () => cluster.close();
  });
  afterEach(async () => {
    for (const member of cluster.members) {
      if (!member.process.hasEnded()) continue;
      expect(await member.process.ended, member.process.lastWords()).toBe('SIGKILL');
      await member.restart();
    }
  });
  return () => cluster;
}

/** The member at a position, which wraps around. */
export function memberAt({ members }: HealthCluster, position: number): HealthMember {
  return members[position % members.length] ?? expect.unreachable(`there is no member at position ${position}`);
}

export async function leaderPosition(cluster: HealthCluster): Promise<number> {
  return cluster.members.indexOf(await cluster.leader());
}

/** Kills a member, and waits until the others have a leader: a write that went to a dead leader may fail, also at Consul. */
export async function killMember(cluster: HealthCluster, position: number): Promise<void> {
  await memberAt(cluster, position).end('SIGKILL');
  await cluster.leader();
}

/** A temporary folder for the tests of the current suite. */
export function useFolder(): () => string {
  let folder: string;
  beforeAll(() => void (folder = mkdtempSync(join(tmpdir(), 'quorate-interop-'))));
  afterAll(() => rmSync(folder, { recursive: true, force: true }));
  return () => folder;
}
