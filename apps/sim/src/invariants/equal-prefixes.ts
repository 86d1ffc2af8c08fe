import type { Index, MemberId } from '@quorate/interface';
import type { Ledger, MemberRecord, Observer } from '@quorate/simulator';

/** The violations of {@link equalPrefixes} in a protocol's own terms. */
export interface PrefixTexts {
  gap(member: MemberId, index: Index): string;
  afterGap(member: MemberId, index: Index): string;
  differs(member: MemberId, index: Index, round: number): string;
}

/**
 * Checks, for Raft and ZAB, that two logs with an entry of the same index and round (term or epoch) are identical up to it. Each entry's
 * hash covers all entries before it, so that one comparison covers the whole prefix.
 */
export function equalPrefixes(ledger: Ledger, texts: PrefixTexts): Observer {
  /** The hash of each prefix, by round and index of its last entry. */
  const prefixes = new Map<number, Map<Index, number>>();
  const chains = new Map<MemberId, number[]>();

  const chainOf = (member: MemberRecord): number[] => {
    let chain = chains.get(member.id);
    if (chain === undefined) chains.set(member.id, (chain = [0]));
    return chain;
  };

  const extend = (member: MemberRecord, from: Index, to: Index): void => {
    const { latest } = member;
    const chain = chainOf(member);
    for (let index = from; index <= to; index++) {
      const before = chain[index - 1];
      const round = latest.rounds[index] ?? -1;
      if (round < 0) return ledger.violate('one-history', texts.gap(member.id, index));
      if (before === undefined) {
        // The hash of the entries in a snapshot may be unknown here, because no observed member appended them.
        if (index - 1 !== latest.snapshot?.index) ledger.violate('one-history', texts.afterGap(member.id, index));
        continue;
      }
      const hash = fold(fold(before, round), latest.sums[index] ?? 0);
      chain[index] = hash;
      let known = prefixes.get(round);
      if (known === undefined) prefixes.set(round, (known = new Map()));
      const other = known.get(index);
      if (other === undefined) known.set(index, hash);
      else if (other !== hash) ledger.violate('one-history', texts.differs(member.id, index, round));
    }
  };

  const adopt = (member: MemberRecord): void => {
    const { snapshot } = member.latest;
    if (snapshot === undefined) return;
    const chain = chainOf(member);
    // Nobody appended the entries of the snapshot that a restored group starts with.
    const known = prefixes.get(snapshot.epoch.round)?.get(snapshot.index) ?? (snapshot.id.startsWith('seed-') ? 0 : undefined);
    if (known === undefined || chain[snapshot.index] === known) return;
    chain.length = snapshot.index;
    chain[snapshot.index] = known;
  };

  return {
    recovered(member) {
      chains.delete(member.id);
      adopt(member);
      const { latest } = member;
      const base = latest.snapshot?.index ?? 0;
      const first = latest.rounds.findIndex((round, index) => index > base && round >= 0);
      if (first === base + 1) extend(member, first, latest.last);
    },
    appended(member, batch) {
      const chain = chainOf(member);
      if (batch.truncateFrom !== undefined && batch.truncateFrom < chain.length) chain.length = batch.truncateFrom;
      if (batch.snapshotMark !== undefined) adopt(member);
      for (const run of batch.entries) if (run.count > 0) extend(member, run.first, run.first + run.count - 1);
    },
  };
}

function fold(hash: number, value: number): number {
  let mixed = Math.imul(hash ^ (value | 0), 0x9e37_79b1);
  mixed = Math.imul(mixed ^ (mixed >>> 15) ^ Math.floor(value / 0x1_0000_0000), 0x85eb_ca6b);
  return mixed ^ (mixed >>> 13);
}
