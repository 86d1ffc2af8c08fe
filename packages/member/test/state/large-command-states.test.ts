import { decodeText, encodeText, type SnapshotReader, type StateMachine } from '@quorate/interface';
import { applicationOf } from '@quorate/replica/internal';
import { describe, expect, it, vi } from 'vitest';
import { commandSnapshot } from '../../src/state/command-snapshot.ts';
import { readNote } from '../../src/state/deploys/snapshot-note.ts';
import { joined } from '../../src/state/joined.ts';
import { ObjectSet } from '../../src/state/object-set.ts';
import { plainMachine } from '../../src/state/plain-machine.ts';
import { maxListItems, maxObjectKeys } from '../../src/state/state-limits.ts';
import { times } from '../fixtures/cluster.ts';

type Part = Record<string, unknown>;
interface State {
  texts: Record<string, { text: string | undefined } | undefined>;
  frozen: object;
  bare: object;
  part: Part;
}
const stamp = { ordinal: 1, index: 1, clusterMs: 0, wallMs: 0 };

/** Its commands are the positions of the changes. */
function machineOf(...changes: ((state: State) => unknown)[]) {
  const machine = plainMachine({ name: 'any', initial: {} as State, apply: (state, i: number) => void changes[i]?.(state) });
  const apply = (i: number): void => machine.apply(encodeText(`${i}`), stamp, { awaited: false } as never);
  const prepare = (i: number): unknown => machine.prepare?.(encodeText(`${i}`), stamp);
  return { machine, apply, prepare };
}

function chunksOf(reader: SnapshotReader): Uint8Array[] {
  const chunks: Uint8Array[] = [];
  for (let chunk = reader.next(10_000); chunk !== undefined; chunk = reader.next(10_000)) chunks.push(chunk);
  return chunks;
}

function restore(machine: StateMachine, chunks: readonly Uint8Array[]): void {
  const sink = machine.restore(1);
  for (const chunk of chunks) sink.write(chunk);
  sink.finish();
}

describe('the snapshot of a state with commands', () => {
  const fill = (count: number) => (state: State) => {
    state.texts = Object.fromEntries(times(count, 0).map((_, i) => [`t${i}`, { text: 'é\n{'.repeat(1000) }]));
    state.frozen = Object.freeze({ list: [] });
    state.bare = Object.create(null);
  };
  const leaveHoles = (state: State) => (state.texts['t0'] = state.texts['t5']!.text = undefined);

  it.each([
    ['is one text up to 1 MiB', 300, true],
    ['is in short lines beyond that', 400, false],
  ])('%s, and keeps what commands can observe', (_, count, isOneText) => {
    const { machine, apply } = machineOf(fill(count), leaveHoles);
    [0, 1].map(apply);
    const [reader, json] = [machine.snapshot(1), JSON.stringify(machine.state())];
    const keys = Object.keys(machine.state().texts);
    apply(0);
    const chunks = chunksOf(reader);
    const text = decodeText(joined(chunks)) ?? '';
    // This is how Preview 8 reads it.
    expect([JSON.stringify(JSON.parse(text)), readNote(text).head]).toEqual([json, undefined]);
    expect(text.split('\n').some(({ length }) => length > 30_000)).toBe(isOneText);

    const copy = machineOf().machine;
    restore(copy, chunks);
    const { texts, frozen, bare } = copy.state();
    expect(applicationOf(copy)?.patches).toMatchObject({ history: 'commands', restoresOneText: isOneText });
    expect(JSON.stringify(copy.state())).toBe(json);
    expect([Object.keys(texts), Object.keys(texts['t5']!)]).toEqual([keys, ['text']]);
    expect([Object.isFrozen(frozen), Object.getPrototypeOf(bare)]).toEqual([true, null]);
    expect(() => restore(copy, chunks.slice(0, -1))).toThrow(SyntaxError);
  });
});

it('a snapshot that is too long for Preview 8 waits until no member has that release', () => {
  const bytesOf = (isUpgraded: boolean, maxOldBytes: number): number => {
    const shape = { isBlank: false, noted: () => ({}), context: { allAreAfterPreview8: () => isUpgraded } };
    return joined(commandSnapshot({ state: ['x'.repeat(2 ** 20)], shape } as never, { note: () => '' } as never, maxOldBytes))
      .length;
  };
  const bytes = bytesOf(true, 0);
  expect(bytesOf(false, bytes)).toBe(bytes);
  expect(() => bytesOf(false, bytes - 1)).toThrow('Upgrade and start all members');
});

it.each([
  ['keys', maxObjectKeys, (count: number) => Object.fromEntries(times(count, 0).entries()), (part: Part) => delete part[0]],
  [
    'items',
    maxListItems,
    (count: number) => Object.assign([], { length: count }),
    (part: Part) => Array.prototype.pop.call(part),
  ],
])(
  'the leader refuses a command that would exceed the limit of %s, but applies one from the log',
  (kind, limit, create, shrink) => {
    const { machine, apply, prepare } = machineOf(
      (state) => Object.assign(state, { part: create(limit - 1) }),
      ({ part }) => (part[limit - 1] = 0),
      ({ part }) => (part[limit] = 0),
      ({ part }) => (part[limit - 1] = 1),
      ({ part }) => shrink(part),
    );
    apply(0);
    machine.memoryUse?.();
    prepare(1);
    apply(1);
    expect(() => prepare(2)).toThrow(`would have ${limit + 1} ${kind}`);
    apply(2);
    machine.memoryUse?.();
    expect(() => [3, 4].map(prepare)).not.toThrow();
  },
);

it('a set of objects may exceed the size of one Set', () => {
  const [set, objects] = [new ObjectSet(2), times(5, 0).map((_, i) => ({ i }))];
  const add = vi.spyOn(Set.prototype, 'add');
  const added = [...objects, ...objects].map((object) => set.add(object));
  const sizes = add.mock.contexts.map((one) => (one as Set<object>).size);
  add.mockRestore();
  expect([added, Math.max(...sizes)]).toEqual([[...times(5, true), ...times(5, false)], 2]);
  for (const i of [0, 4]) set.delete(objects[i]!);
  expect([...set]).toEqual(objects.slice(1, 4));
});
