import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { encodeText } from '@quorate/interface';
import type { Config } from '@quorate/interface';
import { decodeList, encodeJson, maxNameLength } from '../../src/directory/commands.ts';
import type { Command } from '../../src/directory/commands.ts';
import { DirectoryMachine } from '../../src/directory/directory-machine.ts';
import { replicaUrl } from '../../src/identifiers.ts';

/** Applies an entry, and returns for each command its group or the code of its refusal. */
function applyBytes(machine: DirectoryMachine, entry: Uint8Array): unknown[] {
  let results: readonly unknown[] = [];
  const stamp = { ordinal: machine.ordinal + 1, index: 0, clusterMs: 0, wallMs: 0 };
  machine.apply(entry, stamp, { awaited: true, reply: (bytes) => void (results = decodeList(bytes)), emit() {} });
  return results.map((result) => (result as { code?: string }).code ?? result);
}

const apply = (machine: DirectoryMachine, ...commands: Command[]): unknown[] => applyBytes(machine, encodeJson(commands));
const create = (name: string, machine = 'm'): Command => ({ do: 'create', name, machine, placement: {} });
const announce = (id: number, incarnation = 1): Command => {
  return { do: 'announce', id, name: `n${id}`, region: 'r', zone: 'z', machine: `n${id}`, machines: ['m'], incarnation };
};
const outdated = 'E_CHANGE_IN_PROGRESS';

/** Four nodes, and the group 1 at revision 1, whose members 1 to 3 are on the nodes with the same ids. */
function placed(): DirectoryMachine {
  const machine = new DirectoryMachine();
  apply(machine, ...[1, 2, 3, 4].map((id) => announce(id)), create('g'), {
    do: 'place',
    group: 1,
    revision: 0,
    nodes: [3, 2, 1],
  });
  return machine;
}

function configWith(learner: number, id: number): Config {
  const members = [1, 2, 3, learner].map((one) => ({ id: one, name: `n${one}`, peerUrls: [replicaUrl(one, one)], diskId: 'd' }));
  const becomes = { votes: true, leaves: false };
  return {
    id,
    voters: [1, 2, 3],
    learners: [learner],
    members: members.map((one) => (one.id === learner ? { ...one, becomes } : one)),
  };
}

function snapshotOf(machine: DirectoryMachine, chunkBytes: number): Uint8Array[] {
  const reader = machine.snapshot();
  const chunks: Uint8Array[] = [];
  for (let chunk = reader.next(chunkBytes); chunk !== undefined; chunk = reader.next(chunkBytes)) chunks.push(chunk.slice());
  return chunks;
}

function restored(chunks: Uint8Array[], machine = new DirectoryMachine()): DirectoryMachine {
  const sink = machine.restore();
  for (const chunk of chunks) sink.write(chunk);
  sink.finish();
  return machine;
}

const membersOf = (machine: DirectoryMachine, group = 1): number[] =>
  machine.groups
    .get(group)
    ?.replicas.map(({ member }) => member)
    .toSorted() ?? [];

test('a name has one group, and a late drop does not hit its successor', () => {
  const machine = placed();
  const drop: Command = { do: 'drop', group: 1 };
  expect(apply(machine, create('g'), create('g', 'other'), drop, create('g'), drop)).toEqual([
    1,
    'E_GROUP_EXISTS',
    1,
    2,
    'E_NO_GROUP',
  ]);
  expect(apply(machine, create('x'.repeat(maxNameLength + 1)), create(''))).toEqual(['E_USAGE', 'E_USAGE']);
});

test('a replica is dropped only by a report that is newer than its genesis and than the goal', () => {
  const machine = placed();
  const move: Command = { do: 'move', group: 1, revision: 1, keep: [2, 3], add: [4] };
  expect(apply(machine, move, move, { do: 'joined', group: 1, config: configWith(4, 2) })).toEqual([1, outdated, 1]);
  expect(apply(machine, { do: 'joined', group: 1, config: configWith(4, 3) })).toEqual([outdated]);
  apply(machine, { do: 'move', group: 1, revision: 2, keep: [1, 2, 3], add: [] });
  const moved = (revision: number, configId: number): Command => ({
    do: 'moved',
    group: 1,
    revision,
    configId,
    voters: [1, 2, 3],
  });
  expect(apply(machine, moved(3, 1), moved(2, 3))).toEqual([outdated, outdated]);
  expect(membersOf(machine)).toEqual([1, 2, 3, 4]);
  expect(apply(machine, moved(3, 3))).toEqual([1]);
  expect(membersOf(machine)).toEqual([1, 2, 3]);
});

test('a seeded group takes its name only from the expected group, and does not outlive its incarnation', () => {
  const machine = placed();
  const reserve: Command = { do: 'reserve', name: 'g', machine: 'm', placement: {}, node: 4, incarnation: 1 };
  expect(apply(machine, reserve, reserve, { do: 'activate', group: 2 })).toEqual([2, 3, 'E_GROUP_EXISTS']);
  expect(apply(machine, { do: 'activate', group: 2, replaces: 1 }, { do: 'abandon', group: 2 })).toEqual([2, outdated]);
  expect(apply(machine, announce(4, 2), announce(4, 1), reserve)).toEqual([0, 0, outdated]);
  expect([...machine.groups.keys(), machine.named('g')?.id]).toEqual([2, 2]);
});

test('no order of commands reuses a member id, changes a genesis, or is lost in a snapshot', async () => {
  const id = fc.integer({ min: 1, max: 5 });
  const ids = fc.uniqueArray(fc.integer({ min: 1, max: 6 }), { maxLength: 3 });
  const group = fc.integer({ min: 1, max: 2 });
  const revision = fc.integer({ min: 0, max: 3 });
  const of = (kind: string, fields: object) => fc.record({ do: fc.constant(kind), ...fields });
  const command = fc.oneof(
    id.map((node) => announce(node, 2)),
    fc.constantFrom(create('g'), create('ä\n')),
    of('remove', { node: id }),
    of('drain', { node: id, isDraining: fc.boolean() }),
    of('place', { group, revision, nodes: ids }),
    { arbitrary: of('move', { group, revision, keep: ids, add: fc.constantFrom([], [4]), pin: fc.boolean() }), weight: 6 },
    { arbitrary: of('joined', { group, config: fc.constantFrom(configWith(4, 2), configWith(4, 3)) }), weight: 3 },
    of('moved', { group, revision, configId: id, voters: ids }),
    of('reserve', { name: fc.constant('g'), machine: fc.constant('m'), placement: fc.constant({}), node: id, incarnation: id }),
    of('activate', { group, replaces: group }),
    of('move', { group, revision: fc.jsonValue({ maxDepth: 1 }), keep: fc.jsonValue({ maxDepth: 1 }) }),
    fc.constantFrom(null, { do: 'constructor' }, { do: 'joined', group: 1 }),
  );
  const holds = (commands: unknown[]): void => {
    const machine = placed();
    let copy = placed();
    const geneses = new Map<number, unknown>();
    let [before, highest] = [[1, 2, 3], 3];
    for (const one of commands) {
      copy = restored(snapshotOf(copy, 97));
      expect(apply(copy, one as Command)).toEqual(apply(machine, one as Command));
      const replicas = [...machine.groups.values()].flatMap((record) => record.replicas);
      for (const { member, genesis } of replicas) {
        if (!before.includes(member)) expect(member).toBeGreaterThan(highest);
        if (geneses.get(member) !== undefined && geneses.get(member) !== genesis) throw new Error('a genesis has changed');
        geneses.set(member, genesis);
      }
      before = replicas.map(({ member }) => member);
      highest = Math.max(highest, ...before);
    }
    expect([copy.groups, copy.nodes, copy.ordinal, copy.stateHash()]).toEqual([
      machine.groups,
      machine.nodes,
      machine.ordinal,
      machine.stateHash(),
    ]);
  };
  await fc.assert(fc.property(fc.array(command, { minLength: 10, maxLength: 20 }), holds), { numRuns: 15 });
  expect(applyBytes(placed(), encodeText('[{'))).toEqual([]);
});

test('a snapshot is compact, is unaffected by later commands, and is refused if it is cut short', () => {
  const machine = placed();
  for (let group = 2; group <= 200; group++)
    apply(machine, create(`tenant-${group}`), { do: 'place', group, revision: 0, nodes: [1, 2, 3] });
  const [hash, reader, chunks] = [machine.stateHash(), machine.snapshot(), snapshotOf(machine, 4096)];
  expect(chunks.reduce((sum, { length }) => sum + length, 0) / 200).toBeLessThan(130);
  apply(machine, { do: 'drop', group: 200 });
  expect(machine.stateHash()).not.toBe(hash);
  expect(restored(chunks.map(() => reader.next(4096)?.slice() ?? new Uint8Array(0))).stateHash()).toBe(hash);
  expect(
    new Set(
      restored(chunks)
        .groups.get(7)
        ?.replicas.map(({ genesis }) => genesis),
    ).size,
  ).toBe(1);
  expect(() => restored(chunks.slice(0, -1), machine)).toThrow('incomplete');
  expect(machine.groups.size).toBe(199);
});
