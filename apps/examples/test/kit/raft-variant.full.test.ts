// A second protocol on the kit, so that the kit is not tested by Viewstamped Replication alone. It has stored fields, and a leader
// that guesses where each stream begins.
import { plan } from '@quorate/conformance';
import { coreManifest, coreSuite } from '@quorate/conformance/core';
import { defineProtocol } from '@quorate/replicated-log/kit';
import { test } from 'vitest';

const { core } = defineProtocol({
  name: 'raft-variant',
  stored: { votedFor: 0 },
  messages: {
    requestVote: { term: 'count', lastTerm: 'count', last: 'count' },
    vote: { term: 'count' },
    append: { term: 'count', commit: 'count', slice: 'slice' },
    appended: { term: 'count', fits: 'boolean', index: 'count' },
    timeoutNow: { term: 'count' },
  },
  create(member) {
    const { self, peers, majority, log, stored } = member;
    const timeout = (): number => member.timeoutTicks * (1 + member.random());
    let [ticksLeft, noop, votes] = [timeout(), 0, new Set<number>()];

    function streamTo(peer: number, after = log.last): void {
      if (member.role !== 'leader') return;
      member.stream(peer, after, (slice) => ({ type: 'append', term: member.epoch, commit: log.commit, slice }));
    }

    function countVote(voter: number): void {
      if (member.role !== 'candidate' || votes.add(voter).size < majority) return;
      noop = member.lead(member.epoch);
      for (const peer of peers) streamTo(peer, noop - 1);
    }

    function campaign(): void {
      member.elect(member.epoch + 1);
      [stored.votedFor, ticksLeft, votes] = [self, timeout(), new Set()];
      member.send(peers, { type: 'requestVote', term: member.epoch, lastTerm: log.lastEpoch, last: log.last });
      countVote(self);
    }

    return {
      admit({ term }) {
        if (term > member.epoch) {
          member.follow(term);
          stored.votedFor = 0;
        }
        return term === member.epoch;
      },
      on: {
        requestVote({ term, lastTerm, last }, from) {
          if (stored.votedFor !== 0 || (lastTerm - log.lastEpoch || last - log.last) < 0) return;
          [stored.votedFor, ticksLeft] = [from, timeout()];
          member.send(from, { type: 'vote', term });
        },
        vote: (_, from) => countVote(from),
        append({ term, commit, slice }, from) {
          member.follow(term, from);
          ticksLeft = timeout();
          const matched = member.accept(slice);
          if (matched !== undefined) member.commit(Math.min(commit, matched));
          member.send(from, { type: 'appended', term, fits: matched !== undefined, index: matched ?? log.commit });
        },
        appended: ({ fits, index }, from) => (fits ? member.acknowledge(from, index) : streamTo(from, index)),
        timeoutNow: campaign,
      },
      endOfTurn() {
        const held = [log.durable, ...peers.map((peer) => member.acknowledged(peer))].sort((a, b) => b - a)[majority - 1] ?? 0;
        if (member.role === 'leader' && held >= noop) member.commit(held);
      },
      tick() {
        if (!member.hasQuorum && --ticksLeft <= 0) campaign();
      },
      linkUp: (peer) => streamTo(peer),
      transfer: (to) => member.send(to, { type: 'timeoutNow', term: member.epoch }),
    };
  },
});

const kind = core({ timers: { electionTimeoutMs: 100, heartbeatMs: 10 } });
const suite = coreSuite({
  kind,
  settleMs: 600,
  impossible: () => [{ what: 'a vote without a term', message: { type: 'vote' } }],
});

for (const { title, skipped, run } of plan(suite, coreManifest(kind))) test.skipIf(skipped)(title, run);
