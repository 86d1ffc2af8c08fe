import { failure } from '@quorate/interface';
import { afterEach, expect, test, vi } from 'vitest';
import { HostedReplica } from '../../src/replicas/hosted-replica.ts';
import { encodeDescription } from '../../src/replicas/replica-description.ts';
import { ReplicaSet } from '../../src/replicas/replica-set.ts';
import { replicaStorage } from '../../src/replicas/replica-storage.ts';
import { announcement, configOf, ScriptedNode } from '../support/scripted-node.ts';

const stateMachine = { name: 'm', version: 1 };
const stored = { member: 1, group: 1, name: 'g', machine: 'm', stateMachine, genesis: configOf(0, [3, 2, 1]), isSeeded: false };
const reserve = { do: 'reserve', name: 'g', machine: 'm', placement: {}, node: 1, incarnation: 1 };
const drop = { do: 'drop', group: 1 };

afterEach(() => void vi.restoreAllMocks());

/** `after` applies commands, and returns what the node has done since the last call. `sync` completes the oldest creation. */
function open(node: ScriptedNode, descriptions = [], ordinal = 0) {
  const [actions, creations] = [[], []];
  vi.spyOn(HostedReplica.prototype, 'start').mockImplementation(function (this: HostedReplica) {
    this.mayStart = false;
    actions.push(`start ${this.member}`);
  });
  node.options.machines = new Map([['m', () => ({ ...stateMachine, apply() {} })]]);
  node.storage = {
    ordinal,
    replicas: () => descriptions.map(encodeDescription),
    storageOf: () => ({ journal: { close: (done) => done(node.closeFailure) } }),
    createReplica: ({ member }, at, done) => actions.push(`create ${member} at ${at}`) && creations.push(done),
    dropReplica: (member, at, done) => actions.push(`drop ${member} at ${at}`) && done(),
  };
  const replicas = new ReplicaSet(node);
  replicas.load();
  replicas.open();
  const after = (...commands) => {
    for (const command of commands) expect(node.apply(command)).toBeTypeOf('number');
    node.advance(10);
    return actions.splice(0).join();
  };
  return { replicas, after, sync: (problem?: object) => (creations.shift()(problem), after()) };
}

test("a replica is created once, starts when that is durable, and is stored with the directory's ordinal", () => {
  const { after, sync } = open(new ScriptedNode().withGroup());
  expect([after(), after(announcement(2)), sync(), after(announcement(2)), after(drop)]).toEqual([
    'create 1 at 6',
    '',
    'start 1',
    '',
    'drop 1 at 9',
  ]);
});

test('a replica whose creation fails never starts, and a drop waits for the creation', () => {
  const failing = open(new ScriptedNode().withGroup());
  expect([failing.sync(failure('E_CORRUPT', 'bad', 74)), failing.after(drop)]).toEqual(['create 1 at 6', '']);
  const slow = open(new ScriptedNode().withGroup());
  expect([slow.after(drop), slow.sync()]).toEqual(['create 1 at 6', 'drop 1 at 7']);
});

test('a directory that is one command behind the storage neither recreates nor deletes a replica', () => {
  expect(open(new ScriptedNode().withGroup(), [], 7).after()).toBe('');
  expect(open(new ScriptedNode().withGroup(), [], 6).after()).toBe('create 1 at 6');
  const { after } = open(new ScriptedNode(), [stored], 5);
  expect([after(), after({ do: 'create', name: 'other', machine: 'm', placement: {} })]).toEqual(['start 1', 'drop 1 at 5']);
});

test('a replica that was dropped while its node was down never starts', () => {
  expect(open(new ScriptedNode(), [stored]).after()).toBe('drop 1 at 4');
});

test('a replacement on the same node waits for its genesis, and the old replica stays until the move has ended', () => {
  const { after, sync, replicas } = open(new ScriptedNode().withGroup(), [stored]);
  expect(after({ do: 'move', group: 1, revision: 1, keep: [2, 3], add: [1] })).toBe('start 1');
  expect([after({ do: 'joined', group: 1, config: configOf(6, [1, 2, 3], [4]) }), sync()]).toEqual(['create 4 at 8', 'start 4']);
  const [old, next] = [...replicas.all()].map((hosted) => Object.assign(hosted, { state: 'running' }));
  next.staysVoter = true;
  expect([replicas.of(1).member, replicas.wanted(1).member]).toEqual([4, 4]);
  old.isLeader = true;
  expect(replicas.of(1).member).toBe(1);
  expect(after({ do: 'moved', group: 1, revision: 2, configId: 9, voters: [2, 3, 4] })).toBe('drop 1 at 9');
});

test('a seeded replica is never created empty, and starts only once the directory shows it as complete', () => {
  const node = new ScriptedNode();
  const { after, sync, replicas } = open(node);
  expect(after(reserve)).toBe('');
  node.call((done) => replicas.seed(node.directory.groups.get(1), (_storage, _machine, written) => written(), done));
  expect([sync(), after({ do: 'activate', group: 1 })]).toEqual(['create 1 at 5', 'start 1']);
  const restarted = open(new ScriptedNode(), [{ ...stored, isSeeded: true }], 5);
  expect([restarted.after(), restarted.after(reserve), restarted.after(announcement(1, 2))]).toEqual(['', '', 'drop 1 at 6']);
});

test.each(['create', 'write', 'close'])('seeding reports a failure to %s the storage', (step) => {
  const node = new ScriptedNode();
  const { after, sync, replicas } = open(node);
  const problems = { [step]: failure('E_CORRUPT', 'bad', 74) };
  after(reserve);
  node.closeFailure = problems.close;
  const outcome = node.call((done) =>
    replicas.seed(node.directory.groups.get(1), (_storage, _machine, written) => written(problems.write), done),
  );
  sync(problems.create);
  expect(outcome.error).toBe(problems[step]);
});

test("a replica has its node's incarnation, so that it takes no reply that was meant for an earlier run", () => {
  const opened = vi.fn<() => void>();
  replicaStorage({ incarnation: 7, storage: { storageOf: () => ({}) } }, stored).open({ member: 1 }, opened);
  expect(opened.mock.calls).toMatchObject([[{ incarnation: 7 }]]);
});
