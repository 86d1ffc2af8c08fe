import { emptyRecovered, encodeText, noops } from '@quorate/interface';
import type { CoreInput, CoreSetup, Recovered, SnapshotMeta } from '@quorate/interface';
import { expect, test } from 'vitest';
import { defineProtocol } from '../../src/kit/index.ts';
import type { ProtocolHandlers, ProtocolMember } from '../../src/kit/index.ts';

const messages = { append: { slice: 'slice' }, note: { n: 'count', is: 'boolean' } } as const;
type Member = ProtocolMember<typeof messages, { votedFor: number }>;
type Handlers = ProtocolHandlers<typeof messages>;

const genesis = { id: 0, voters: [1, 2], learners: [], members: [] };
const limits = { uncommittedBytes: 99, windowBytes: 99, windowMessages: 4, memoryBytes: 99, messageBytes: 99, tailBytes: 0 };
const epochOf = (round: number) => ({ round, owner: 0 });
const note = { type: 'note', n: 1, is: true } as const;
const threeOnDisk = { ...emptyRecovered, commit: 3, runs: [{ from: 1, to: 3, epoch: epochOf(1) }] };
const meta: SnapshotMeta = {
  id: 's-9',
  index: 9,
  epoch: epochOf(2),
  ordinal: 0,
  configs: [genesis],
  core: new Uint8Array(0),
  stateMachine: 'm',
  version: 1,
  bytes: 1,
};

/** Starts member 1 with a link to member 2. `turn` gives it one input, and returns the effects. */
function start(handlersOf: (member: Member) => Partial<Handlers>, recovered: Recovered = emptyRecovered) {
  const { core: kindOf, codec } = defineProtocol({
    name: 'trial',
    messages,
    stored: { votedFor: 0 },
    create: (member) => ({ on: { append: ({ slice }) => void member.accept(slice), note() {} }, ...handlersOf(member) }),
  });
  const setup: CoreSetup = { self: 1, incarnation: 1, genesis, recovered, random: () => 0, limits, now: 0, tracing: false };
  const core = kindOf().create(setup);
  const turn = (input: CoreInput<{ type: string }>, now = 0) => {
    core.step(input, now);
    return core.drain(now);
  };
  return { core, codec, turn, first: turn({ type: 'linkUp', peer: 2, link: 7 }) };
}

const streaming = (member: Member): Partial<Handlers> => ({
  linkUp: (peer) => member.stream(peer, 0, (slice) => ({ type: 'append', slice })),
});

test('a message waits for the write of a stored field, which a restart finds again', () => {
  const { first } = start((member) => ({
    linkUp(peer) {
      member.send(peer, note);
      member.stored.votedFor = peer;
    },
  }));
  expect(first.sends).toMatchObject([{ gate: 1, message: note }]);
  const { core } = start(() => ({}), { ...emptyRecovered, hardState: first.write?.hardState });
  expect(core.status().detail).toMatchObject({ stored: { votedFor: 2 } });
});

test('a leader is not ready before its epoch is on disk', () => {
  const { first, turn } = start((member) => ({ linkUp: () => void member.lead(1) }));
  expect(first.role).toMatchObject({ role: 'leader', ready: false });
  expect(turn({ type: 'persisted', write: 1 }).role).toMatchObject({ ready: true });
});

test('a damaged journal read is repeated only after an election timeout', () => {
  const { first, turn } = start(streaming, threeOnDisk);
  expect(first.fetches).toMatchObject([{ fetch: 1, range: { from: 1, to: 3 } }]);
  expect(turn({ type: 'fetched', fetch: 1, entries: [], lost: 'damaged' }).fetches).toEqual([]);
  expect(turn({ type: 'wake' }, 999).fetches).toEqual([]);
  expect(turn({ type: 'wake' }, 1100).fetches).toHaveLength(1);
});

test('metaAt knows the epoch of an entry below a snapshot that was just installed', () => {
  const { core, codec, turn } = start((member) => ({ linkUp: (peer) => member.follow(2, peer) }), threeOnDisk);
  const offer = { type: 'append', slice: { after: 9, epoch: 2, snapshot: meta } };
  expect(codec.decode(codec.encode(offer))).toEqual(offer);
  expect(turn({ type: 'message', from: 2, link: 7, message: offer, entries: [] }).snapshots).toHaveLength(1);
  expect(turn({ type: 'snapshotReceived', meta }).write?.snapshotMark).toBe(meta);
  expect([core.metaAt(2).epoch, core.metaAt(9).epoch]).toEqual([epochOf(1), epochOf(2)]);
});

test('a slice that contradicts a committed entry closes the link, and changes nothing', () => {
  const { turn } = start((member) => ({ linkUp: (peer) => member.follow(2, peer) }), threeOnDisk);
  const message = { type: 'append', slice: { after: 1, epoch: 1 } };
  const effects = turn({ type: 'message', from: 2, link: 7, message, entries: [noops(2, 1, epochOf(2))] });
  expect(effects).toMatchObject({ closes: [{ link: 7 }], write: undefined });
});

test.each([
  ['a message without a slice', note, epochOf(2)],
  ['a slice of a later epoch', { type: 'append', slice: { after: 3, epoch: 2 } }, epochOf(1)],
  ['a slice, if their epoch has an owner', { type: 'append', slice: { after: 3, epoch: 1 } }, { round: 2, owner: 2 }],
])('entries beside %s close the link', (_, message, epoch) => {
  const { turn } = start(() => ({ on: { append() {}, note() {} } }));
  const { closes } = turn({ type: 'message', from: 2, link: 7, message, entries: [noops(4, 1, epoch)] });
  expect(closes).toMatchObject([{ link: 7 }]);
});

test.each([{ configs: [] }, { bytes: -1 }])('the codec refuses the offer of a snapshot with %j', (damage) => {
  const { codec } = start(() => ({}));
  const offer = { type: 'append', slice: { after: 9, epoch: 2, snapshot: { ...meta, ...damage } } };
  expect(codec.decode(codec.encode(offer))).toBeUndefined();
});

test.each([
  [3, []],
  [4, [{ link: 7 }]],
])('of three entries, a peer acknowledges %i, which closes %j', (n, closes) => {
  const { turn } = start(
    (member) => ({ ...streaming(member), on: { append() {}, note: (message, from) => member.acknowledge(from, message.n) } }),
    threeOnDisk,
  );
  const message = { ...note, n };
  expect(turn({ type: 'message', from: 2, link: 7, message, entries: [] }).closes).toMatchObject(closes);
});

test("a forwarded read fails when the leader's link closes", () => {
  const { turn } = start((member) => ({ linkUp: (peer) => member.follow(1, peer) }));
  expect(turn({ type: 'read', context: 5, from: 'leader' }).reads).toEqual([]);
  expect(turn({ type: 'linkDown', peer: 2, link: 7 }).reads).toMatchObject([{ context: 5, index: undefined }]);
});

test('suspectedAt is the time when the leader was lost, however many elections follow', () => {
  const { turn } = start((member) => ({
    linkUp: (peer) => member.follow(1, peer),
    campaign: () => member.elect(member.epoch + 1),
  }));
  expect([10, 20].map((now) => turn({ type: 'campaign' }, now).role)).toMatchObject([
    { role: 'candidate', epoch: epochOf(2), suspectedAt: 10 },
    { role: 'candidate', epoch: epochOf(3), suspectedAt: 10 },
  ]);
});

test('only a member that does not lead is asked to campaign', () => {
  const { core, turn } = start((member) => ({ campaign: () => void member.lead(member.epoch + 1) }));
  turn({ type: 'campaign' });
  turn({ type: 'campaign' });
  expect(core.status().role).toMatchObject({ role: 'leader', epoch: epochOf(1) });
});

test('a member that passes on its log offers a received snapshot at each tick, and not in between', () => {
  const { turn } = start((member) => ({
    linkUp(peer) {
      member.follow(2, peer);
      member.stream(peer, 0, (slice) => ({ type: 'append', slice }));
    },
  }));
  const offer = { type: 'append', slice: { after: 9, epoch: 2, snapshot: meta } };
  turn({ type: 'message', from: 2, link: 7, message: offer, entries: [] });
  const turns = [turn({ type: 'snapshotReceived', meta }), ...[100, 150, 200].map((now) => turn({ type: 'wake' }, now))];
  expect(turns.map(({ sends }) => sends.map(({ message }) => message))).toEqual([[], [offer], [], [offer]]);
});

test('the codec returns what was encoded, and refuses fields of another type', () => {
  const { codec } = start(() => ({}));
  expect(codec.decode(codec.encode(note))).toEqual(note);
  const heads = ['', '7', '["other"]', '["note",-1,true]', '["note",0.5,true]', '["note",1,1]', '["append",[1,1,{}]]'];
  expect(heads.map((head) => codec.decode(encodeText(head)))).toEqual(heads.map(() => undefined));
});

test.each<[string, (member: Member) => unknown]>([
  ['handle its own case', (member) => member.send(1, note)],
  ['field n is not', (member) => member.send(2, { ...note, n: Number.NaN })],
  ['has no field extra', (member) => member.send(2, { ...note, extra: 1 } as typeof note)],
  ['beyond the last entry', (member) => member.commit(1)],
  ['cannot go back', (member) => [member.elect(2), member.follow(1)]],
  ['Lead each epoch once', (member) => [member.lead(1), member.lead(1)]],
  ['holds the slice', (member) => member.stream(2, 0, () => note)],
  ['handler of that message', (member) => member.accept({ after: 0, epoch: 0, entries: [] })],
  ['cannot be stored', (member) => Object.assign(member.stored, { votedFor: undefined })],
  ['is not declared', (member) => Object.assign(member.stored, { other: 1 })],
])('a wrong call gets E_USAGE: %s', (advice, act) => {
  expect(() => start((member) => ({ linkUp: () => void act(member) }))).toThrow(new RegExp(`^E_USAGE: .*${advice}`, 'u'));
});

test.each<[string, object]>([
  ['has no handler', { on: {} }],
  ['would never be called', { onTick() {} }],
  ['synchronous function', { async tick() {} }],
])('wrong handlers get E_USAGE: %s', (advice, handlers) => {
  expect(() => start(() => handlers)).toThrow(new RegExp(`^E_USAGE: .*${advice}`, 'u'));
});

function withQuorums(elect: number, commit: number) {
  const kind = defineProtocol({
    name: 'trial',
    messages: {},
    quorums: () => ({ elect, commit }),
    create: (member) => (member.lead(1), { on: {}, endOfTurn: () => member.commit(member.log.durable) }),
  }).core();
  const setup = { self: 1, incarnation: 1, genesis, recovered: emptyRecovered, random: () => 0, limits, now: 0, tracing: false };
  return { kind, core: kind.create(setup) };
}

test.each([
  [2, 1, [1]],
  [1, 2, []],
])('if %i elect and %i commit, the larger quorum is needed, and the one that commits confirms a read', (elect, commit, read) => {
  const { kind, core } = withQuorums(elect, commit);
  core.drain(0);
  core.step({ type: 'persisted', write: 1 }, 0);
  core.drain(0);
  core.step({ type: 'applied', index: 1 }, 0);
  core.step({ type: 'read', context: 1, from: 'leader' }, 0);
  expect([kind.votersNeeded?.(2), core.drain(0).reads.map(({ index }) => index)]).toEqual([2, read]);
});

test.each([
  [1, 1],
  [3, 1],
  [1.5, 2],
])('quorums of %d and %d among two voters get E_USAGE', (elect, commit) => {
  expect(() => withQuorums(elect, commit)).toThrow(/^E_USAGE: quorums\(2\)/u);
});

test('a member cannot be used outside its handlers', () => {
  const members: Member[] = [];
  start((member) => (members.push(member), {}));
  expect(() => members[0]?.send(2, note)).toThrow(/^E_USAGE: .*outside its handlers/u);
});
