/** The name and description of every invariant that a run checks. A failure report prints both. */
export const invariantDescriptions = {
  'same-commands': 'All members commit and apply the same command at the same index.',
  'one-history': 'Entries with the same index and epoch are identical on all members.',
  'one-leader': 'A term, ballot or epoch is led by at most one incarnation of one member.',
  'committed-kept': 'A new leader has every entry that was committed before its election.',
  'committed-durably': 'Anything that counts as committed, promised or acknowledged is durable on the required disks.',
  'promises-kept': 'No member retracts a vote or a promise, even after a restart.',
  'whole-recovery': 'After a crash the journal recovers every batch that it reported as durable, and no partial batch.',
  'no-way-back': 'Commit and match indexes never decrease, and commands are applied once, in order.',
  'overlapping-majorities':
    'Each configuration id has one meaning, and in Raft the majorities of consecutive configurations overlap.',
  'true-changes':
    'A successful membership change does what was requested, a rejected one has no effect, and only removed members stop.',
  'exactly-once': 'A command is applied at most once, however often its client retries it.',
  'equal-states': 'Members that applied the same entries have the same state, whether or not they restored a snapshot.',
  'true-reads': 'A journal read returns the bytes that were written, or an error.',
  'clean-end': 'A member fails only after a disk fault, reports a matching error code, and writes nothing afterwards.',
  'bounded-queues': 'Every queue of a member stays within its limit.',
  overload: 'Overload alone deposes no leader, no rejected request is applied, and all clients are served soon afterwards.',
  'large-reads': 'A streamed response reflects a single point in time, and the number of open ones is bounded.',
  'older-copies': 'A member with a stale data directory is rejected, and never causes committed entries to be overwritten.',
  'true-engines':
    'A replica keeps the rules of `DurableState`, and restores or refuses an engine that does not continue its journal.',
  'founding-version':
    'A new cluster runs every command in the version that its members have installed, even while one is absent.',
  'leader-told': 'A leader that is cut off notices within two election timeouts, and stops its leader tasks.',
  'true-healing': 'Self-healing keeps the number of voters, and replaces only a dead voter, neither too early nor too late.',
  progress: 'After the faults end, a healthy majority serves clients and converges to the same state within a time limit.',
  linearizable: 'A single order of all operations, consistent with real time, explains every response that clients received.',
  'session-order': 'The revisions that one client sees never decrease.',
  'fenced-tasks': 'A command of a leader task never takes effect in a later tenure.',
  'memory-limit': 'A full state stops growing, and still takes the commands that free memory.',
  'true-watches': 'A watch receives exactly the changes that it asked for, in order, or is cancelled with a reason.',
  'lasting-leases': 'No lease expires before its TTL has passed since the last acknowledged renewal was sent.',
  'exclusive-locks':
    'Locks are mutually exclusive at a resource that checks fencing tokens, and every response agrees with the log.',
  'safe-recovery':
    'After a restore or a forced new cluster, no fencing token, zxid or session id is reused, and no session is hijacked.',
  'ordered-writes':
    'The writes of a ZooKeeper connection take effect at most once, in the order in which they were sent, without gaps.',
  'sequential-reads':
    'A ZooKeeper read reflects one point in time, no older than earlier replies to its client and before later writes by that client.',
  'synced-reads': 'After a ZooKeeper sync, a client sees everything that any client had seen before the sync began.',
  'ordered-events': 'A znode watch reports each change once, in order, and before any reply that reflects the change.',
  'true-ephemerals': 'An ephemeral znode that nobody deletes disappears exactly when its session ends.',
  'lasting-sessions': 'No ZooKeeper session expires before its timeout has passed since the last request or ping of its client.',
  'one-holder': 'A key of the health service is held by at most one session, and by none during its lock delay.',
  'no-early-end':
    'A session of the health service lasts twice its TTL after the last acknowledged renewal, unless it is destroyed or a check fails.',
  'one-primary': 'All members name the same Redis primary for an epoch.',
  'decided-roles': 'No Redis server is promoted without a committed decision, and no late order demotes the named primary.',
  'plans-end': 'After the faults end, every failover plan ends, even if its candidate stays dead.',
  'true-status':
    'Sessions end with their checks. After the faults end, checks show the truth, and each Redis primary has all its known replicas.',
  'created-once': 'A replica is created once, on one node, and a voter is deleted only after it has left its group.',
  'writes-kept':
    'A group keeps every acknowledged write until it is dropped, and a restored or revived one starts with its source.',
  'true-outcomes': 'A call to a group that failed as not applied never is applied, and only expected errors occur.',
  'common-version': 'A group runs a version of its state machine only after the nodes of all its replicas have had it.',
  'quiet-groups': 'An idle group quiesces, and then sends no frame and writes nothing.',
  'placements-met':
    'After the faults end, no move is left, every feasible placement is met, and nodes store only their own replicas.',
  serializable: 'A single order of all transactions and reads of records, consistent with real time, explains every response.',
  'one-owner': 'No two partitions serve the same key.',
  'rising-versions': 'The versions of a key only rise, also across deletions and splits, and each names one value.',
  'true-salvage':
    'If the survivors hold every committed entry, a salvage loses and tears nothing. Otherwise it reports each tear that their logs show.',
  'spaces-settle':
    'After the faults end, no lock, remembered transaction or split is left, and the ranges tile each space as the directory says.',
  'copies-kept':
    'No acknowledged write is lost, and data is set aside only if it is damaged or the operator allows it, and its own cluster agrees.',
  'redundancy-returns':
    'While a quorum is healthy, repairs, joins and standbys restore redundancy within 120 election timeouts, and a backup succeeds.',
  'waits-explained': 'A member that does not serve says why, and following its advice restores full redundancy.',
  'primary-order': 'ZAB commits transactions in the order in which each leader proposed them, without gaps.',
  'history-first': 'A ZAB leader proposes nothing until a quorum has synchronised with its history.',
  'legal-messages': 'No ZAB member receives a message that is malformed or not allowed in its current phase.',
  'ordered-links': 'A FIFO link delivers every frame once, in order.',
  'errors-answered': 'The client library reports errors through its callbacks and never throws.',
  'state-invariant': 'The `invariant` given to `fuzz` holds after every command.',
  'client-history': 'The `history` check given to `fuzz` accepts the calls of all clients.',
  'deterministic-apply': 'The same commands give the same state, replies and events, whenever they are applied.',
  'apply-returns': '`apply` returns a valid reply synchronously, and never throws.',
  'mutation-returns': 'A mutation stores and returns only JSON values, or refuses on purpose.',
  'query-returns': 'Each query from the `read` given to `fuzz` returns a valid result, or refuses on purpose.',
  'whole-snapshots': 'A state that is restored from a snapshot equals the original, and behaves like it.',
  'true-replies': 'An acknowledged command was applied and gave that reply; one that failed as not applied never is.',
  determinism: 'Two runs of the same seed are identical, event by event.',
  process: 'Every simulation run terminates without throwing an exception.',
} as const;

/** The name of an invariant: a key of {@link invariantDescriptions}. */
export type InvariantName = keyof typeof invariantDescriptions;
