/** Every claim that a run checks, with its meaning. A failure prints both; `docs/invariants.md` has the same list. */
export const claims = {
  'same-commands': 'All members commit and apply the same command at the same index.',
  'one-history': 'Entries with the same index and epoch are the same on all members.',
  'one-leader': 'A term, ballot or epoch has at most one leader, and only in one life of that member.',
  'committed-kept': 'A new leader keeps every entry that was committed before it.',
  'committed-durably': 'What counts as committed, promised or acknowledged is on the disks that have to hold it.',
  'promises-kept': 'No member takes back a vote or a promise, not even after a restart.',
  'whole-recovery': 'After a crash the journal has everything that it had reported durable, and no half of a batch.',
  'no-way-back': 'Commit indexes and known progress never fall, and commands are applied once, in order.',
  'overlapping-majorities': 'One id names one configuration, and in Raft the majorities of two neighbouring ones share a member.',
  'true-changes':
    'A change of the members ends in what was asked for, a refused one has no effect, and only removed members stop.',
  'exactly-once': 'A command reaches the state machine once, however often its client sent it.',
  'equal-states': 'Members that applied the same entries have equal states, with or without snapshots between.',
  'true-reads': 'A journal returns the bytes that it was given, or an error.',
  'clean-end': 'A member fails only after a fault of its disk, names the fault, and writes nothing afterwards.',
  'bounded-queues': 'Every queue of a member stays within its limit.',
  overload: 'Load alone costs no leader its office, no refused request is applied, and all clients are served soon after.',
  'large-reads': 'A long answer shows one moment, and the number of long answers is bounded.',
  'older-copies': 'A member with an older copy of its disk is refused, and never overwrites what was decided.',
  progress: 'After the faults a healed majority serves clients and reaches equal states within a bound.',
  linearizable: 'One order of all operations explains every answer that clients got.',
  'session-order': 'No client is told an older revision than before.',
  'true-watches': 'A watch gets exactly the changes that it asked for, in order, or is told why it ends.',
  'lasting-leases': 'No lease expires before its time since the last acknowledged renewal was sent.',
  'exclusive-locks': 'Locks exclude each other where fencing tokens are compared, and clients are told what the log says.',
  'primary-order': 'ZAB commits transactions in the order in which each leader proposed them, without gaps.',
  'history-first': 'A ZAB leader proposes nothing before a quorum has taken over its history.',
  'legal-messages': 'No ZAB member gets a message that is malformed, or illegal in its phase.',
  'ordered-links': 'A link that promises order delivers every frame once, in order.',
  'errors-answered': 'Clients get errors as answers, and throw nothing.',
  determinism: 'Two runs of one seed are the same run, event by event.',
  process: 'Every run comes to an end, and throws nothing.',
} as const;

/** One of {@link claims}. */
export type Claim = keyof typeof claims;
