import { ConformanceFailure } from '@quorate/conformance';
import { exploreCore, replayFaults, type FaultKind } from '@quorate/conformance/core';
import type { CoreInput } from '@quorate/interface';
import { multiPaxos } from '@quorate/multi-paxos';
import type { RaftMessage } from '@quorate/raft';
import { expect, test } from 'vitest';
import { brokenSubject, sound, swallowing, type BrokenCore } from './broken-core.ts';
import { timers } from './explored-cores.ts';

type Bug = Omit<BrokenCore, 'what' | 'mustFail'>;
const raftWith = (bug: Bug) => brokenSubject({ what: '', mustFail: [], ...bug }).kind;
const listIn = (failure: string): string => failure.split('"')[1] ?? '';

function failureOf(run: () => unknown): string {
  try {
    run();
  } catch (error) {
    if (error instanceof ConformanceFailure) return error.message;
    throw error;
  }
  throw new Error('no failure was found');
}

const throwingOn = (type: CoreInput<RaftMessage>['type']): Bug => ({
  input: () => (input) => {
    if (input.type === type) throw new Error(`cannot take ${type}`);
    return input;
  },
});
const failsAtThirdStart: Bug = {
  setup: ({ incarnation }) => {
    if (incarnation === 3) throw new Error('third start');
    return {};
  },
};
const sendsBeforeSync: Bug = {
  effects:
    () =>
    ({ sends }) => ({ sends: sends.map((send) => ({ ...send, gate: 0 })) }),
};
const readsOwnCommit: Bug = {
  effects:
    ({ core }) =>
    ({ reads }) => ({ reads: reads.map((read) => ({ ...read, index: core.status().commit })) }),
};
const epoch = { round: 1, owner: 0 };
const reusesEpoch: Bug = {
  status: ({ role }) => ({ role: { ...role, epoch } }),
  effects:
    () =>
    ({ role }) => ({ role: role && { ...role, epoch } }),
};
const ignoresNewLinks: Bug = { input: () => (input) => (input.type === 'linkUp' && input.link > 2 ? undefined : input) };
const altersCommands: Bug = {
  input: () => (input) => {
    // Only the second and last command of a run is altered, so that the probe does not find the bug first.
    if (input.type !== 'message') return input;
    const entries = input.entries.map((entry) =>
      entry.kind === 'command' && entry.body[0]?.[0] === '2'.codePointAt(0)
        ? { ...entry, body: entry.body.map((chunk) => chunk.toReversed()) }
        : entry,
    );
    return { ...input, entries };
  },
};
const appliesOneCommand: Bug = {
  effects: () => {
    let limit = Infinity;
    return ({ commit, appended }) => {
      limit = Math.min(limit, appended[0]?.index ?? Infinity);
      return { commit: { ...commit, index: Math.min(commit.index, limit) } };
    };
  },
};

test.each<[string, FaultKind, Bug, RegExp]>([
  ['sends before it syncs', 'stall', sendsBeforeSync, /power loss".* keep every applied entry/u],
  ['serves stale reads', 'read', readsOwnCommit, /"\+\d+ read \d from leader".* a read index covers/u],
  ['answers no read', 'read', { input: swallowing('read') }, /within 60 election timeouts.* 1 open reads/u],
  ['reuses an epoch', 'transfer', reusesEpoch, /"\+\d+ transfer \d to \d".* at most one ready leader/u],
  ['does not recover from an isolation', 'isolate', ignoresNewLinks, /"\+0 isolate 1".* all members follow one leader/u],
  ['does not recover from a cut', 'cut', ignoresNewLinks, /"\+\d+ cut \d-\d".* all members follow one leader/u],
  ['alters commands', 'lose', altersCommands, /members apply the same entries/u],
  ['applies only one command', 'lose', appliesOneCommand, /"no faults".* all members apply a new entry/u],
  ['throws on a suspicion', 'timeout', throwingOn('suspect'), /"\+\d+ timeout \d": cannot take suspect/u],
  ['throws on a change of voters', 'reconfigure', throwingOn('reconfigure'), /"\+\d+ reconfigure \d at \d": cannot take/u],
  ['throws on a received snapshot', 'snapshot', throwingOn('snapshotReceived'), /"\+\d+ snapshot \d.*": cannot take/u],
  ['throws on a command', 'crash', throwingOn('propose'), /"no faults": cannot take/u],
])('finds a core that %s, and replays the failure', (_, fault, bug, expected) => {
  const failure = failureOf(() => exploreCore(raftWith(bug), { faults: [fault] }));
  expect(failure).toMatch(expected);
  expect(failureOf(() => replayFaults(raftWith(bug), listIn(failure)))).toBe(failure);
});

test('reports the fewest faults that fail, and places no more than the depth', () => {
  const kind = raftWith(failsAtThirdStart);
  expect(exploreCore(kind, { faults: ['crash'], depth: 1, samples: 3 }).placements).toBe(3);
  expect(listIn(failureOf(() => exploreCore(kind, { faults: ['crash'], depth: 5 })))).toBe('+0 crash 1, +0 crash 1');
});

test('random placements depend only on the seed, and can be replayed', () => {
  const kind = raftWith(failsAtThirdStart);
  const sample = (seed: number): string => failureOf(() => exploreCore(kind, { faults: ['crash'], depth: 4, samples: 1, seed }));
  const failure = sample(1);
  expect(sample(1)).toBe(failure);
  expect(sample(2)).not.toBe(failure);
  expect(failureOf(() => replayFaults(kind, listIn(failure)))).toBe(failure);
});

test.each([
  ['lose 1 to 2', []],
  ['delay 1 to 2', ['2']],
  ['slow 1', ['2', '3']],
])('after "%s", the first request for votes arrives late at %j', (fault, late) => {
  const lines: string[] = [];
  replayFaults(sound, `+4 ${fault}`, (line) => void lines.push(line));
  const end = lines.includes('the faults end') ? lines.indexOf('the faults end') : lines.length;
  const receivers = (part: string[]) => [
    ...new Set(part.flatMap((line) => /member (\d): from 1 pre-vote t1/u.exec(line)?.[1] ?? [])),
  ];
  expect(receivers(lines.slice(0, end))).not.toContain('2');
  expect(receivers(lines.slice(end))).toEqual(late);
});

test('the log of a replay includes the restart that fails', () => {
  const lines: string[] = [];
  failureOf(() => replayFaults(raftWith(sendsBeforeSync), 'no faults', (line) => void lines.push(line)));
  expect(lines.join('\n')).toMatch(/\npower loss, after which members \d and \d restart\n0 ms, member \d: linkUp/u);
});

test('restarts all three members if two are no quorum', () => {
  expect(exploreCore(multiPaxos({ ...timers, q1Size: 3, q2Size: 1 }), { depth: 0 }).probes).toBeGreaterThan(0);
});

test('finds a core without failover that applies an entry before a majority has synced it', () => {
  const kind = { ...raftWith(sendsBeforeSync), abilities: { ...sound.abilities, failover: false } };
  expect(failureOf(() => exploreCore(kind, { faults: ['stall'] }))).toContain('durable on a majority');
});

test('refuses invalid options, cores and lists of faults', () => {
  expect(() => exploreCore(sound, { faults: ['flood' as FaultKind] })).toThrow('isolate, cut');
  expect(() => exploreCore(sound, { faults: [] })).toThrow(RangeError);
  expect(() => exploreCore(sound, { depth: -1 })).toThrow('depth');
  expect(() => exploreCore(multiPaxos({ q1Size: 4, q2Size: 2 }))).toThrow('three voters');
  expect(() => exploreCore(multiPaxos as never)).toThrow('needs a CoreKind');
  expect(() => replayFaults(sound, [] as never)).toThrow('one string');
  expect(() => replayFaults(sound, 'isolate 1')).toThrow('must look like');
  expect(() => replayFaults(sound, '+0 isolate 4')).toThrow('use one of isolate 1');
  expect(() => replayFaults(sound, '+999 isolate 1')).toThrow('the run ends');
});
