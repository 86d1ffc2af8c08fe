// No feature of this release brings a kind of entry that waits for every member. The next one that does will rely on this behaviour.
import { describe, expect, onTestFinished, test } from 'vitest';
import { envelopeKinds } from '../../src/apply/envelope.ts';
import { allFeatures, featureOfEntry, featureTable } from '../../src/features/feature-table.ts';
import { Cluster, kinds } from '../fixtures/cluster.ts';

/** Adds a feature that ordinary commands need. A member offers it unless it is in `lacking` when it is created. */
function invent() {
  const feature = { lacking: new Set<number>(), isActive: false };
  const name = 'invented' as never;
  const rule = {
    bit: 30,
    ofAll: 'invented commands',
    entries: ['command'],
    isOffered: ({ options }: { options: { self: number } }) => !feature.lacking.has(options.self),
    isActive: () => feature.isActive,
  };
  Reflect.set(featureTable, name, rule);
  (allFeatures as unknown[]).push(name);
  Reflect.set(featureOfEntry, envelopeKinds.command, name);
  onTestFinished(() => {
    Reflect.deleteProperty(featureTable, name);
    (allFeatures as unknown[]).pop();
    Reflect.set(featureOfEntry, envelopeKinds.command, undefined);
  });
  return feature;
}

describe.each(kinds)('with the %s core', (_name, kind) => {
  test.each([1, 3])('an entry is refused while member %i lacks its feature, and that member once it is active', (older) => {
    const feature = invent();
    feature.lacking.add(older);
    const cluster = new Cluster(kind).start();
    cluster.elected();
    cluster.level();
    const newer = cluster.nodes.filter(({ id }) => id !== older);
    const errors = () => newer.map((node) => cluster.wait(cluster.submit(node, 'set a 1')).error);
    const message = expect.stringContaining(`n${older} runs an older release`);
    expect(errors()).toMatchObject(newer.map(() => ({ code: 'E_VERSION', outcome: 'not-applied', message })));

    feature.lacking.clear();
    cluster.crash(older);
    cluster.restart(older);
    cluster.elected();
    cluster.level();
    expect(errors()).toEqual([undefined, undefined]);

    feature.isActive = true;
    feature.lacking.add(older);
    cluster.crash(older);
    cluster.restart(older);
    cluster.world.until(() => cluster.node(older).failures.length > 0, 'the refusal');
    expect(cluster.node(older).failures[0]).toMatchObject({
      code: 'E_VERSION',
      text: expect.stringContaining('invented commands'),
    });
  });
});
