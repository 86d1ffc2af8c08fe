import { expect, test } from 'vitest';
import { changeVoters, isChanging, sameMembers } from '../../src/controller/change-voters.ts';
import { Mover } from '../../src/controller/mover.ts';
import { replicaUrl } from '../../src/identifiers.ts';
import { configOf, notApplied, ScriptedNode, unknown } from '../support/scripted-node.ts';

const before = configOf(5, [1, 2, 3]);
const joined = configOf(6, [1, 2, 3], [4]);
const marked = (config, votes) => ({
  ...config,
  members: config.members.map((one) =>
    one.id in votes ? { ...one, becomes: { votes: votes[one.id], leaves: !votes[one.id] } } : one,
  ),
});

/** Node 1 leads `g`, which is to have the members `keep` and new ones on `add`. `look` returns the steps that the mover takes. */
function moving(keep: number[], add = [4]) {
  const node = new ScriptedNode().withGroup();
  const status = { links: [2, 3, 4].map((peer) => ({ peer })) };
  const pending = [];
  const change = (step, _deadlineMs, done) => void (node.proposed.push(step), pending.push(done));
  const hosted = {
    member: 1,
    isLeader: true,
    replica: { status: () => status, hooks: { outline: () => status }, changeMembers: change, moveLeader: change },
  };
  node.replicas = { of: () => hosted };
  node.apply({ do: 'move', group: 1, revision: 1, keep, add });
  const mover = new Mover(node);
  const look = (config) => {
    status.config = config;
    mover.check(1);
    node.advance();
    return node.proposed.splice(0);
  };
  return { node, status, hosted, pending, look, join: () => node.apply({ do: 'joined', group: 1, config: joined }) };
}

test('a move is reported only once its last configuration is committed', () => {
  const { look, node } = moving([1, 2]);
  const voters = [2, 1, { name: 'n4', peerUrls: [replicaUrl(4, 4)] }];
  expect(look(configOf(0, [1, 2, 3]))).toEqual([]);
  expect(look(before)).toEqual([{ do: 'reconfigure', voters, learners: [], expectedConfigId: 5 }]);
  expect(look(before)).toEqual([]);
  expect(look(marked(joined, { 3: false, 4: true }))).toMatchObject([{ do: 'joined', config: { id: 6 } }]);
  expect(look({ ...joined, id: 7, next: configOf(7, [1, 2, 4]) })).toEqual([]);
  expect(look(marked(configOf(8, [1, 2, 3, 4]), { 3: false }))).toEqual([]);
  expect(look(configOf(9, [1, 2, 4], [3]))).toMatchObject([{ do: 'reconfigure', learners: [] }]);
  expect(look(configOf(10, [1, 2, 4]))).toEqual([{ do: 'moved', group: 1, revision: 2, configId: 10, voters: [2, 1, 4] }]);
  expect(node.directory.named('g').goal).toBeUndefined();
});

test('a step applies only to the configuration that was read before the directory', () => {
  const { look, node, status } = moving([1, 2]);
  node.onCatchUp = () => void (status.config = configOf(9, [1, 2, 3]));
  expect(look(before)).toMatchObject([{ expectedConfigId: 5 }]);
});

test('a step follows the current goal, and none is taken while that is unknown', () => {
  const { look, node } = moving([1, 2]);
  node.onCatchUp = unknown;
  expect(look(before)).toEqual([]);
  node.onCatchUp = () => void node.apply({ do: 'move', group: 1, revision: 2, keep: [1, 3], add: [] });
  node.advance(500);
  expect(node.proposed).toMatchObject([{ voters: [3, 1] }]);
});

test('a step is not taken if its goal has changed while it waited for room', () => {
  const { look, node } = moving([1, 2]);
  const waiting = [];
  node.memory = { reserve: (_group, _added, done) => waiting.push(done) };
  expect(look(before)).toEqual([]);
  node.apply({ do: 'move', group: 1, revision: 2, keep: [1, 3], add: [] });
  waiting.shift()();
  node.advance(500);
  waiting.shift()?.();
  expect(node.proposed).toMatchObject([{ voters: [3, 1] }]);
});

test("a follower takes no step, nor does a leader whose configuration predates a joiner's", () => {
  const { look, join, hosted } = moving([1, 2]);
  join();
  expect(look(before)).toEqual([]);
  hosted.isLeader = false;
  expect(look(joined)).toEqual([]);
  hosted.isLeader = true;
  expect(look(joined)).toMatchObject([{ voters: [2, 1, 4] }]);
});

test('a member that was removed is never added again, and the voters stay if nobody else is left', () => {
  expect(moving([1, 2, 3], []).look(configOf(7, [1, 2]))).toMatchObject([{ do: 'moved', voters: [2, 1] }]);
  expect(moving([3], []).look(configOf(7, [1, 2]))).toMatchObject([{ do: 'moved', voters: [2, 1] }]);
});

test('a leaving leader keeps its vote until a connected voter that stays can take over', () => {
  const { look, join, status } = moving([2, 3]);
  join();
  status.links = [{ peer: 4 }];
  expect(look(joined)).toMatchObject([{ voters: [3, 2, 4, 1] }]);
  expect(look(marked({ ...joined, id: 7 }, { 4: true }))).toEqual([]);
  status.links = [{ peer: 2 }, { peer: 3 }];
  expect(look(marked({ ...joined, id: 8 }, { 3: false }))).toEqual([{ to: 2 }]);
});

test.each([
  ['E_NO_QUORUM', [], before, [{ do: 'moved', configId: 5, voters: [1, 2, 3] }]],
  ['E_NO_QUORUM', [], joined, [{ do: 'reconfigure', voters: [1, 2, 3] }]],
  ['E_NO_QUORUM', [4], before, []],
  ['E_TIMEOUT', [], before, []],
])('only a removal without a quorum is given up, at the present voters: %s, adding %j', (code, add, config, expected) => {
  const { look, pending, node } = moving([1, 2], add);
  look(config);
  pending[0](notApplied(code));
  expect(node.proposed).toMatchObject(expected);
});

test('a configuration that differs from a settled record is corrected', () => {
  const { look } = moving([1, 2, 3], []);
  look(before);
  for (const config of [joined, configOf(7, [1, 2, 3, 4]), marked(configOf(8, [1, 2, 3]), { 3: false })])
    expect(look(config)).toMatchObject([{ voters: [3, 2, 1], learners: [] }]);
});

test('no member is both a voter and a learner', () => {
  const { hosted, node, status } = moving([1]);
  status.config = joined;
  changeVoters(hosted.replica, { self: 1, config: before, voters: [2], learners: [1, 2, 3] }, 0, () => {});
  expect(node.proposed).toEqual([{ do: 'reconfigure', voters: [2, 1], learners: [3], expectedConfigId: 5 }]);
  expect([sameMembers([1], [1, 2]), sameMembers([1, 3], [1, 2]), isChanging({ ...before, next: joined })]).toEqual([
    false,
    false,
    true,
  ]);
});
