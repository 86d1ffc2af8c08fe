import type { MemberId } from '@quorate/interface';
import type { StateHash } from '@quorate/runtime';
import { differenceAdvice } from '../divergence/difference.ts';
import type { PeerLinks } from '../peers/links.ts';
import type { ReplicaContext } from '../replica-context.ts';
import { memberName } from '../membership/member-name.ts';

/** The maximum number of comparisons that wait for hashes. A member that lags further behind is left out. */
const maxRounds = 8;

/** The state hashes that the members reported after the same command. */
type Round = Map<MemberId, number>;

/**
 * Detects members whose states have diverged although their logs are equal, for example through a nondeterministic state machine
 * or faulty memory. With `compareStatesEvery`, members exchange hashes of their states after the same commands, and report those
 * that differ from the majority.
 */
export class StateComparison<M> {
  private readonly member: ReplicaContext<M>;
  private readonly links: PeerLinks;
  private readonly rounds = new Map<number, Round>();
  /** The newest result for each member. */
  private readonly verdicts = new Map<MemberId, { readonly ordinal: number; readonly differs: boolean }>();
  private readonly onHashes: (hashes: ReadonlyMap<MemberId, number>) => void;
  private reportedOrdinal = 0;

  /** `onHashes` gets the newest round with this member's hash, unless `compareStates` judges the states by a hash of its own. */
  constructor(parts: { member: ReplicaContext<M>; links: PeerLinks }, onHashes: StateComparison<M>['onHashes']) {
    this.onHashes = onHashes;
    this.member = parts.member;
    this.links = parts.links;
  }

  /**
   * The members whose state differed from the majority's in their last comparison. If no majority agreed, all compared members
   * are listed.
   */
  get differing(): readonly MemberId[] {
    return [...this.verdicts].flatMap(([id, { differs }]) => (differs ? [id] : []));
  }

  forget(): void {
    this.rounds.clear();
    this.verdicts.clear();
  }

  /** Called for each ordinal, even if the state machine did not see its entry, so that no comparison is left out. */
  applied(ordinal: number): void {
    const { member, links } = this;
    const { compareStatesEvery: every, self } = member.options;
    // Entries that are replayed at startup were already compared in an earlier incarnation.
    if (ordinal % every !== 0 || member.state !== 'running') return;
    const hash = member.machine.stateHash();
    if (hash === undefined) return;
    const message: StateHash = { kind: 'state-hash', ordinal, hash };
    this.receive(self, message);
    for (const peer of links.peers()) {
      const link = links.linkOf(peer);
      if (link !== undefined) links.sendRuntime(link, 'control', message, []);
    }
  }

  receive(from: MemberId, { ordinal, hash }: StateHash): void {
    const { rounds, member } = this;
    if (this.member.options.compareStatesEvery === 0) return;
    const round = rounds.get(ordinal) ?? new Map<MemberId, number>();
    rounds.set(ordinal, round.set(from, hash));
    this.judge(ordinal, round, round.size === member.roster.config.members.length);
    if (member.options.stateMachine.compareStates !== true && round.has(member.options.self) && ordinal >= this.reportedOrdinal) {
      this.reportedOrdinal = ordinal;
      this.onHashes(round);
    }
    if (rounds.size <= maxRounds) return;
    const oldest = Math.min(...rounds.keys());
    this.judge(oldest, rounds.get(oldest) ?? round, true);
    rounds.delete(oldest);
  }

  /**
   * Records which members differ, once a majority agrees on a hash. If `isOver` is true, no more hashes are expected, so
   * disagreement is reported even without a majority.
   */
  private judge(ordinal: number, round: Round, isOver: boolean): void {
    const { member } = this;
    const counts = new Map<number, number>();
    for (const hash of round.values()) counts.set(hash, (counts.get(hash) ?? 0) + 1);
    const majorityHash = [...counts].find(([, count]) => 2 * count > member.roster.config.members.length)?.[0];
    if (majorityHash === undefined && (!isOver || counts.size < 2)) return;
    const newlyDiffering: MemberId[] = [];
    for (const [id, hash] of round) {
      const before = this.verdicts.get(id);
      if (before !== undefined && before.ordinal > ordinal) continue;
      const differs = hash !== majorityHash;
      if (differs && before?.differs !== true) newlyDiffering.push(id);
      this.verdicts.set(id, { ordinal, differs });
    }
    if (newlyDiffering.length === 0) return;
    const names = newlyDiffering.map((id) => memberName(member.roster.config, id)).join(', ');
    const who =
      majorityHash === undefined ? `${names} have different states` : `the state of ${names} differs from that of the majority`;
    member.log('error', `E_STATE_MACHINE: ${who} (after command ${ordinal}). ${differenceAdvice}`);
  }
}
