import type { MemberId } from '@quorate/interface';
import { expectThat } from '../../expectation.ts';
import { Cache } from './cache.ts';
import { act, emptyCluster, memberOf, reconnect, startMember, type Cluster } from './cluster.ts';
import { memberIds } from './member-state.ts';
import { agreedLeader, passTime, step } from './schedule.ts';

/** The members that return after a power loss. The first of them times out first. */
type Survivors = readonly [MemberId, ...MemberId[]];

const pairs = memberIds.flatMap((one) => memberIds.filter((other) => other !== one).map((other): Survivors => [one, other]));
const triples = memberIds.map((one): Survivors => [one, ...memberIds.filter((other) => other !== one)]);
/** Higher than the incarnation of any explored member, and constant, so that a result depends only on the disks. */
const incarnation = 1_000;

/** Checks that any quorum, restarted from its durable data alone, keeps every applied entry. That saves the search one fault of depth. */
export class PowerLossProbe<M> {
  count = 0;
  private readonly recovered = new Cache<string, readonly string[]>();

  /** If the check fails, the power loss is added to the cluster's list of faults. */
  check(cluster: Cluster<M>): void {
    const { applied } = cluster.history;
    checkCopies(cluster);
    for (const survivors of quorumsOf(cluster)) {
      try {
        let key = '';
        for (const id of survivors) key += `${id}:${memberOf(cluster, id).view.disk.id} `;
        const kept = this.recovered.get(key) ?? this.recovered.set(key, this.restart(cluster, survivors));
        const lost = applied.findIndex((text, position) => kept[position] !== text);
        expectThat(
          lost < 0,
          () =>
            `members ${survivors.join(' and ')} keep every applied entry (at ${lost + 1}: ${kept[lost] ?? 'nothing'}, not ${applied[lost]})`,
        );
      } catch (error) {
        cluster.faults = [...cluster.faults, `+${cluster.steps} power loss`];
        // Only the restart that fails belongs in the log, so it runs again.
        cluster.log?.(`power loss, after which members ${survivors.join(' and ')} restart`);
        if (cluster.log !== undefined) this.restart(cluster, survivors, cluster.log);
        throw error;
      }
    }
  }

  /** Returns the entries that the survivors have applied once they agree on a leader. */
  private restart(before: Cluster<M>, survivors: Survivors, log?: (line: string) => void): readonly string[] {
    this.count++;
    const cluster = emptyCluster(before.transitions, log);
    for (const [rank, self] of survivors.entries())
      startMember(cluster, { self, incarnation, random: rank * 0.3, disk: memberOf(before, self).view.disk });
    reconnect(cluster);
    act(cluster, survivors[0], { type: 'timeout' });
    for (;;) {
      if (step(cluster, false)) continue;
      if (agreedLeader(cluster) !== undefined) return cluster.history.applied;
      passTime(cluster, 'the restarted members agree on a leader and its entries');
    }
  }
}

/** A fixed leader takes part in every restart, so no restart shows that an applied entry is on the leader's disk alone. */
function checkCopies<M>({ transitions: { kind }, members, history }: Cluster<M>): void {
  const index = history.applied.length;
  if (kind.abilities.failover !== false || kind.votersNeeded !== undefined) return;
  const disks = members.map(({ view }) => view.disk.journal);
  const copies = disks.filter(({ entries, snapshot }) => entries.has(index) || (snapshot?.index ?? 0) >= index).length;
  expectThat(copies >= 2, () => `an applied entry is durable on a majority (entry ${index} is on ${copies} of 3 disks)`);
}

/** Returns the pairs that are a quorum in every configuration so far, or else all three members. */
function quorumsOf<M>({ transitions: { kind }, demoted }: Cluster<M>): readonly Survivors[] {
  if (kind.abilities.failover === false || (kind.votersNeeded?.(3) ?? 2) > 2) return triples;
  if (demoted.length === 0) return pairs;
  const quorums = pairs.filter((pair) => !pair.some((id) => demoted.includes(id)));
  return quorums.length > 0 ? quorums : triples;
}
