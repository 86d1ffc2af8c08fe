import type { MemberFeatures } from '@quorate/interface';
import type { Hello } from '@quorate/runtime';
import { expect, test } from 'vitest';
import { allFeatures, featureSet, featureTable, settledFeatures } from '../../src/features/feature-table.ts';
import { Features } from '../../src/features/features.ts';
import { featuresIn, withFeatures } from '../../src/features/hello-features.ts';
import { jsonCodec } from '../fixtures/json-codec.ts';
import { configOf } from '../fixtures/sample-era.ts';

const current = featureSet((feature) => feature !== 'learners');
const preview8 = current % 2 ** 17;
const ofThird = (incarnation: number, features: number) => ({ member: 3, incarnation, features });

function hello(member: number, own: number, known: MemberFeatures[] = []): Hello {
  return {
    ...withFeatures({ kind: 'hello', member, incarnation: 1, presence: {}, machine: {} } as Hello, own),
    features: { own, known },
  };
}

/** Member 1 of three, which has met both others in an earlier run. */
function scene(peerFeatures: MemberFeatures[] = [], options: object = {}) {
  const config = configOf(1, 2, 3);
  const identity = { peerDisks: new Map([2, 3].map((id) => [id, `disk-${id}`])), peerFeatures };
  const roster = { config, presences: new Map(), info: (id: number) => config.members.find((info) => info.id === id) };
  const member = {
    options: { self: 1, stateMachine: {}, runtimeCodec: jsonCodec('runtime'), ...options },
    keepsHistory: true,
    identity,
    roster,
  };
  const commandIds = { retentionMs: 0 };
  const features = new Features({ member, apply: { commandIds } } as never);
  features.begin(identity as never);
  return { features, member, commandIds };
}

test('each feature has a bit of its own, and the released bits stay', () => {
  const settled = [0, 1, 2, 3, 7, 8, 9, 11, 15, 16];
  expect(settledFeatures).toBe(settled.reduce((set, bit) => set + 2 ** bit, 0));
  const bits = [...settled, ...allFeatures.map((feature) => featureTable[feature].bit)].toSorted((a, b) => a - b);
  expect(bits).toEqual([...bits.keys()]);
  const byBit = allFeatures.toSorted((a, b) => featureTable[a].bit - featureTable[b].bit);
  expect(byBit.slice(0, 7).join()).toBe('learners,repairs,history,upgradeTrials,stateChecks,stateRepairs,mutations');
});

test('a hello has the fields that Preview 8 reads in place of bits', () => {
  const always = { takesTransfers: true, takesCommandIds: true };
  const optional = { takesLearners: true, takesRepairs: true, takesHistory: true };
  const [full, bare] = [featureSet(() => true), featureSet(() => false)].map((own) => hello(2, own));
  expect([full?.presence, bare?.presence, bare?.takesJoins]).toEqual([{ ...always, ...optional }, always, true]);
});

test('the features of a later release are kept', () => {
  expect(featuresIn({} as Hello)).toBe(0);
  expect(featuresIn(hello(2, current + 2 ** 30))).toBe(current + 2 ** 30);
});

test.each([
  ['nobody remembers it', 'unknown', [], []],
  ['this member remembers it', 'supported', [ofThird(1, current)], []],
  ['a peer remembers it', 'supported', [], [ofThird(1, current)]],
  ['a peer has seen its upgrade', 'supported', [ofThird(1, preview8)], [ofThird(2, current)]],
  ['a peer has seen its rollback', 'lacking', [ofThird(2, current)], [ofThird(3, preview8)]],
  ['a peer has missed its rollback', 'lacking', [ofThird(3, preview8)], [ofThird(2, current)]],
])('if a member is down and %s, a feature is %s', (_title, support, stored, heard) => {
  const { features } = scene(stored);
  features.met(hello(2, current, heard));
  expect([features.supportOf(3, 'idRetention'), features.has(3, 'idRetention')]).toEqual([support, false]);
  expect(features.behind('idRetention')).toEqual(support === 'supported' ? [] : [3]);
});

test('without a record, a member that is down is waited for, unless it has never run or the id of the history is agreed', () => {
  const { features, member } = scene();
  member.identity.peerDisks.delete(3);
  Object.assign(member.roster.config.members[2]!, { diskId: '' });
  const pending = () => features.status().pendingFeatures?.map(({ feature, waitsFor }) => `${feature} ${waitsFor.join()}`);
  expect(pending()).toEqual(['history m2', 'idRetention m2']);
  Object.assign(member, { history: 'aa' });
  expect(pending()).toEqual(['idRetention m2']);
});

test('records are stored only when they change, also after a data directory was put back', () => {
  const { features } = scene([ofThird(7, current)]);
  features.met(hello(3, current));
  expect(features.takeUnstored()).toBeUndefined();
  features.met(hello(3, preview8));
  expect([features.takeUnstored(), features.takeUnstored()]).toEqual([[ofThird(8, preview8)], undefined]);
});

test('a rollback that this member has missed does not outrank the upgrade after it', () => {
  const before = scene([ofThird(1, current)]).features;
  before.met({ ...hello(3, current), incarnation: 2 });
  expect(before.takeUnstored()).toBeUndefined();
  before.met({ ...hello(3, current), incarnation: 3 });
  const { features } = scene([...(before.takeUnstored() ?? [])]);
  features.met(hello(2, current, [ofThird(2, preview8)]));
  expect(features.supportOf(3, 'idRetention')).toBe('supported');
});

test('a hello passes on the records of the current peers only', () => {
  const { features, member } = scene([{ ...ofThird(1, current), member: 8 }]);
  features.met(hello(7, current));
  features.forgetRemoved();
  features.met(
    hello(
      2,
      current,
      [1, 3, 9].map((id) => ({ ...ofThird(1, current), member: id })),
    ),
  );
  const { runtimeCodec } = member.options;
  const sent = runtimeCodec.decode(features.withKnown(runtimeCodec.encode(hello(1, current)))) as Hello;
  expect(sent.features?.known.map((record) => record.member)).toEqual([3, 2]);
});

test('an older member holds a feature back until it is active, and lacks it from then on', () => {
  const { features, commandIds } = scene([ofThird(1, current)]);
  const pending = () => features.status().pendingFeatures?.map(({ feature, waitsFor }) => `${feature} ${waitsFor.join()}`);
  features.met(hello(2, preview8));
  expect(pending()).toEqual(['idRetention m2']);
  expect(features.entryObstacle('idRetention')).toContain('m2 runs an older release');
  expect(features.missingIn(hello(2, preview8))).toBeUndefined();
  commandIds.retentionMs = 1;
  expect([features.entryObstacle('idRetention'), features.missingIn(hello(2, preview8))]).toEqual([undefined, 'idRetention']);
  expect(pending()).toBeUndefined();
});

test('a caller that knows of further members decides in place of the leader', () => {
  const obstacle = (options: object) => scene([], options).features.entryObstacle('idRetention');
  expect(obstacle({})).toContain('m2 has not connected');
  expect(obstacle({ featureObstacle: (feature: string) => `no ${feature}` })).toBe('no idRetention');
});
