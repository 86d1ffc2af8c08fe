import type { CoreStatus } from '@quorate/interface';
import type { Fields, Terms } from './terms.ts';
import { memberText, valueText } from './value-text.ts';

/** The part of `CoreStatus.detail` that is shown. */
interface Detail {
  readonly phase: string;
  readonly acceptedEpoch: number;
  readonly currentEpoch: number;
  readonly lastZxid: { readonly epoch: number; readonly counter: number };
  readonly vote: { readonly leader: number };
}

const serverStates = ['LOOKING', 'FOLLOWING', 'LEADING', 'OBSERVING'];

function zxidText(epoch: unknown, counter: unknown): string {
  return `⟨${valueText(epoch)},\u00A0${valueText(counter)}⟩`;
}

/**
 * The names of Junqueira, Reed and Serafini, "Zab: High-performance broadcast for primary-backup systems", and ZooKeeper's for
 * what the paper leaves out. A zxid is written as ⟨epoch, counter⟩.
 */
export const zabTerms: Terms = {
  title: 'ZAB',
  epoch: 'epoch',
  roles: { candidate: 'looking', learner: 'observer' },
  messages: {
    notification: ['Notification', 'election', 'A vote for the member with the highest epoch and zxid that the sender knows.'],
    cepoch: ['CEPOCH', 'election', 'Discovery: the last epoch that this follower has accepted.'],
    'new-epoch': ['NEWEPOCH', 'election', 'Discovery: proposes an epoch above all those of a quorum.'],
    'ack-epoch': ['ACK-E', 'election', 'Discovery: accepts the epoch, and says where the follower’s history ends.'],
    diff: ['DIFF', 'replication', 'Synchronisation: the follower’s history is a prefix of the leader’s.'],
    trunc: ['TRUNC', 'replication', 'Synchronisation: the follower must drop its transactions after this zxid.'],
    snap: ['SNAP', 'replication', 'Synchronisation: a snapshot replaces the follower’s history.'],
    'new-leader': ['NEWLEADER', 'election', 'Synchronisation: the leader has sent its whole history.'],
    'ack-leader': ['ACK-LD', 'election', 'Synchronisation: that history is on the follower’s disk.'],
    'up-to-date': ['COMMIT-LD', 'election', 'Synchronisation: the history is committed. ZooKeeper calls this UPTODATE.'],
    propose: ['PROPOSE', 'replication', 'Carries transactions, beginning at this zxid.'],
    ack: ['ACK', 'replication', 'Broadcast: these transactions and all earlier ones are on disk.'],
    commit: ['COMMIT', 'replication', 'Broadcast: a quorum has acknowledged these transactions.'],
    inform: ['INFORM', 'replication', 'Carries committed transactions to an observer.'],
    stored: ['Stored', 'replication', 'Flow control. It does not count towards a quorum.'],
    ping: ['PING', 'heartbeat', 'The leader’s heartbeat.'],
    pong: ['PING reply', 'heartbeat', 'A leader that gets too few of these steps down.'],
    sync: ['SYNC', 'other', 'Asks the leader for the point at which a read is linearizable.'],
    'sync-response': ['SYNC reply', 'other', 'The read may be served once this point is applied.'],
    designate: ['Designate', 'election', 'The leader names its successor.'],
  },
  rename: ({ epoch, zxidEpoch, zxidCounter, from, to, leader, state, ...rest }) => ({
    epoch,
    leader: leader === undefined ? undefined : memberText(leader),
    zxid: zxidEpoch === undefined ? undefined : zxidText(zxidEpoch, zxidCounter),
    ...(from !== undefined && { zxid: zxidText(epoch, { from, to }) }),
    state: typeof state === 'number' ? serverStates[state] : undefined,
    ...rest,
  }),
  variables({ role, commit, detail }: CoreStatus): Fields {
    const { phase, acceptedEpoch, currentEpoch, lastZxid, vote } = detail as Detail;
    return {
      phase,
      acceptedEpoch: `${acceptedEpoch}`,
      currentEpoch: `${currentEpoch}`,
      lastZxid: zxidText(lastZxid.epoch, lastZxid.counter),
      committed: `${commit}`,
      ...(phase === 'LOOKING' ? { vote: memberText(vote.leader) } : { leader: memberText(role.leader) }),
    };
  },
};
