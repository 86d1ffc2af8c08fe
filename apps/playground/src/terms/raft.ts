import type { CoreStatus } from '@quorate/interface';
import type { Fields, Terms } from './terms.ts';
import { memberText } from './value-text.ts';

/** The part of `CoreStatus.detail` that is shown. */
interface Detail {
  readonly term: number;
  readonly preCandidate: boolean;
  readonly votedFor: number | undefined;
  readonly peers: readonly { readonly id: number; readonly match: number; readonly next: number }[];
}

/** The names of Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm", Figure 2, and of Ongaro's thesis. */
export const raftTerms: Terms = {
  title: 'Raft',
  epoch: 'term',
  roles: {},
  messages: {
    'pre-vote': ['PreVote', 'election', 'Asks whether the receiver would vote, without raising any term.'],
    'pre-vote-response': ['PreVote reply', 'election', 'Granted if the sender hears no leader and its log is not newer.'],
    'request-vote': ['RequestVote', 'election', 'A candidate asks for the vote of this term.'],
    'request-vote-response': ['RequestVote reply', 'election', 'A vote is sent only after it is on disk.'],
    append: ['AppendEntries', 'replication', 'Carries the entries after prevLogIndex, or only a new leaderCommit.'],
    'append-response': ['AppendEntries reply', 'replication', 'On success, the log on disk matches up to matchIndex.'],
    heartbeat: ['Heartbeat', 'heartbeat', 'An empty AppendEntries in the paper. It prevents an election.'],
    'heartbeat-response': ['Heartbeat reply', 'heartbeat', 'A leader that gets too few of these steps down.'],
    'install-snapshot': ['InstallSnapshot', 'replication', 'Offers a snapshot in place of compacted entries.'],
    'install-snapshot-response': ['InstallSnapshot reply', 'replication', 'Says how far the log matches now.'],
    'timeout-now': ['TimeoutNow', 'election', 'The leader tells its successor to campaign at once.'],
    'read-index': ['ReadIndex', 'other', 'Asks the leader for the index at which a read is linearizable.'],
    'read-index-response': ['ReadIndex reply', 'other', 'The read may be served once this index is applied.'],
  },
  rename: ({ term, leader, candidate, granted, commit, ...rest }) => ({
    term,
    leaderId: leader === undefined ? undefined : memberText(leader),
    candidateId: candidate === undefined ? undefined : memberText(candidate),
    voteGranted: granted,
    leaderCommit: commit,
    ...rest,
  }),
  variables({ role, commit, last, detail }: CoreStatus): Fields {
    const { term, preCandidate, votedFor, peers } = detail as Detail;
    const byPeer = (name: 'match' | 'next'): string => peers.map((peer) => `n${peer.id}:\u00A0${peer[name]}`).join(', ');
    return {
      ...(preCandidate && { phase: 'pre-vote' }),
      currentTerm: `${term}`,
      votedFor: memberText(votedFor),
      commitIndex: `${commit}`,
      lastLogIndex: `${last}`,
      ...(role.role === 'leader'
        ? { matchIndex: byPeer('match'), nextIndex: byPeer('next') }
        : { leaderId: memberText(role.leader) }),
    };
  },
};
