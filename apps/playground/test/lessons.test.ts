// @module-tag large
import { beforeAll, describe, expect, test } from 'vitest';
import { lessons } from '../src/lessons/lessons.ts';
import type { Scenario } from '../src/scenario/scenario.ts';
import { scenarioProblem } from '../src/scenario/scenario.ts';
import { Run } from './fixtures/runs.ts';

/** The runs of a lesson, and the period of the step in which a sentence stands. */
interface Scene {
  readonly scenario: Scenario;
  readonly all: readonly Run[];
  readonly raft: Run;
  readonly paxos: Run;
  readonly zab: Run;
  readonly fromMs: number;
  readonly toMs: number;
}

type Check = (scene: Scene) => void;

const each =
  (check: (run: Run, scene: Scene) => void): Check =>
  (scene) => {
    for (const run of scene.all) check(run, scene);
  };
const senders = (messages: readonly { readonly from: number }[]) =>
  [...new Set(messages.map(({ from }) => from))].toSorted((a, b) => a - b);
const runsOf = (scenario: Scenario) => {
  const [raft, paxos, zab] = [new Run(scenario, 'raft'), new Run(scenario, 'multi-paxos'), new Run(scenario, 'zab')];
  return { scenario, raft, paxos, zab, all: [raft, paxos, zab] };
};
const failed = ({ recording }: Run, untilMs: number) =>
  recording.requests?.filter(({ sentMs, endedMs, error }) => sentMs < untilMs && (endedMs === null || error !== null));
const acks = ['append-response', 'accepted', 'ack'];

/** Each sentence of each lesson, with its check. */
const checks: Readonly<Record<string, Readonly<Record<string, Check>>>> = {
  heartbeats: {
    'Each leader sends a heartbeat every 50 ms, and each follower answers it.': each((run, { fromMs, toMs }) => {
      for (const id of run.ids.filter((one) => one !== run.leader(fromMs))) {
        const beats = run.sent(fromMs, toMs - 50, 'heartbeat', 'ping').filter(({ to }) => to === id);
        expect(beats.slice(1).map(({ atMs }, i) => Math.round(atMs - (beats[i]?.atMs ?? 0)))).toEqual([50, 50, 50, 50]);
        for (const { receivedMs } of beats)
          expect(senders(run.sent(receivedMs ?? 0, (receivedMs ?? 0) + 1, 'heartbeat-response', 'pong'))).toContain(id);
      }
    }),
    'The leader freezes for 300 ms.': each((run, { fromMs }) => {
      const process = (atMs: number) => run.state(run.leader(fromMs), fromMs + atMs)?.process;
      expect([-1, 0, 299, 300].map(process)).toEqual(['running', 'frozen', 'frozen', 'running']);
    }),
    'That is less than the election timeout of 400 ms, so it stays the leader.': each((run, { scenario, fromMs, toMs }) => {
      expect(scenario.timeout).toBe(400);
      expect(run.elections(fromMs)[0]?.atMs).toBeGreaterThan(toMs);
      expect(run.leader(toMs)).toBe(run.leader(fromMs));
    }),
    'It freezes again, for longer.': each((run, { fromMs, toMs }) => {
      for (const atMs of [fromMs, toMs - 1]) expect(run.state(run.leader(fromMs), atMs)?.process).toBe('frozen');
      expect(toMs - fromMs).toBeGreaterThan(300);
    }),
    'The others wait out the timeout, and have a new leader within 600 ms.': each((run, { fromMs }) => {
      const afterMs = (run.elections(fromMs)[0]?.atMs ?? 0) - fromMs;
      expect(afterMs).toBeGreaterThan(400);
      expect(afterMs).toBeLessThan(600);
    }),
    'The old leader wakes up and follows the new one.': each((run, { toMs }) => {
      expect(run.state(run.leader(2300), toMs)).toMatchObject({ role: 'follower', process: 'running' });
      expect(run.state(run.leader(2300), toMs)?.fields).toContain(`"n${run.leader(toMs)}"`);
    }),
    'A timeout of 150 ms would have ended the outage sooner, but the short pause would then have caused an election too.': ({
      scenario,
      all,
    }) => {
      for (const [i, run] of runsOf({ ...scenario, timeout: 150 }).all.entries()) {
        expect(run.elections(2300)[0]?.atMs).toBeLessThan(all[i]?.elections(2300)[0]?.atMs ?? 0);
        expect(run.elections(1500)[0]?.atMs).toBeLessThan(2300);
      }
    },
  },
  election: {
    'The leader is killed at 1.5 s.': each((run) => expect(run.state(run.leader(1499), 1500)?.process).toBe('down')),
    'Its connections close, so nobody waits for the timeout: all three have a new leader within 200 ms.': each((run) =>
      expect(run.elections(1500)[0]?.atMs).toBeLessThan(1700),
    ),
    'In ZAB each member votes for itself, and then for any better candidate.': ({ zab }) => {
      const votes = zab.sent(1500, 1600, 'notification');
      const choicesOf = (id: number) =>
        new Set(votes.filter(({ from }) => from === id).map(({ body }) => JSON.parse(body).leader));
      expect(senders(votes)).toEqual([1, 2, 3, 4]);
      for (const id of [1, 2, 3, 4]) expect([[...choicesOf(id)].at(0), [...choicesOf(id)].at(-1)]).toEqual([id, 4]);
    },
    'With equal histories the highest id wins, here n4.': ({ zab }) => {
      expect(new Set([1, 2, 3, 4].map((id) => JSON.parse(zab.state(id, 1500)?.fields ?? '').lastZxid)).size).toBe(1);
      expect([zab.leader(1499), zab.leader(2000)]).toEqual([5, 4]);
    },
    'In Raft all four ask whether they could win (pre-vote), but only n5 raises the term and requests votes.': ({
      raft,
      fromMs,
      toMs,
    }) => {
      expect(senders(raft.sent(fromMs, toMs, 'pre-vote'))).toHaveLength(4);
      expect(senders(raft.sent(1500, 2000, 'request-vote'))).toEqual([5]);
    },
    'In Multi-Paxos n5 collects promises for a higher ballot, its counterpart of a term.': ({ paxos, fromMs, toMs }) => {
      expect(senders(paxos.sent(fromMs, toMs, 'prepare'))).toEqual([5]);
      expect(paxos.sent(fromMs, toMs, 'promise').map(({ to }) => to)).toEqual([5, 5, 5]);
      expect(Number(paxos.state(5, toMs)?.epoch)).toBeGreaterThan(Number(paxos.state(5, 1500)?.epoch));
    },
    'Raft’s new leader appends a no-op entry.': ({ raft, toMs }) =>
      expect(raft.entry(raft.leader(toMs), raft.commit(1500) + 1, toMs)).toMatchObject({ kind: 'noop', epoch: '2' }),
    'ZAB’s has agreed on a new epoch, and now synchronises its followers.': ({ zab, fromMs, toMs }) => {
      expect(zab.sent(fromMs, toMs, 'new-epoch', 'new-leader').map(({ kind }) => kind)).toEqual([
        'new-leader',
        'new-leader',
        'new-leader',
      ]);
      const kinds = ['cepoch', 'new-epoch', 'ack-epoch', 'diff', 'new-leader', 'ack-leader', 'up-to-date'];
      expect([...new Set(zab.sent(1500, toMs, ...kinds).map(({ kind }) => kind))]).toEqual(kinds);
    },
    'In Multi-Paxos no slot of the log is undecided, so nothing is written to it.': ({ paxos }) =>
      expect(paxos.recording.members.flatMap(({ log }) => log.filter(({ atMs }) => atMs > 1500))).toEqual([]),
  },
  replication: {
    'The leader sends a request’s entry to all four followers.': each((run, { fromMs, toMs }) => {
      const withEntries = run.sent(fromMs, toMs).filter(({ entries }) => entries !== '');
      expect(withEntries.map(({ from }) => from)).toEqual(Array.from({ length: 4 }, () => run.leader(fromMs)));
      expect(run.holders(run.commit(fromMs) + 1, toMs)).toHaveLength(5);
    }),
    'It commits the entry after one round trip, as soon as two of them have answered: with itself, that is three of five.': each(
      (run, { fromMs, toMs }) => {
        const sentMs = run.sent(fromMs, toMs).find(({ entries }) => entries !== '')?.atMs ?? 0;
        const commitMs = run.recording.commits.find(({ atMs }) => atMs > fromMs)?.atMs ?? 0;
        expect(Math.floor((commitMs - sentMs) / 20)).toBe(2);
        expect(
          senders(run.sent(fromMs, toMs, ...acks).filter(({ receivedMs }) => (receivedMs ?? toMs) <= commitMs)),
        ).toHaveLength(2);
      },
    ),
    'Two followers are killed.': each((run, { fromMs }) => {
      expect(run.ids.filter((id) => run.state(id, fromMs)?.process === 'down')).toHaveLength(2);
      expect(run.leader(fromMs)).toBe(run.leader(fromMs - 1));
    }),
    'The other three are still a majority, and commit the next entry.': each((run, { fromMs, toMs }) => {
      expect(run.commit(toMs)).toBe(run.commit(fromMs) + 1);
      expect(run.holders(run.commit(toMs), toMs)).toHaveLength(3);
    }),
    'A third is killed.': each((run, { fromMs }) =>
      expect(run.ids.filter((id) => run.state(id, fromMs)?.process === 'down')).toHaveLength(3),
    ),
    'The next entry reaches two logs and is not committed, and the leader steps down.': each((run, { fromMs, toMs }) => {
      expect(run.holders(run.commit(fromMs) + 1, toMs - 1)).toHaveLength(2);
      expect([run.commit(toMs), run.leaders(toMs)]).toEqual([run.commit(fromMs), []]);
    }),
    'All three restart.': each((run, { fromMs }) =>
      expect(run.ids.filter((id) => run.state(id, fromMs)?.process !== 'running')).toEqual([]),
    ),
    'Every request that had to wait now succeeds.': each((run, { fromMs, toMs }) => {
      expect(run.recording.requests?.filter(({ sentMs, endedMs }) => sentMs < fromMs && (endedMs ?? 0) > fromMs)).toHaveLength(3);
      expect(failed(run, toMs - 200)).toEqual([]);
    }),
  },
  'split-brain': {
    'A partition cuts off the leader and n1.': each((run) =>
      expect(run.notes[0]).toBe(`Cut off n${run.leader(2299)}, n1 from the others`),
    ),
    'They append the next entry, but two of five cannot commit it.': each((run, { fromMs, toMs }) => {
      expect(run.holders(run.commit(fromMs) + 1, toMs)).toEqual([1, run.leader(fromMs)]);
      expect(run.commit(toMs)).toBe(run.commit(fromMs));
    }),
    'The old leader steps down, and the other three elect a new one.': each((run, { fromMs, toMs }) => {
      expect(run.leaders(fromMs)).toEqual([run.leader(2299)]);
      expect([1, run.leader(2299)]).not.toContain(run.leader(toMs));
    }),
    'In Multi-Paxos both call themselves leader for a moment, which does no harm.': ({ paxos, fromMs }) =>
      expect(paxos.leaders(paxos.elections(fromMs)[0]?.atMs ?? 0)).toHaveLength(2),
    'The client finds the majority, which commits its requests.': each((run, { toMs }) => {
      const answered = run.recording.requests?.filter(({ sentMs, endedMs }) => sentMs > 2300 && (endedMs ?? toMs) < toMs) ?? [];
      expect(answered.length).toBeGreaterThan(3);
      expect(failed(run, toMs)).toEqual([]);
    }),
    'The minority commits nothing.': each((run, { toMs }) => {
      for (const id of [1, run.leader(2299)]) expect(run.state(id, toMs - 1)?.commit).toBe(run.commit(2300));
    }),
    'The partition heals.': each((run, { fromMs }) => expect(run.recording.cuts.at(-1)).toEqual({ atMs: fromMs, blocked: [] })),
    'The minority’s uncommitted entries are replaced, and all five logs are equal again.': each((run, { fromMs, toMs }) => {
      const index = run.commit(2300) + 1;
      expect(run.entry(1, index, toMs)).not.toEqual(run.entry(1, index, fromMs - 1));
      const logOf = (id: number) =>
        Array.from({ length: run.commit(toMs - 200) }, (_, i) => run.entry(id, i + 1, toMs)?.checksum);
      expect(logOf(1)).not.toContain(undefined);
      for (const id of run.ids) expect(logOf(id)).toEqual(logOf(1));
    }),
  },
  'catch-up': {
    'n1 was killed at 1.6 s and has missed eight entries.': each((run) => {
      expect([1599, 1600].map((atMs) => run.state(1, atMs)?.process)).toEqual(['running', 'down']);
      expect(run.commit(3500) - (run.state(1, 3499)?.last ?? 0)).toBe(8);
    }),
    'It restarts at 3.5 s.': each((run) =>
      expect([3499, 3500].map((atMs) => run.state(1, atMs)?.process)).toEqual(['down', 'running']),
    ),
    'Raft’s leader sends all eight in one AppendEntries.': ({ raft, fromMs, toMs }) =>
      expect(raft.sent(fromMs, toMs, 'append')).toMatchObject([
        { to: 1, entries: `${raft.commit(3500) - 7}–${raft.commit(3500)} of term 1` },
      ]),
    'In Multi-Paxos n1 accepts a new slot first, which leaves a hole.': ({ paxos, toMs }) => {
      const last = paxos.commit(3500);
      expect([paxos.entry(1, last, toMs), paxos.entry(1, last + 1, toMs)?.kind]).toEqual([undefined, 'command']);
      expect(JSON.parse(paxos.state(1, toMs)?.fields ?? '').holes).toBe(`${last - 7}–${last}`);
    },
    'It then learns the missing values from n4, which is not the leader.': ({ paxos }) => {
      expect(paxos.sent(3500, 4000, 'learn-reply')).toMatchObject([{ from: 4, to: 1 }]);
      expect(paxos.leader(3800)).not.toBe(4);
    },
    'In ZAB n1 finds the leader, accepts its epoch and gets the entries that it lacks (DIFF).': ({ zab }) => {
      const kinds = ['notification', 'cepoch', 'new-epoch', 'ack-epoch', 'diff'];
      expect([...new Set(zab.sent(3500, 4000, ...kinds, 'trunc', 'snap').map(({ kind }) => kind))]).toEqual(kinds);
    },
    'In all three it has caught up within 400 ms, without an election.': each((run) => {
      expect(run.state(1, 3900)?.commit).toBe(run.commit(3900));
      expect(run.elections(1600)).toEqual([]);
    }),
  },
  uncommitted: {
    'The leader loses its links.': each((run) => expect(run.notes[1]).toBe(`Cut off n${run.leader(1950)} from the others`)),
    'One entry still reaches n1, and the next stays in its own log.': each((run) => {
      const [leader, commit] = [run.leader(1950), run.commit(1990)];
      expect([1, 2, 3].map((offset) => run.holders(commit + offset, 2300))).toEqual([[1, leader], [leader], []]);
    }),
    'Neither is committed when it dies, together with n2.': each((run) => {
      expect(run.commit(2300)).toBe(run.commit(1990));
      expect(run.ids.filter((id) => run.state(id, 2300)?.process === 'down')).toEqual([2, run.leader(1950)]);
    }),
    'Every majority now includes n1, so the first entry survives.': each((run) => {
      const index = run.commit(1990) + 1;
      expect(run.ids.filter((id) => run.state(id, 3900)?.process === 'running')).toHaveLength(3);
      expect(run.commit(3900)).toBeGreaterThan(index);
      for (const id of run.ids) expect(run.entry(id, index, 5000)?.checksum).toBe(run.entry(1, index, 2300)?.checksum);
    }),
    'In Raft the other two ask for pre-votes, but n1 still counts on the old leader and ignores them.': ({
      raft,
      fromMs,
      toMs,
    }) => {
      expect(
        senders(raft.sent(fromMs, toMs, 'pre-vote').filter(({ to, receivedMs }) => to === 1 && receivedMs !== null)),
      ).toEqual([4, 5]);
      expect(senders(raft.sent(fromMs, toMs, 'pre-vote-response'))).not.toContain(1);
      expect(raft.state(1, toMs)?.fields).toContain(`"leaderId":"n${raft.leader(1950)}"`);
    },
    'Raft and ZAB elect n1, whose log is the newest, and commit the entry under its old term or epoch.': ({
      raft,
      zab,
      fromMs,
    }) => {
      for (const run of [raft, zab]) {
        expect(run.elections(fromMs)).toMatchObject([{ id: 1 }]);
        for (const id of run.ids) expect(run.entry(id, run.commit(1990) + 1, 5000)?.epoch).toBe('1');
      }
    },
    'Multi-Paxos does not need the newest log at its leader.': ({ paxos }) => expect(paxos.leader(3900)).not.toBe(1),
    'It finds the value in n1’s promise, and proposes it again under the new ballot.': ({ paxos, fromMs }) => {
      const [index, leader] = [paxos.commit(1990) + 1, paxos.leader(3900)];
      const promises = paxos.sent(fromMs, 3900, 'promise').filter(({ entries }) => entries !== '');
      expect(promises).toMatchObject([{ from: 1, to: leader, entries: `${index} of ballot ${paxos.state(1, 1950)?.epoch}` }]);
      expect(paxos.entry(1, index, 3900)?.epoch).toBe(paxos.state(leader, 3900)?.epoch);
    },
    'The old leader returns, and its second entry is overwritten; ZAB first tells it to truncate its log (TRUNC).': ({
      all,
      zab,
      fromMs,
      toMs,
    }) => {
      for (const run of all) {
        const second = (atMs: number) => run.entry(run.leader(1950), run.commit(1990) + 2, atMs);
        expect(second(toMs)).not.toEqual(second(fromMs));
        expect(second(toMs)).toEqual(run.entry(1, run.commit(1990) + 2, toMs));
      }
      expect(zab.sent(fromMs, toMs, 'trunc')).toMatchObject([{ to: zab.leader(1950) }]);
    },
    'No request is lost, because the client has sent its own again.': each((run, { toMs }) =>
      expect(failed(run, toMs - 300)).toEqual([]),
    ),
  },
};

test('there are six lessons', () => {
  expect(lessons.map(({ name }) => name)).toEqual(Object.keys(checks));
});

describe.each(lessons)('the lesson $name', ({ name, scenario, steps }) => {
  const sentences = steps.flatMap(({ atMs: fromMs, text }, i) =>
    text.split(/(?<=\.) /u).map((sentence) => ({ sentence, fromMs, toMs: steps[i + 1]?.atMs ?? scenario.seconds * 1000 })),
  );
  let runs: ReturnType<typeof runsOf>;
  beforeAll(() => void (runs = runsOf(scenario)));

  test('is a valid run, and has a check for each sentence', () => {
    expect(scenarioProblem(scenario)).toBeUndefined();
    expect(sentences.map(({ sentence }) => sentence)).toEqual(Object.keys(checks[name] ?? {}));
  });

  test.each(sentences)('$sentence', ({ sentence, fromMs, toMs }) => {
    const check = checks[name]?.[sentence] ?? expect.unreachable();
    check({ ...runs, fromMs, toMs });
  });
});
