import { defaultScenario } from '../scenario/scenario.ts';
import type { Fault, FaultName, Scenario } from '../scenario/scenario.ts';

/** A prepared run with its explanation. test/lessons.test.ts checks every sentence against the run. */
export interface Lesson {
  /** The name in links and on the command line. */
  readonly name: string;
  readonly title: string;
  readonly scenario: Scenario;
  /** Each step applies from its time until the next one. The lesson starts at the first. */
  readonly steps: readonly { readonly atMs: number; readonly text: string }[];
}

function fault(atMs: number, name: FaultName, ...targets: string[]): Fault {
  return { atMs, name, targets };
}

const heartbeats: Lesson = {
  name: 'heartbeats',
  title: 'Heartbeats',
  scenario: {
    ...defaultScenario,
    seed: 2,
    heartbeat: 50,
    requests: 0,
    seconds: 4,
    faults: [fault(1500, 'freeze', 'leader'), fault(1800, 'heal'), fault(2300, 'freeze', 'leader'), fault(3400, 'heal')],
  },
  steps: [
    { atMs: 1200, text: 'Each leader sends a heartbeat every 50 ms, and each follower answers it.' },
    {
      atMs: 1500,
      text: 'The leader freezes for 300 ms. That is less than the election timeout of 400 ms, so it stays the leader.',
    },
    { atMs: 2300, text: 'It freezes again, for longer. The others wait out the timeout, and have a new leader within 600 ms.' },
    {
      atMs: 3400,
      text: 'The old leader wakes up and follows the new one. A timeout of 150 ms would have ended the outage sooner, but the short pause would then have caused an election too.',
    },
  ],
};

const election: Lesson = {
  name: 'election',
  title: 'Election',
  scenario: { ...defaultScenario, requests: 0, seconds: 2, faults: [fault(1500, 'kill', 'leader')] },
  steps: [
    {
      atMs: 1400,
      text: 'The leader is killed at 1.5 s. Its connections close, so nobody waits for the timeout: all three have a new leader within 200 ms.',
    },
    {
      atMs: 1520,
      text: 'In ZAB each member votes for itself, and then for any better candidate. With equal histories the highest id wins, here n4.',
    },
    {
      atMs: 1560,
      text: 'In Raft all four ask whether they could win (pre-vote), but only n5 raises the term and requests votes. In Multi-Paxos n5 collects promises for a higher ballot, its counterpart of a term.',
    },
    {
      atMs: 1640,
      text: 'Raft’s new leader appends a no-op entry. ZAB’s has agreed on a new epoch, and now synchronises its followers. In Multi-Paxos no slot of the log is undecided, so nothing is written to it.',
    },
  ],
};

const replication: Lesson = {
  name: 'replication',
  title: 'Replication',
  scenario: {
    ...defaultScenario,
    requests: 2,
    seconds: 6,
    faults: [
      fault(2200, 'kill', 'follower'),
      fault(2200, 'kill', 'follower'),
      fault(2850, 'kill', 'follower'),
      fault(4000, 'restart'),
    ],
  },
  steps: [
    {
      atMs: 1880,
      text: 'The leader sends a request’s entry to all four followers. It commits the entry after one round trip, as soon as two of them have answered: with itself, that is three of five.',
    },
    { atMs: 2200, text: 'Two followers are killed. The other three are still a majority, and commit the next entry.' },
    { atMs: 2850, text: 'A third is killed. The next entry reaches two logs and is not committed, and the leader steps down.' },
    { atMs: 4000, text: 'All three restart. Every request that had to wait now succeeds.' },
  ],
};

const splitBrain: Lesson = {
  name: 'split-brain',
  title: 'Split brain',
  scenario: {
    ...defaultScenario,
    requests: 2,
    seconds: 7,
    faults: [fault(2300, 'partition', 'leader', 'follower'), fault(5500, 'heal')],
  },
  steps: [
    {
      atMs: 2200,
      text: 'A partition cuts off the leader and n1. They append the next entry, but two of five cannot commit it.',
    },
    {
      atMs: 2650,
      text: 'The old leader steps down, and the other three elect a new one. In Multi-Paxos both call themselves leader for a moment, which does no harm.',
    },
    { atMs: 3500, text: 'The client finds the majority, which commits its requests. The minority commits nothing.' },
    {
      atMs: 5500,
      text: 'The partition heals. The minority’s uncommitted entries are replaced, and all five logs are equal again.',
    },
  ],
};

const catchUp: Lesson = {
  name: 'catch-up',
  title: 'Catching up',
  scenario: { ...defaultScenario, seconds: 4, faults: [fault(1600, 'kill', 'n1'), fault(3500, 'restart')] },
  steps: [
    { atMs: 3350, text: 'n1 was killed at 1.6 s and has missed eight entries. It restarts at 3.5 s.' },
    { atMs: 3600, text: 'Raft’s leader sends all eight in one AppendEntries.' },
    {
      atMs: 3670,
      text: 'In Multi-Paxos n1 accepts a new slot first, which leaves a hole. It then learns the missing values from n4, which is not the leader.',
    },
    {
      atMs: 3720,
      text: 'In ZAB n1 finds the leader, accepts its epoch and gets the entries that it lacks (DIFF). In all three it has caught up within 400 ms, without an election.',
    },
  ],
};

const uncommitted: Lesson = {
  name: 'uncommitted',
  title: 'Uncommitted entries',
  scenario: {
    ...defaultScenario,
    requests: 5,
    seconds: 5,
    faults: [
      fault(1990, 'partition', 'leader', 'n1'),
      fault(2150, 'partition', 'leader'),
      fault(2300, 'kill', 'leader'),
      fault(2300, 'kill', 'n2'),
      fault(4000, 'heal'),
      fault(4000, 'restart'),
    ],
  },
  steps: [
    {
      atMs: 1950,
      text: 'The leader loses its links. One entry still reaches n1, and the next stays in its own log. Neither is committed when it dies, together with n2.',
    },
    {
      atMs: 2300,
      text: 'Every majority now includes n1, so the first entry survives. In Raft the other two ask for pre-votes, but n1 still counts on the old leader and ignores them.',
    },
    {
      atMs: 2560,
      text: 'Raft and ZAB elect n1, whose log is the newest, and commit the entry under its old term or epoch. Multi-Paxos does not need the newest log at its leader. It finds the value in n1’s promise, and proposes it again under the new ballot.',
    },
    {
      atMs: 4000,
      text: 'The old leader returns, and its second entry is overwritten; ZAB first tells it to truncate its log (TRUNC). No request is lost, because the client has sent its own again.',
    },
  ],
};

/** The lessons, in the order in which they build on each other. */
export const lessons: readonly Lesson[] = [heartbeats, election, replication, splitBrain, catchUp, uncommitted];
