import type { CoreStatus, Epoch, IndexRange } from '@quorate/interface';
import type { Fields, Terms } from './terms.ts';
import { memberText, valueText } from './value-text.ts';

/** The part of `CoreStatus.detail` that is shown. */
interface Detail {
  readonly phase: string;
  readonly promised: Epoch;
  readonly openHoles: readonly IndexRange[];
  readonly inFlight: IndexRange | undefined;
  readonly q1: number;
  readonly q2: number;
}

/** The names of Lamport, "Paxos Made Simple", with the usual numbers of the phases. A ballot is written as round.proposer. */
export const multiPaxosTerms: Terms = {
  title: 'Multi-Paxos',
  epoch: 'ballot',
  roles: { follower: 'acceptor', candidate: 'proposer' },
  messages: {
    prepare: ['Prepare (1a)', 'election', 'Asks for a promise to refuse lower ballots, in all slots from fromSlot on.'],
    promise: ['Promise (1b)', 'election', 'The promise, with the values that the sender has accepted in those slots.'],
    nack: ['Nack', 'election', 'The sender has promised a higher ballot.'],
    accept: ['Accept (2a)', 'replication', 'Proposes a value for each of these slots.'],
    accepted: ['Accepted (2b)', 'replication', 'The votes for these slots are on disk. Other slots may be empty.'],
    chosen: ['Chosen', 'replication', 'A quorum has accepted these slots in one ballot.'],
    heartbeat: ['Heartbeat', 'heartbeat', 'Shows that the leader is alive, and how far slots are chosen.'],
    'heartbeat-response': ['Heartbeat reply', 'heartbeat', 'The sender has promised no higher ballot.'],
    'learn-request': ['Learn', 'replication', 'Asks for the chosen values that the sender lacks.'],
    'learn-reply': ['Learn reply', 'replication', 'Carries chosen values, which need no vote.'],
    'have-snapshot': ['Snapshot offer', 'replication', 'The requested slots exist only as a snapshot.'],
    learned: ['Learned', 'other', 'Says how far the sender knows the chosen values.'],
    lost: ['Leader lost', 'election', 'The sender no longer hears the leader of this ballot.'],
    canvass: ['Canvass', 'election', 'Asks whether the receiver still hears a leader, before any ballot is raised.'],
    'read-query': ['Quorum read', 'other', 'Asks for the highest slot in which the receiver has voted.'],
    'read-query-reply': [
      'Canvass or read reply',
      'election',
      'Gives the highest slot with a vote, and whether a leader is heard.',
    ],
    'read-request': ['Read', 'other', 'Asks the leader for the slot at which a read is linearizable.'],
    'read-reply': ['Read reply', 'other', 'The read may be served once this slot is applied.'],
    'take-over': ['Take over', 'election', 'The leader asks its successor to prepare a higher ballot.'],
  },
  variantOf(kind, body) {
    if (kind === 'read-query' && body.includes('"canvass":true')) return 'canvass';
    return kind === 'learned' && body.includes('"lost":') ? 'lost' : kind;
  },
  rename: ({ ballot, runs, ...rest }) => ({ ballot, slots: runs, ...rest }),
  variables({ role, commit, last, detail }: CoreStatus): Fields {
    const { phase, promised, openHoles, inFlight, q1, q2 } = detail as Detail;
    return {
      phase,
      'promised ballot': valueText(promised),
      'chosen up to slot': `${commit}`,
      'highest slot': `${last}`,
      holes: valueText(openHoles),
      ...(role.role === 'leader'
        ? { 'slots in phase 2': valueText(inFlight ?? []), quorums: `${q1} in phase 1, ${q2} in phase 2` }
        : { leader: memberText(role.leader) }),
    };
  },
};
