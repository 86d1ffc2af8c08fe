import { encodeConfig, failure, packPayloads, placeEntries } from '@quorate/interface';
import { describe, expect, test, vi } from 'vitest';
import { Revival } from '../../src/recovery/revival.ts';
import { serveCensus } from '../../src/recovery/survivors.ts';
import { configOf, notApplied, ScriptedNode, unknown } from '../support/scripted-node.ts';

const three = configOf(5, [1, 2, 3]);
const five = configOf(6, [1, 2, 3, 8, 9]);
const elsewhere = configOf(6, [1, 8, 9]);

/** Revives `g`, whose nodes answer as given or are down. Returns the chosen node, or the code of the error. */
function choice(answers, { from, config = three, arrange, isCanceled } = {}) {
  const node = new ScriptedNode().withGroup();
  for (const id of [2, 3, 4]) node.setUp(id, id in answers);
  node.answer = (id, name, { isThorough, member }) => {
    const given = answers[id] ?? 'gone';
    if (name === 'revive') return { from: `n${id}`, member };
    expect(isThorough).toBe(true);
    if (typeof given === 'string' || given instanceof Error) return given;
    return {
      node: id,
      member: id,
      config,
      active: config,
      pending: [],
      applied: 10,
      round: 1,
      held: 10,
      hasQuorum: false,
      ...given,
    };
  };
  arrange?.(node);
  const { error, result } = node.call(
    (done) => new Revival(node, {}).revive('g', from, { deadlineMs: 250, isCanceled }, done),
    250,
  );
  return error?.code ?? result.from;
}

describe('the choice of a survivor', () => {
  test.each([
    ['one of three is left', { 2: {} }, 'n2'],
    ['another replica has failed', { 2: {}, 3: 'gone' }, 'n2'],
    ['a node is up but slow', { 1: {}, 2: unknown() }, 'E_NOT_READY'],
    ['a node is up but overloaded', { 1: {}, 3: notApplied('E_OVERLOADED') }, 'E_NOT_READY'],
    ['a replica is starting', { 1: {}, 2: 'starting' }, 'E_NOT_READY'],
    ['none is left', {}, 'E_UNAVAILABLE'],
    ['exactly a majority is left', { 1: {}, 2: {} }, 'E_USAGE'],
    ['a survivor reaches a quorum that this node does not', { 1: { hasQuorum: true } }, 'E_USAGE'],
    ['only a learner is left', { 2: { config: configOf(5, [1, 3], [2]) } }, 'E_NOT_CAUGHT_UP'],
    ['a voter of the next configuration is left', { 2: { config: { ...configOf(5, [3]), next: three } } }, 'n2'],
    ['the newest configuration has no quorum', { 1: { held: 11 }, 2: { config: elsewhere } }, 'n1'],
    ['the active configuration has no quorum', { 1: { held: 11 }, 2: { active: elsewhere } }, 'n1'],
    ['a pending configuration has no quorum', { 1: { held: 11 }, 2: { pending: [elsewhere] } }, 'n1'],
    ['a superseded configuration has no quorum', { 1: {}, 2: { pending: [{ ...elsewhere, id: 5 }] } }, 'E_USAGE'],
    [
      'half of a joint configuration has no quorum',
      { 1: { held: 11, config: { ...three, id: 6, next: elsewhere } }, 2: {} },
      'n1',
    ],
  ])('%s', (_case, answers, expected) => expect(choice(answers)).toBe(expected));

  test.each([
    ['a later round beats a longer log', { round: 2 }, { held: 20 }],
    ['a longer log wins within a round', { held: 12, applied: 9 }, { held: 11 }],
    ['committed entries beat a later round', { applied: 11, held: 11 }, { round: 2 }],
    ['more applied entries break a tie', {}, { applied: 9 }],
  ])('%s', (_case, better, worse) => {
    expect(choice({ 1: worse, 2: better }, { config: five })).toBe('n2');
    expect(choice({ 1: better, 2: worse }, { config: five })).toBe('n1');
  });

  test('naming a node overrides the ranking, but no other check', () => {
    const from = 'n1';
    expect(choice({ 1: {}, 2: { held: 20 } }, { from, config: five })).toBe('n1');
    expect(choice({ 1: {}, 2: { hasQuorum: true } }, { from, config: five })).toBe('E_USAGE');
    expect(choice({ 1: {}, 2: unknown() }, { from })).toBe('E_NOT_READY');
    expect(choice({ 2: {} }, { from })).toBe('E_UNAVAILABLE');
  });

  test("goes by the protocol's quorums, a current directory, and the caller's signal", () => {
    expect(choice({ 1: { held: 11 }, 2: {} }, { arrange: (node) => (node.options.core.votersNeeded = () => 3) })).toBe('n1');
    expect(choice({ 1: {} }, { arrange: (node) => (node.onCatchUp = unknown) })).toBe('E_TIMEOUT');
    expect(choice({ 1: {} }, { isCanceled: () => true })).toBe('E_ABORTED');
  });

  test('waits for a joiner only once it has been created', () => {
    const move = (node) => node.apply({ do: 'move', group: 1, revision: 1, keep: [1, 2], add: [4] });
    const join = (node) => move(node) && node.apply({ do: 'joined', group: 1, config: configOf(6, [1, 2, 3], [4]) });
    expect([move, join].map((arrange) => choice({ 1: {}, 4: 'starting' }, { arrange }))).toEqual(['n1', 'E_NOT_READY']);
  });
});

const batch = (first: number, round: number, kind: string, ...payloads: Uint8Array[]) =>
  placeEntries(
    packPayloads(payloads, () => 0),
    first,
    { round, member: 1 },
    kind,
  );
const command = Uint8Array.of(1);
const log = [
  batch(10, 1, 'command', command),
  batch(11, 2, 'command', command, command),
  batch(13, 3, 'config', encodeConfig(five)),
];

/** A replica that has applied the first batch of `log`, and reads one batch at a time. */
function survivor() {
  const node = new ScriptedNode().withGroup();
  const status = {
    config: three,
    applied: 10,
    tenure: 4,
    tokenOffset: 900,
    core: { config: elsewhere, last: 13, commit: 10 },
    role: { epoch: { round: 9 } },
  };
  const chunks = [Uint8Array.of(1), Uint8Array.of(2)];
  const state = {
    index: 10,
    version: 1,
    versionInForce: 2,
    ordinal: 7,
    clusterMs: 70,
    next: () => chunks.shift(),
    close: vi.fn<() => void>(),
  };
  const replica = {
    status: () => structuredClone(status),
    capture: (consistency, _deadlineMs, done) =>
      consistency === 'local' || status.hasQuorum ? done(undefined, state) : done(unknown()),
  };
  const journal = { read: ({ from }, _bytes, done) => done(log.filter(({ first }) => first >= from).slice(0, 1)) };
  node.replicas = { of: () => ({ member: 1, replica, storage: { journal } }) };
  const seeding = { run: (seed, done) => Object.assign(seeding, { seed, done }) };
  serveCensus(node);
  const ask = (name: string, body) => node.call((done) => node.requests.ask(1, name, { group: 1, ...body }, 0, done));
  return { node, status, state, journal, seeding, ask, revival: new Revival(node, seeding) };
}

describe('a survivor', () => {
  test('describes its whole log, with the round of its last entry', () => {
    const { ask, status } = survivor();
    const census = () => ask('census', { isThorough: true }).result;
    expect(census()).toMatchObject({ applied: 10, held: 13, round: 3, pending: [five], config: three, active: elsewhere });
    status.applied = 13;
    expect(census()).toMatchObject({ held: 13, round: 3, pending: [] });
  });

  test.each([true, false])('reports a quorum only if one confirms a read: %s', (hasQuorum) => {
    const { ask, status } = survivor();
    Object.assign(status, { leader: 2, hasQuorum });
    expect(ask('census', { isThorough: true }).result.hasQuorum).toBe(hasQuorum);
  });

  test.each([
    [undefined, 'starting'],
    [{ mayStart: true, state: 'closed' }, 'starting'],
    [{ mayStart: false, state: 'starting' }, 'starting'],
    [{ mayStart: false, state: 'failed' }, 'gone'],
  ])('that is %j counts as %s', (wanted, expected) => {
    const { ask, node } = survivor();
    Object.assign(node.replicas, { of: () => undefined, wanted: () => wanted });
    expect(ask('census', {}).result).toBe(expected);
  });

  test.each([
    ['compacted', 'starting', 'E_COMPACTED'],
    [failure('E_CORRUPT', 'bad', 74), 'gone', 'E_UNAVAILABLE'],
  ])('never takes an unreadable log for an empty one: %j', (found, answer, code) => {
    const { ask, journal } = survivor();
    journal.read = (_range, _bytes, done) => done(found);
    expect([ask('census', { isThorough: true }).result, ask('revive', { member: 1 }).error.code]).toEqual([answer, code]);
  });

  test('hands on its state, its counters and every later entry', () => {
    const { ask, seeding, state } = survivor();
    expect(ask('revive', { member: 2 }).error.code).toBe('E_CHANGE_IN_PROGRESS');
    ask('revive', { member: 1 });
    const initial = {
      version: 1,
      versionInForce: 2,
      ordinal: 7,
      clusterMs: 70,
      tenure: 4,
      tokenOffset: 900,
      entries: log.slice(1),
    };
    expect(seeding.seed).toMatchObject({ replaces: 1, initial, recovery: { cause: 'force' } });
    expect([...seeding.seed.initial.state]).toEqual([Uint8Array.of(1), Uint8Array.of(2)]);
    expect(state.close).not.toHaveBeenCalled();
  });

  test.each([
    [undefined, { result: { applied: 7, unconfirmed: 2 } }],
    [unknown(), { error: { outcome: 'unknown' } }],
    [failure('E_CORRUPT', 'bad', 74), { error: { code: 'E_UNAVAILABLE' } }],
  ])('reports how the copy has ended: %j', (problem, expected) => {
    const { ask, seeding, state, node } = survivor();
    const outcome = ask('revive', { member: 1 });
    seeding.done(problem);
    node.advance();
    expect(outcome).toMatchObject(expected);
    expect(state.close).toHaveBeenCalledOnce();
  });

  test.each([
    ['commits only what was copied', ({ status }) => (status.core.commit = 13), undefined],
    ['commits more than was copied', ({ status }) => (status.core = { commit: 14, last: 14 }), 'E_USAGE'],
    ['elects a leader', ({ status }) => (status.leader = 2), 'E_USAGE'],
    ['is dropped', ({ node }) => node.apply({ do: 'drop', group: 1 }), 'E_CHANGE_IN_PROGRESS'],
  ])('notices during the copy if the old group %s', (_case, change, code) => {
    const parts = survivor();
    parts.ask('revive', { member: 1 });
    change(parts);
    expect(parts.seeding.seed.objection()?.code).toBe(code);
  });

  test('does not take the lost leader that it still names for a new election', () => {
    const { ask, status, seeding } = survivor();
    status.leader = 2;
    ask('revive', { member: 1 });
    expect(seeding.seed.objection()).toBeUndefined();
  });
});
