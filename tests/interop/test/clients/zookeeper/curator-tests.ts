/**
 * The classes of curator-framework and curator-recipes 5.9.0 that are run, by their packages below `org.apache.curator`. The others start
 * a cluster or a changed server of ZooKeeper's own (Reconfiguration, ReadOnly, LeaderSelectorEdges, those with Cluster in their names),
 * test the client alone (retries, connection states, schemas, FrameworkEdges), have limits too short for us (TtlNodes, LeaderAcls), or are
 * simulations that take minutes (most queues, InterProcessSemaphore, the random trees and orders of events of the caches).
 */
const chosen = {
  'framework.imps': `Compression CompressionInTransactionNew CompressionInTransactionOld Create CreateReturningStat Delete EnsureContainers
    ExistsBuilder Framework FrameworkBackground MultiClient NamespaceFacade SetData TempFramework TransactionsNew TransactionsOld
    WatcherIdentity WatcherRemovalManager WatchesBuilder`,
  'framework.recipes.atomic': 'CachedAtomicCounter DistributedAtomicLong',
  'framework.recipes.barriers': 'DistributedBarrier DistributedDoubleBarrier',
  'framework.recipes.cache': 'CuratorCache CuratorCacheWrappers NodeCache PathChildrenCache TreeCache WrappedNodeCache',
  'framework.recipes.leader': 'LeaderLatch LeaderSelector LeaderSelectorParticipants LeaderSelectorWithExecutor',
  'framework.recipes.locks':
    'InterProcessMultiMutex InterProcessMutex InterProcessReadWriteLock InterProcessSemaphoreMutex LockACLs',
  'framework.recipes.nodes':
    'GroupMember PersistentEphemeralNode PersistentEphemeralNodeListener PersistentNode PersistentTtlNode',
  'framework.recipes.queue': 'SimpleDistributedQueue',
  'framework.recipes.shared': 'SharedCount',
  'framework.recipes.watch': 'PersistentWatcher',
};

/** Patterns for the tests of those classes that are skipped, keyed by the reason. */
const leftOut = {
  'start a second server on the port or the files of the first': `PathChildrenCache#testWithBadConnect LeaderLatch#testGetChildrenHitsNoNode
    LeaderLatch#testNoServerAtStart LeaderSelector#testKillServerThenCloseShouldElectNewLeader`,
  'cannot work below a chroot': `Framework#testBackgroundConfigPathWithNamespace TransactionsNew#testBackground TransactionsNew#testBasic
    TransactionsOld#testBasic WatcherRemovalManager#testEnsembleTracker`,
  'are disabled by Curator': `InterProcessSemaphoreMutex#testReentrant InterProcessSemaphoreMutex#testReentrantSingleLock
    InterProcessSemaphoreMutex#testReentrant2Threads`,
  'take long, or leave the others no processor': `CuratorCache#testGreaterThan64kZNodes DistributedAtomicLong#testSimulation
    LeaderLatch#testWaiting LeaderLatch#testErrorPolicies LeaderSelector#testErrorPolicies
    PersistentEphemeralNode#testRecreatesNodeWhenSessionReconnectsMultipleTimes InterProcessReadWriteLock#testBasic
    SimpleDistributedQueue#testRemove3 SimpleDistributedQueue#testElement3 SimpleDistributedQueue#testElement4
    LeaderLatch#testWithCircuitBreaker`,
  "may never end behind the relay, also with ZooKeeper's own server": 'Framework#testBackground.*WithConcurrentClose',
  'have short limits or one quick retry, which a busy machine misses': `Create#testCreateWithParents.*InBackground
    ExistsBuilder#testExistsWithParentsWithAclApplyToParentsInBackground InterProcessMutex#testPersistentLock
    PersistentTtlNode#testTouchNodeNotCreated PersistentEphemeralNode#testSetDataWhenDisconnected`,
  // In testReentrant2Threads, the holder and the waiter both wait 10 s. In testKilledSession, Curator closes the session at once if it
  // handles the injected expiry before ZooKeeper's client has marked itself as closed. In testMultiClients, a count that starts
  // before its client has connected reports the initial value as a change. testCallbackNotifyLeader counts callbacks while the
  // last one may still be queued. In testResettingOf…, a reset in the JVM's common pool must begin before the other latch's is answered.
  "depend on which of the client's threads runs first": `SharedCount#testDisconnectReconnectEventDoesNotFireValueWatcher
    InterProcess(?:Multi)?Mutex#testReentrant2Threads TreeCache#testKilledSession SharedCount#testMultiClients
    LeaderLatch#testCallbackNotifyLeader LeaderLatch#testResettingOfLeadershipAfterConcurrentLeadershipChange`,
};

/** Matches the tests that wait for empty containers or expired znodes to be removed. Other tests rely on such znodes staying. */
export const needsRemovals =
  /TestPersistentTtlNode#|#testCreateParentContainers|#testOverrideCreateParentContainers|#testContainerCleanup|#testHangFromContainerLoss/;

const wordsOf = (text: string): string[] => text.split(/\s+/);

export const curatorClasses = Object.entries(chosen).flatMap(([folder, names]) =>
  wordsOf(names).map((name) => `org.apache.curator.${folder}.Test${name}`),
);

/** Patterns for the skipped tests, which match what `shortName` returns. */
export const curatorTestsLeftOut = Object.values(leftOut)
  .flatMap(wordsOf)
  .map((pattern) => new RegExp(`^${pattern}$`));

/** A test's name without its package and the prefix of its class. */
export function shortName(test: string): string {
  return test.replace(/^[a-z.]+Test/, '');
}
