import { describe, expect, test } from 'vitest';
import { DirectoryMachine } from '../../src/directory/directory-machine.ts';
import { assertGroupChange } from '../../src/directory/assert-group-change.ts';
import { announcement, configOf, ScriptedNode } from '../support/scripted-node.ts';

const outdated = 'E_CHANGE_IN_PROGRESS';
const move = { do: 'move', group: 1, revision: 1, keep: [1, 2], add: [4] };
const joined = { do: 'joined', group: 1, config: configOf(6, [1, 2, 3], [4]) };
const moved = { do: 'moved', group: 1, revision: 2, configId: 6, voters: [1, 2, 4] };
const reserve = { do: 'reserve', name: 'g', machine: 'm', placement: {}, node: 4, incarnation: 1 };
const activate = { do: 'activate', group: 2, replaces: 1 };
const space = { do: 'createSpace', name: 's', kind: 'm', placement: {}, settings: 'a', exclusive: false };
const place = { do: 'place', group: 2, revision: 0, nodes: [4] };
const split = (group: number, start: string) => ({ do: 'split', space: 2, group, start });
const halves = [space, split(2, 'm'), { do: 'endSplit', space: 2, group: 3 }];
const drop = { do: 'dropSpace', space: 2, force: false };
const update = { do: 'updateSpace', space: 2, settings: 'b', ifRevision: 1 };
const drain = { do: 'drain', node: 4, isDraining: true };
const fill = { do: 'fill', node: 4, isFull: true };
const remove = (node: number) => ({ do: 'remove', node });

function after(...commands) {
  const node = new ScriptedNode().withGroup();
  for (const command of commands) expect(node.apply(command)).toBeTypeOf('number');
  return node;
}

const contentOf = ({ groups, nodes, spaces }) => structuredClone({ groups, nodes, spaces });

test.each([
  ['a second placing', [], { ...place, group: 1, revision: 1 }, outdated],
  ['placing on no node', [space], { ...place, nodes: [] }, outdated],
  ['placing on a draining node', [space, drain], { ...place, nodes: [1, 4] }, outdated],
  ['a move for an earlier placement', [{ do: 'setPlacement', group: 1, placement: {} }], move, outdated],
  ['a move for a later revision', [], { ...move, revision: 2 }, outdated],
  ['a move of an unplaced group', [space], { ...move, group: 2, revision: 0, keep: [] }, outdated],
  ['a move to no replica', [], { ...move, keep: [], add: [] }, outdated],
  ['a move that keeps a foreign member', [], { ...move, keep: [1, 9] }, outdated],
  ['a move to two replicas on a node', [], { ...move, add: [2] }, outdated],
  ['a move to a draining node that has restarted', [drain, announcement(4, 2)], move, outdated],
  ['a move to a full node that has restarted', [fill, announcement(4, 2)], move, outdated],
  ['a move to a removed node', [remove(4)], move, outdated],
  ['a move to a node without the machine', [{ ...announcement(4), machines: [] }], move, outdated],
  ['a joint genesis', [move], { ...joined, config: { ...joined.config, next: configOf(6, [1, 2, 4]) } }, outdated],
  ['a genesis in which the joiner votes', [move], { ...joined, config: configOf(6, [1, 2, 3, 4]) }, outdated],
  ['a second genesis', [move, joined], { ...joined, config: { ...joined.config, id: 7 } }, outdated],
  ['the end of a move before the join', [move], moved, outdated],
  ['the end of a move in an older configuration', [move, joined], { ...moved, configId: 5 }, outdated],
  ['the end of an earlier move', [move, joined], { ...moved, revision: 1 }, outdated],
  ['the end of a move with an unknown voter', [move, joined], { ...moved, voters: [1, 2, 9] }, outdated],
  ['the end of a move without voters', [move, joined], { ...moved, voters: [] }, outdated],
  ['a reservation of an earlier incarnation', [announcement(4, 2), announcement(4, 1)], reserve, outdated],
  ['a reservation of a removed node', [remove(4)], reserve, 'E_NOT_MEMBER'],
  ['a move of a seeding group', [reserve], { ...move, group: 2, revision: 0, keep: [] }, outdated],
  ['a restore over a group', [reserve], { do: 'activate', group: 2 }, 'E_GROUP_EXISTS'],
  ['a second revival', [reserve, reserve, activate], { ...activate, group: 3 }, 'E_GROUP_EXISTS'],
  ['an activation after a restart', [reserve, announcement(4, 2)], activate, 'E_NO_GROUP'],
  ['an activation after the removal of its node', [reserve, remove(4)], activate, 'E_NO_GROUP'],
  ['a late abandon', [reserve, announcement(4), announcement(3, 2), activate, activate], { do: 'abandon', group: 2 }, outdated],
  ["a group with a partition's name", [], { ...reserve, name: 'partition/9' }, 'E_USAGE'],
  ['the drop of a live partition', [space], { do: 'drop', group: 2 }, 'E_USAGE'],
  ['the placement of one partition', [space], { do: 'setPlacement', group: 2, placement: {} }, 'E_USAGE'],
  ['an exclusive creation', [space, space], { ...space, exclusive: true }, 'E_SPACE_EXISTS'],
  ['a space of another kind', [space], { ...space, kind: 'other' }, 'E_SPACE_EXISTS'],
  ['a creation during a drop', [space, place, drop], space, outdated],
  ['a split during a drop', [space, place, drop], split(2, 'm'), 'E_NO_SPACE'],
  ['an update of an earlier revision', [space, update], update, 'E_CONFLICT'],
  ['a drop of an earlier revision', [space, update], { ...drop, ifRevision: 1 }, 'E_CONFLICT'],
  ["placing for a space's earlier placement", [space, { ...update, placement: { replicas: 3 } }], place, outdated],
  ['a second split of a source', [space, split(2, 'm')], split(2, 'c'), outdated],
  ['a split of a partition that is filling', [space, split(2, 'm')], split(3, 'x'), outdated],
  ['a split at the lowest key', halves, split(3, 'm'), outdated],
  ["a split at the next partition's key", halves, split(2, 'm'), outdated],
  ['a split beyond the range', halves, split(2, 'x'), outdated],
  ['a split of a foreign group', [space], split(1, 'x'), outdated],
])('the directory refuses %s, and changes nothing', (_case, earlier, command, code) => {
  const node = after(...earlier);
  const content = contentOf(node.directory);
  expect([node.apply(command), contentOf(node.directory)]).toEqual([code, content]);
});

test('a move keeps every created replica until it ends', () => {
  const membersAfter = (...commands) =>
    after(move, ...commands)
      .directory.named('g')
      .replicas.map(({ member }) => member);
  const cancel = { ...move, revision: 2, keep: [1, 2, 3], add: [] };
  expect(membersAfter(cancel)).toEqual([3, 2, 1]);
  expect(membersAfter(joined, cancel)).toEqual([3, 2, 1, 4]);
  expect(membersAfter(joined, moved)).toEqual([2, 1, 4]);
  expect(after(move, joined, remove(3), cancel).directory.named('g')).toMatchObject({ origin: [3, 2, 1], goal: [2, 1] });
});

test('an abandoned revival leaves the name with the old group, and a completed one deletes that', () => {
  expect(after(reserve, { do: 'abandon', group: 2 }).directory.named('g').id).toBe(1);
  expect([...after(reserve, activate).directory.groups.keys()]).toEqual([2]);
});

test('a space lasts until its last placed partition is dropped, unless the drop is forced', () => {
  const start = [...halves, place, split(2, 'l'), split(3, 'm\0'), drop];
  const { directory } = after(...start);
  expect([directory.partitionsOf(2).map(({ id }) => id), directory.spaceNamed('s').isDropping]).toEqual([[2], true]);
  for (const last of [
    { do: 'drop', group: 2 },
    { ...drop, force: true },
  ])
    expect(after(...start, last, space).directory.spaceNamed('s').id).toBe(6);
});

test('a snapshot keeps splits, drops, moves, reservations and the ids of what is gone', () => {
  const gone = [reserve, { do: 'abandon', group: 5 }];
  const filling = [space, split(2, 'm'), place, { ...place, group: 3 }, drop];
  const { directory } = after({ ...move, pin: true }, joined, ...filling, reserve, ...gone, drain, fill);
  const [copy, reader] = [new DirectoryMachine(), directory.snapshot()];
  const sink = copy.restore();
  for (let chunk = reader.next(50); chunk !== undefined; chunk = reader.next(50)) sink.write(chunk);
  sink.finish();
  expect([contentOf(copy), copy.partitionsOf(2)]).toEqual([contentOf(directory), directory.partitionsOf(2)]);
  expect(copy.state).toMatchObject({ lastGroup: 5, lastMember: 8, ordinal: directory.ordinal });
});

describe('an assertion stops', () => {
  test.each([
    [{ id: 3 }, 'issued again'],
    [{ id: 2 }, 'one group'],
    [{ revision: 0 }, 'never fall'],
    [{ partition: { start: 'a' } }, 'lowest key'],
    [{ replicas: [] }, 'keep a replica'],
    [{ replicas: [{ member: 2, node: 2 }] }, 'outdate'],
    [{ replicas: [{ member: 3, node: 3 }] }, 'genesis'],
  ])('the change %j', (change, text) => {
    const { directory } = after(space);
    expect(() => assertGroupChange(directory.state, { ...directory.named('g'), ...change })).toThrow(text);
  });
});
