import { failure } from '@quorate/interface';
import type { MemberId, QuorumSizes } from '@quorate/interface';
import { majority } from '@quorate/runtime/internal';
import { MemberStop } from '../member-stop.ts';
import type { ReplicaContext } from '../replica-context.ts';
import { maxMembers } from '../membership/plan-change.ts';

/**
 * Keeps a member from running with quorum sizes that can lose committed entries. A new leader finds every committed entry only if
 * its phase-1 quorum intersects every phase-2 quorum that any member has ever used. Peers and data that state no sizes are accepted.
 */
export class QuorumGuard<M> {
  private readonly member: ReplicaContext<M>;
  /** The sizes with which this member has had a link to a peer, in any of its starts. */
  private used: readonly QuorumSizes[] = [];
  /** The sizes in the last admitted hello of each peer. */
  readonly ofPeers: Map<MemberId, QuorumSizes> = new Map();
  /** The peers whose links wait until the own sizes are durable. Undefined unless they are being written. */
  private waiting: Map<MemberId, () => void> | undefined;

  constructor(member: ReplicaContext<M>) {
    this.member = member;
  }

  /** The sizes to guard. An era whose record has sizes needs no guard, because its members must have exactly those. */
  get own(): QuorumSizes | undefined {
    return this.member.protocols.era?.quorumSizes === undefined ? this.member.protocols.core.quorumSizes : undefined;
  }

  /** Loads the recorded sizes, and stops the member if its options conflict with them. */
  begin(used: readonly QuorumSizes[] = []): void {
    this.used = used;
    const { own } = this;
    const conflict = own && findConflict(own, used, 'with which this member has run');
    if (conflict === undefined) return;
    const text = `${conflict}. Start with the earlier sizes. To change them, restore a backup into a new cluster.`;
    throw new MemberStop(failure('E_QUORUM_SIZES', text, 78));
  }

  /** Returns the refusal of a peer with these sizes, or undefined if they are safe. */
  refusal(peer: MemberId, sizes: QuorumSizes | undefined): string | undefined {
    const { own } = this;
    if (own === undefined || sizes === undefined) return undefined;
    // Two peers that refuse each other could still both count this member in their quorums.
    const others = [...this.ofPeers].flatMap(([id, other]) => (id === peer ? [] : [other]));
    const conflict = findConflict(sizes, [own, ...this.used, ...others], 'which another member has used');
    return conflict && `E_QUORUM_SIZES: ${conflict}. Start every member with the sizes of the cluster.`;
  }

  /**
   * Returns true if the own sizes are durable. Otherwise it writes them, returns false, and calls `durable` in a later turn. They are
   * written at the first link and not at the start, so that a start with wrong sizes, which every peer refuses, can be corrected.
   */
  remember(peer: MemberId, durable: () => void): boolean {
    const { member } = this;
    const { storage } = member.options;
    const { own } = this;
    if (own === undefined || storage.rememberQuorumSizes === undefined) return true;
    if (this.used.some(({ q1, q2 }) => q1 === own.q1 && q2 === own.q2)) return true;
    if (this.waiting !== undefined) {
      this.waiting.set(peer, durable);
      return false;
    }
    const waiting = (this.waiting = new Map([[peer, durable]]));
    const used = [...this.used, own];
    storage.rememberQuorumSizes(used, (problem) =>
      member.post(() => {
        if (problem !== undefined)
          throw new MemberStop(failure(problem.code, `cannot store the quorum sizes: ${problem.text}`, problem.exit));
        this.used = used;
        this.waiting = undefined;
        for (const resume of waiting.values()) resume();
      }),
    );
    return false;
  }
}

/**
 * Describes the first of `others` whose quorums might not intersect with those of `sizes`. Every number of voters that both can run
 * with counts, because the membership may change, and the groups of a node differ in size.
 */
function findConflict(sizes: QuorumSizes, others: readonly QuorumSizes[], origin: string): string | undefined {
  for (const other of others) {
    if (other.q1 === sizes.q1 && other.q2 === sizes.q2) continue;
    for (let voters = 1; voters <= maxMembers; voters++) {
      const meet = (elects: QuorumSizes, commits: QuorumSizes): boolean => intersect(elects.q1, commits.q2, voters);
      if (meet(sizes, sizes) && meet(other, other) && !(meet(sizes, other) && meet(other, sizes)))
        return `among ${voters} voters, ${describe(sizes)} might not intersect with ${describe(other)}, ${origin}`;
    }
  }
  return undefined;
}

function intersect(q1: number, q2: number, voters: number): boolean {
  return q1 <= voters && q2 <= voters && (q1 === 0 ? majority(voters) : q1) + (q2 === 0 ? majority(voters) : q2) > voters;
}

function describe({ q1, q2 }: QuorumSizes): string {
  return q1 === 0 && q2 === 0 ? 'majority quorums' : `the quorums of q1Size=${q1},q2Size=${q2}`;
}
