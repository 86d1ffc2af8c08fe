import type { ConsensusError, LinkId, RoleChange } from '@quorate/interface';
import type { ClockReading } from '@quorate/runtime';
import type { Apply } from '../apply/apply.ts';
import type { Uses } from '../components.ts';
import type { PeerLinks } from '../peers/links.ts';
import { barrierRequest, type Reads } from '../reads/reads.ts';
import type { ReplicaContext } from '../replica-context.ts';
import type { ClusterClock } from './cluster-clock.ts';

interface TimeReadParts<M> {
  readonly member: ReplicaContext<M>;
  readonly apply: Uses<Apply<M>, 'ordinal' | 'clusterMs'>;
  readonly clock: ClusterClock;
  readonly links: PeerLinks;
  readonly reads: Uses<Reads<M>, 'query'>;
}

/** No real reading is from before the first entry, so this one asks the leader for its own. */
const question = { kind: 'clock', ordinal: 0, clusterMs: 0 } as const;

/**
 * Reads the cluster time without an entry. A follower's own clock counts from the moment at which it applied the last entry, which is
 * seconds too late after a restart or a pause. So it asks the leader. The question precedes the request for a read index on the same lane,
 * and so the answer precedes the read index, and needs no wait of its own.
 */
export class TimeReads<M> {
  private readonly parts: TimeReadParts<M>;
  private isAsking = false;
  /** A new leader may count from an earlier time, so an answer holds only for the role in which it arrived. */
  private answer: { readonly role: RoleChange | undefined; readonly clusterMs: number } | undefined;

  constructor(parts: TimeReadParts<M>) {
    this.parts = parts;
  }

  read(deadlineMs: number, done: (error: ConsensusError | undefined, clusterMs: number | undefined) => void): void {
    const { member, reads } = this.parts;
    this.ask();
    const receiver = (error: ConsensusError | undefined): void => {
      if (error !== undefined) return done(error, undefined);
      const { answer } = this;
      return done(undefined, Math.max(this.ownMs(), answer !== undefined && answer.role === member.role ? answer.clusterMs : 0));
    };
    reads.query({ request: barrierRequest, deadlineMs, receiver, token: 0 }, 'linearizable');
  }

  /** Takes a peer's reading. Returns true if it was a question. */
  receive(link: LinkId, { ordinal, clusterMs }: ClockReading): boolean {
    const { member, apply, links } = this.parts;
    if (ordinal !== question.ordinal) {
      if (links.peerOf(link) === member.leader) this.answer = { role: member.role, clusterMs };
      return false;
    }
    if (member.leading && apply.ordinal !== question.ordinal)
      links.sendRuntime(link, 'control', { kind: 'clock', ordinal: apply.ordinal, clusterMs: this.ownMs() }, []);
    return true;
  }

  /** The reads of one turn share a question, as they share a read index. */
  private ask(): void {
    const { member, links } = this.parts;
    const link = member.leader === undefined ? undefined : links.linkOf(member.leader);
    if (link === undefined || this.isAsking || member.notRunning() !== undefined) return;
    this.isAsking = true;
    member.post(() => (this.isAsking = false));
    links.sendRuntime(link, 'control', question, []);
  }

  private ownMs(): number {
    const { member, apply, clock } = this.parts;
    return apply.clusterMs + clock.quietMs(member.now());
  }
}
