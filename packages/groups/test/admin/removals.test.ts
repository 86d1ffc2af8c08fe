import { expect, test } from 'vitest';
import { Admin } from '../../src/admin/admin.ts';
import { notApplied, ScriptedNode, unknown } from '../support/scripted-node.ts';

const drain = (node: number) => ({ do: 'drain', node, isDraining: true });
const lost = { do: 'remove', node: 2 };
const replacing = { do: 'move', group: 1, revision: 1, keep: [1, 3], add: [4] };

test.each([
  ['is down, and leaves exactly a quorum', 3, { isDown: true }, undefined],
  ['is down, and is the second to go', 3, { isDown: true, earlier: [lost] }, 'E_NO_QUORUM'],
  [
    'is down, while the replacement of the first is still joining',
    3,
    { isDown: true, earlier: [lost, replacing] },
    'E_NO_QUORUM',
  ],
  ['is down, like another one', 3, { isDown: true, silent: 2 }, 'E_NO_QUORUM'],
  ['is down, like another one, and is forced out', 3, { isDown: true, silent: 2, force: true }, undefined],
  ['is down, while another replica has failed', 3, { isDown: true, failed: [2] }, 'E_NO_QUORUM'],
  ['is down, and is forced out', 3, { isDown: true, earlier: [lost], force: true }, undefined],
  ['is needed by a larger quorum', 3, { isDown: true, votersNeeded: () => 3 }, 'E_NO_QUORUM'],
  ['is reached only by others', 3, { isDown: true, reachable: [3] }, 'E_USAGE'],
  ['runs, even with force', 3, { force: true }, 'E_USAGE'],
  ['is draining, and has one replica left', 3, { earlier: [drain(3)] }, 'E_USAGE'],
  ['is empty, but could get a replica', 4, {}, 'E_USAGE'],
  ['is drained', 4, { earlier: [drain(4)] }, undefined],
])('the removal of a node that %s', (_case, id, given, code) => {
  const { isDown, earlier = [], reachable = [], failed = [], silent, force, votersNeeded } = given;
  const node = new ScriptedNode().withGroup();
  for (const command of earlier) node.apply(command);
  node.setUp(id, isDown !== true);
  node.options.core.votersNeeded = votersNeeded;
  node.answer = (asked) => (asked === silent ? notApplied() : { isFull: true, leaders: [], failed, others: [], reachable });
  node.directoryReplica.changeMembers = (change, _deadlineMs, done) => {
    if (change.do === 'remove') node.apply({ do: 'remove', node: change.id });
    done();
  };
  const { error } = node.call((done) => new Admin(node).nodes.remove(`n${id}`, { deadlineMs: 1000, force }, done));
  expect([error?.code, node.directory.nodes.has(id)]).toEqual([code, code !== undefined]);
});

test.each([
  [unknown(), 'unknown'],
  [notApplied('E_OVERLOADED'), 'unknown'],
  [notApplied(), undefined],
])('a drop is confirmed only if every running node knows of it: %s', (answer, outcome) => {
  const node = new ScriptedNode().withGroup();
  node.answer = (id) => (id === 4 ? answer : undefined);
  const ended = node.call((done) => new Admin(node).groups.drop('g', { deadlineMs: 1000 }, done));
  expect(['error' in ended, ended.error?.outcome, node.asked[0].body]).toEqual([true, outcome, node.directory.ordinal]);
});

test('a node confirms a change of the directory only once it has applied it, and drops nothing from a stale copy', () => {
  const node = new ScriptedNode().withGroup();
  node.onCatchUp = unknown;
  node.call((done) => new Admin(node).groups.drop('g', { deadlineMs: 1000 }, done));
  const outcome = node.call((done) => node.requests.ask(1, 'catch-up', node.directory.ordinal + 1, 1000, done), 500);
  expect([node.proposed, outcome]).toEqual([[], {}]);
  node.apply(drain(4));
  node.advance(100);
  expect(outcome).toEqual({ result: null });
});
