import { inspect } from 'node:util';
import { memberOptionRules } from '@quorate/member/internal';
import { defaultReplicaLimits } from '@quorate/replica';
import { openNode } from '@quorate/shards';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { defaultNodeLimits } from '../../../../packages/groups/src/limits/node-limits.ts';
import { Cluster, counter } from '../../../../packages/member/test/fixtures/cluster.ts';
import { echoMachine } from '../../../../packages/member/test/fixtures/echo-machine.ts';
import { shardOptionRules } from '../../../../packages/shards/src/shard-options.ts';
import { TestCluster } from '../../../support/node-cluster.ts';

// Each option and argument gets each of these values. It may be accepted, or refused with a code. It must not look like our own bug.

const odd = [
  undefined,
  null,
  true,
  0,
  1,
  -1,
  1.5,
  Number.NaN,
  Number.POSITIVE_INFINITY,
  2 ** 53 - 1,
  7n,
  Symbol('odd'),
  '',
  'é\uD800',
  'x'.repeat(70_000),
  [],
  [null],
  [''],
  {},
  { a: null },
  Object.create(null),
  new Uint8Array(1),
  () => undefined,
];
const named = (value: unknown): string => inspect(value, { maxStringLength: 20 });

let problems: string[] = [];
beforeEach(() => {
  problems = [];
  // Ignored options are reported as warnings.
  const spy = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  onTestFinished(() => spy.mockRestore());
});

/** Runs an attempt, and records an error that has no code or blames the product. Returns undefined if the attempt has failed. */
async function judge(what: string, attempt: () => unknown) {
  try {
    return await attempt();
  } catch (error) {
    const text = `${error?.code} ${error?.message ?? String(error)}`;
    if (!/^(?:E_|undefined E_)/u.test(text) || /E_INTERNAL|invariant/iu.test(text))
      problems.push(`${what}: ${text.slice(0, 200)}`);
    return undefined;
  }
}

function onFailureOf(what: string) {
  return ({ code, text }) => code === 'E_INTERNAL' && problems.push(`${what}: ${text.slice(0, 300)}`);
}

type Variant = [name: string, optionsWith: (value: unknown) => object];

const nested = (name: string, keys: string[], base = {}) =>
  keys.map((key) => [`${name}.${key}`, (value) => ({ [name]: { ...base, [key]: value } })]);
const flat = (keys: string[]) => keys.map((key) => [key, (value) => ({ [key]: value })]);

test('no option of a member ends in an internal error', { tags: 'large' }, async () => {
  const options: Variant[] = [
    ...flat([...Object.keys(memberOptionRules.rules), 'state', 'stateMachine']),
    ...nested('limits', Object.keys(defaultReplicaLimits)),
    ...Object.keys(defaultReplicaLimits.core).map((key) => [
      `limits.core.${key}`,
      (value) => ({ limits: { core: { [key]: value } } }),
    ]),
    ...nested('state', ['name', 'initial', 'apply', 'prepare', 'upgrade', 'version', 'trial'], counter),
    ...nested('members', ['a', 'b'], { a: 'memory://a' }),
    ...nested('selfRepair', ['wiped', 'timeoutMs']),
  ];
  for (const [name, optionsWith] of options)
    for (const value of odd) {
      const what = `${name} = ${named(value)}`;
      const cluster = new Cluster({ onFailure: onFailureOf(what), ...optionsWith(value) }, ['a']);
      const member = await judge(what, () => cluster.open('a'));
      if (member === undefined) continue;
      for (const call of [
        () => member.execute({ add: 1 }, { timeoutMs: 200 }),
        () => member.snapshot({ timeoutMs: 200 }),
        () => member.close(),
      ])
        await judge(what, () => cluster.world.run(call()));
    }
  expect(problems).toEqual([]);
});

const records = { account: { apply: (balance = 0, amount) => ({ record: balance + amount }) } };
const startNodes = (options: object, what: string) =>
  TestCluster.start({
    nodes: { n1: {} },
    start: async (given) => ({ node: await openNode({ ...given, records, onFailure: onFailureOf(what), ...options }) }),
  });

test('no option of a node ends in an internal error', { tags: 'large' }, async () => {
  const own = [
    'name',
    'members',
    'machines',
    'records',
    'engine',
    'region',
    'zone',
    'machine',
    'electionTimeoutMs',
    'healAfterMs',
    'snapshotCount',
    'limits',
  ];
  const options: Variant[] = [
    ...flat([...own, ...Object.keys(shardOptionRules.rules)]),
    ...nested('limits', Object.keys(defaultNodeLimits)),
    ...nested('machines', ['counter']),
    ...nested('records', ['account']),
  ];
  for (const [name, optionsWith] of options)
    for (const value of odd) {
      const what = `${name} = ${named(value)}`;
      const cluster = await judge(what, () => startNodes(optionsWith(value), what));
      if (cluster === undefined) continue;
      const node = cluster.node('n1');
      const soon = { timeoutMs: 300 };
      const calls = [
        async () => (await node.createGroup('g', { machine: 'counter', ...soon })).execute(1, soon),
        async () => (await node.createSpace('s', { records: 'account', ...soon })).execute('k', 1, soon),
        () => node.close(),
      ];
      for (const call of calls) await judge(what, () => cluster.run(call()));
    }
  expect(problems).toEqual([]);
});

const optionNames = ['timeoutMs', 'signal', 'id', 'consistency', 'after', 'onServed'];

/** Returns the argument lists in which one argument, or one field of an argument, is odd. */
function variantsOf(valid: unknown[]): [string, unknown[]][] {
  return valid.flatMap((argument, i) => {
    const isOptions = argument?.constructor === Object;
    const keys = isOptions ? [...new Set([...Object.keys(argument), ...(i === valid.length - 1 ? optionNames : [])])] : [];
    return odd.flatMap((value) => [
      [`argument ${i} = ${named(value)}`, valid.with(i, value)],
      ...keys.map((key) => [`argument ${i}.${key} = ${named(value)}`, valid.with(i, { ...argument, [key]: value })]),
    ]);
  });
}

/** Calls each method with its valid arguments and their variants. Every method of `subject` needs an entry in `calls`. */
async function sweep(
  title: string,
  subject,
  calls: Record<string, unknown[]>,
  advance: (ms: number) => Promise<void>,
  isClosed = false,
) {
  const methods = Object.keys(subject).filter((name) => typeof subject[name] === 'function' && name !== 'close');
  expect(methods.filter((name) => !(name in calls))).toEqual([]);
  for (const name of methods) {
    const variants: [string, unknown[]][] = [['valid', calls[name]], ...(isClosed ? [] : variantsOf(calls[name]))];
    const pending = new Set();
    for (const [what, given] of variants) {
      pending.add(what);
      void judge(`${title}.${name}, ${what}`, () => {
        const result = subject[name](...given);
        const iterator = result?.[Symbol.asyncIterator]?.();
        return iterator === undefined ? result : iterator.next();
      }).then(() => pending.delete(what));
      await advance(5);
    }
    await advance(100);
    if (isClosed && pending.size > 0) problems.push(`${title}.${name} never ends after close`);
  }
}

const soon = { timeoutMs: 100 };
const bytes = Uint8Array.of(1);
const done = () => {};
const whenever = 1e9;
const peer = { name: 'd', peerUrls: ['memory://d'], learner: true };
const ofMembers = {
  ...Object.fromEntries(['status', 'leader', 'takesMore', 'queues'].map((name) => [name, []])),
  ...Object.fromEntries(['ready', 'peers', 'snapshot', 'listMembers'].map((name) => [name, [soon]])),
  events: [{}],
  watch: [done, {}],
  follow: [done, {}],
  subscribe: [done],
  whileLeader: [done, {}],
  transfer: [1],
  transferLeadership: ['b', soon],
  changeProtocol: ['raft', { without: ['b'], ...soon }],
  metrics: [],
  imposeState: [soon],
  addMember: [peer, soon],
  updateMember: ['d', ['memory://e'], soon],
  promoteMember: ['d', soon],
  removeMember: ['d', soon],
  reconfigure: [{ voters: ['a', 'b', 'c'], learners: [], expectedConfigId: undefined }, soon],
  submit: [bytes, whenever, done, false],
  query: [bytes, 'local', whenever, done, done],
  clusterTime: [whenever, done],
  capture: ['local', whenever, done, false],
  changeMembers: [{ do: 'list' }, whenever, done],
};

test.each([
  ['a plain state', {}, { execute: [{ other: 1 }, soon], read: [done, soon] }],
  ['a state machine', { state: undefined, stateMachine: echoMachine }, { execute: [bytes, soon], read: [bytes, soon] }],
])(
  'no argument of a member with %s or of its client, and no call after close, ends in an internal error',
  async (_kind, own, calls) => {
    const cluster = new Cluster({ onFailure: onFailureOf('the member'), state: own.stateMachine ? undefined : counter });
    for (const name of ['a', 'b', 'c']) await cluster.open(name, own.stateMachine && { stateMachine: own.stateMachine() });
    await cluster.roles();
    const member = cluster.get('a');
    const client = cluster.connect(['a'], { bytes: own.stateMachine !== undefined });
    const advance = (ms) => cluster.world.advance(ms);
    const ofClients = {
      ...ofMembers,
      submit: [bytes, whenever, done],
      query: [bytes, { consistency: 'local', deadlineMs: whenever }, done],
    };
    for (const [title, subject, shared] of [
      ['client', client, ofClients],
      ['member', member, ofMembers],
    ]) {
      await sweep(title, subject, { ...shared, ...calls }, advance);
      await cluster.world.run(subject.execute(calls.execute[0]));
      await cluster.world.run(subject.close());
      await sweep(title, subject, { ...shared, ...calls }, advance, true);
    }
    expect(problems).toEqual([]);
  },
);

test('no argument of a node, a group or a space, and no call after close, ends in an internal error', async () => {
  const cluster = await startNodes({}, 'the node');
  const node = cluster.node('n1');
  const [kind, ofAccounts] = [{ machine: 'counter' }, { records: 'account' }];
  const group = await cluster.run(node.createGroup('g', kind));
  const space = await cluster.run(node.createSpace('s', ofAccounts));
  const placement = { replicas: 1, survive: undefined, regions: undefined, leaderRegion: undefined };
  const ofNode = {
    ...Object.fromEntries(['status', 'metrics'].map((name) => [name, []])),
    ...Object.fromEntries(['ready', 'listGroups', 'listNodes', 'listSpaces'].map((name) => [name, [soon]])),
    group: ['g', kind],
    createGroup: ['other', { ...kind, placement, ...soon }],
    setPlacement: ['other', placement, soon],
    move: ['other', { from: 'n1', to: 'n2' }, soon],
    reviveGroup: ['other', { from: undefined, ...soon }],
    dropGroup: ['other', soon],
    drain: ['n2', soon],
    changeProtocol: ['zab'],
    imposeState: ['g', soon],
    undrain: ['n1', soon],
    addNode: [{ name: 'n2', peerUrls: ['sim://n2'] }, soon],
    removeNode: ['n2', { force: false, ...soon }],
    createSpace: ['other', { ...ofAccounts, placement, settings: undefined, splitAt: undefined, ...soon }],
    openSpace: ['s', { ...ofAccounts, ...soon }],
    dropSpace: ['other', { ifUnchanged: undefined, ...soon }],
    transact: [[space.step('k', 1)], soon],
    readTogether: [[space.key('k')], soon],
    snapshot: [[space], soon],
  };
  const ofGroup = { watch: [{ type: 'total' }, {}], execute: [1, soon], read: [done, soon], whileLeader: [done, {}] };
  const ofSpace = {
    ...Object.fromEntries(['info', 'ledRanges'].map((name) => [name, []])),
    execute: ['k', 1, { ifVersion: undefined, ...soon }],
    step: ['k', 1, { ifVersion: undefined }],
    key: ['k'],
    read: ['k', soon],
    scan: [{ from: undefined, to: undefined, prefix: undefined, limit: undefined, reverse: undefined, ...soon }],
    update: [{ settings: 1, placement: undefined }, soon],
    partitions: [soon],
  };
  const advance = (ms) => cluster.advance(ms);
  for (const isClosed of [false, true]) {
    await sweep('group', group, ofGroup, advance, isClosed);
    await sweep('space', space, ofSpace, advance, isClosed);
    await sweep('node', node, ofNode, advance, isClosed);
    if (!isClosed) await cluster.run(node.ready());
    await cluster.run(node.close());
  }
  expect(problems).toEqual([]);
});
