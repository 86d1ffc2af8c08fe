import { describe, test } from 'vitest';
import { httpContender } from './http-contender.ts';
import { jarOf, java, memberCallbacks } from '../java-checks.ts';
import { useChecks } from '../named-checks.ts';
import { useLockMembers } from './lock-members.ts';
import { noteVersion, paths, protocols } from '../matrix.ts';

const checks = {
  memberList: 'understands the list of members, and keeps its connect string',
  mutex: 'loses no increment under a mutex',
  readWriteLock: 'admits readers together and a writer alone',
  nodeLocks: 'shares its locks with a session of the HTTP API, and has fencing tokens',
  semaphore: 'gives out two leases and no third',
  leaderLatch: 'passes a leader latch on',
  leaderSelector: 'selects each leader in turn',
  barriers: 'waits at a barrier, and enters and leaves a double barrier together',
  atomicLong: 'gives each increment of an atomic long its own number',
  cache: 'follows a tree with CuratorCache',
  groupMember: 'sees members of a group come and go',
  persistentNode: 'recreates a PersistentNode that was deleted',
  ttlNode: 'loses a znode when its TTL expires',
  containers: 'loses containers once they are empty',
  holdersOverKill: 'keeps a mutex, a latch and a cache when the leader that served them is killed',
  contentionOverKill: 'passes a contended mutex to one holder at a time while the leader is killed',
};

describe.each(protocols)('%s', { timeout: 120_000 }, (protocol) => {
  const members = useLockMembers(protocol, ['--container-check-interval=500']);
  const check = useChecks(() => java(paths.curatorChecks, ['CuratorChecks', members().connectString]));

  for (const [name, title] of Object.entries(checks))
    test(title, async ({ task }) => {
      noteVersion({ task }, jarOf(paths.curatorChecks, 'curator-recipes'));
      await check(name, { ...memberCallbacks(members()), http: httpContender(members) });
    });
});
