import type { MemberId } from '@quorate/interface';

// A choice, so that nothing which a core adds to its status becomes public unseen.
const labels = new Map(
  Object.entries({
    term: 'Term',
    votedFor: 'Voted for',
    preCandidate: 'Asks for pre-votes',
    jointPhase: 'Change of members',
    phase: 'Phase',
    promised: 'Promised ballot',
    ballot: 'Own ballot',
    chosenUpTo: 'Chosen up to',
    q1: 'Quorum of phase 1',
    q2: 'Quorum of phase 2',
    state: 'State',
    acceptedEpoch: 'Accepted epoch',
    currentEpoch: 'Current epoch',
    lastZxid: 'Last zxid',
    durable: 'On disk up to',
    uncommittedBytes: 'Uncommitted bytes',
  }),
);

/** The variables of Raft, Multi-Paxos or ZAB from a core's `detail`, as labels and texts. */
export function protocolState(detail: object, nameOf: (id: MemberId) => string): readonly (readonly [string, string])[] {
  const textOf = ([name, value]: [string, unknown]): string => {
    if (name === 'votedFor' || name === 'owner') return typeof value === 'number' && value > 0 ? nameOf(value) : 'nobody';
    if (typeof value === 'boolean') return value ? 'yes' : 'no';
    if (typeof value === 'number') return String(value).replaceAll(/\B(?=(?:\d{3})+$)/gu, ',');
    if (typeof value === 'string') return value;
    return typeof value === 'object' && value !== null ? Object.entries(value).map(textOf).join(' · ') : 'none';
  };
  return Object.entries(detail).flatMap((entry) => {
    const label = labels.get(entry[0]);
    return label === undefined ? [] : [[label, textOf(entry)] as const];
  });
}

/** Each of the three protocols has its own word for it. */
interface PeerPosition {
  readonly id: MemberId;
  readonly match?: number;
  readonly reportedUpTo?: number;
  readonly acked?: number;
}

/** The index up to which each other member has confirmed the leader's log. Those that have confirmed nothing to it are missing. */
export function peerPositions({ peers = [] }: { readonly peers?: readonly PeerPosition[] }): ReadonlyMap<MemberId, number> {
  const positions = peers.map(({ id, match, reportedUpTo, acked }) => [id, match ?? reportedUpTo ?? acked ?? 0] as const);
  return new Map(positions.filter(([, position]) => position > 0));
}
