import { decodeText } from '@quorate/interface';
import { describe, expect, test } from 'vitest';
import { PartitionMachine } from '../src/partition/partition-machine.ts';
import { Forwarding } from '../src/transactions/forwarding.ts';
import { HotKeyQueue } from '../src/transactions/hot-key-queue.ts';
import { HotKeys } from '../src/transactions/hot-keys.ts';
import { idOf, look, put, store, TestPartition } from './support/machine.ts';
import { notApplied, ScriptedSpace, unknown } from './support/scripted-space.ts';

/** Each call ends as its error, the causes of its failures, or the records that it has read. */
function calling(space: ScriptedSpace, start: (call: object) => void) {
  const ends: Record<string, string> = {};
  const add = (name: string, steps: object[], timeoutMs = 5000) =>
    start({
      steps: steps.map((step) => ({ space: 1, ...step })),
      bytes: 100,
      until: { deadlineMs: space.node.nowMs + timeoutMs },
      done(error, outcome) {
        const read = outcome?.results?.flatMap(({ bytes }) => (bytes === undefined ? [] : decodeText(bytes)));
        const causes = outcome?.failures?.map(({ cause }) => cause);
        ends[name] = error ? `${error.code} ${error.outcome}` : (causes ?? read).join() || 'done';
      },
    });
  return { space, ends, add };
}

/** So many commands for the partition 1 meet a lock on the key `a`, which is released at once. */
function conflict(space: ScriptedSpace, message: string, times: number): void {
  const lockMeanwhile = (deliver: () => object): object => {
    space.partitions[1].prepare(idOf(1), put('a', 'locked'));
    const reply = deliver();
    space.partitions[1].apply({ do: 'abort', id: idOf(1) });
    return reply;
  };
  space.on(message, lockMeanwhile, times);
}

describe('calls that queue for a key', () => {
  function queueing() {
    const space = new ScriptedSpace();
    const queue = new HotKeyQueue(space, new HotKeys(space.node), () => () => {});
    return calling(space, (call) => queue.add(call));
  }

  test.each([
    ['a conditional write', put('a', 'second', 1), 'done'],
    ['a read', look('a'), 'first'],
  ])('keep their order if %s needs the version that an earlier call writes', (_name, step, expected) => {
    const { space, ends, add } = queueing();
    add('first', [put('a', 'first')]);
    add('second', [step]);
    add('third', [put('a', 'third')]);
    space.node.advance(100);
    expect([ends, space.get('a')]).toEqual([{ first: 'done', second: expected, third: 'done' }, ['third']]);
  });

  test('get the results of their own steps', () => {
    const { space, ends, add } = queueing();
    space.partitions[1].run(put('b', 'of b'), put('c', 'of c'));
    for (const key of ['b', 'c']) add(key, [put('a', key), look(key)]);
    space.node.advance(100);
    expect([ends, space.counters.batched]).toEqual([{ b: 'of b', c: 'of c' }, 2]);
  });

  test('do not share the unknown outcome of a call with a short timeout', () => {
    const { space, ends, add } = queueing();
    const { router, host } = space.node;
    const { submit } = router;
    // The partitions answer after 200 ms.
    router.submit = (name, machine, entry, deadlineMs, done) =>
      submit(name, machine, entry, deadlineMs, (...answer) => {
        const atMs = host.monotonicMs() + 200;
        host.at(Math.min(atMs, deadlineMs), () => (atMs > deadlineMs ? done(unknown()) : done(...answer)));
      });
    add('patient', [put('a', 'patient')]);
    add('brief', [put('a', 'brief')], 100);
    space.node.advance(1000);
    expect([ends, space.get('a')]).toEqual([{ patient: 'done', brief: 'E_CONFLICT not-applied' }, ['patient']]);
  });

  test.each([
    ['one partition, after two conflicts', [], 2],
    ['two partitions', [put('z', 'x')], 0],
  ])('see what the earlier ones have written in %s', (_name, more, conflicts) => {
    const { space, ends, add } = queueing();
    conflict(space, 'run 1', conflicts);
    for (const name of ['first', 'second']) add(name, [put('a', 'if absent'), ...more]);
    space.node.advance(1000);
    expect([ends, space.counters.conflicts]).toEqual([{ first: 'done', second: 'refused' }, conflicts]);
  });
});

describe('a batch', () => {
  const batch = (partition: TestPartition, ...steps) => partition.apply({ do: 'run', steps, mayGrow: true, isBatch: true });

  test('keeps a write although a later step leaves the record as it is', () => {
    const partition = new TestPartition();
    partition.run(put('a', 'old'));
    expect([batch(partition, put('a', ''), put('a', '')).is, partition.get('a')]).toEqual(['done', undefined]);
  });

  test('accepts no command of a generation that an earlier step has ended', () => {
    const fenced = {
      ...store,
      apply: (_record, command, _key, _stamp, { generation }) =>
        Number(decodeText(command)) < generation
          ? { refusal: command }
          : { record: command.slice(), generation: Number(decodeText(command)) },
    };
    const partition = new TestPartition({ machine: new PartitionMachine(fenced) });
    expect([batch(partition, put('a', '2'), put('a', '1')).is, partition.get('a')]).toEqual(['failed', undefined]);
  });
});

describe('a call on a hot key', () => {
  /** The node 2 leads the space, and its request ends with `error`. */
  function forwarded(version: number, error: Error) {
    const space = new ScriptedSpace();
    const { node } = space;
    const forwarding = new Forwarding(
      space,
      () => () => {},
      () => undefined,
    );
    const { ends, add } = calling(space, (call) => forwarding.transact(call));
    node.directory.versionActivated(version);
    node.router.nodeFor = () => 2;
    node.answer = (_node, name) => (name === 'transaction-forward' ? error : undefined);
    conflict(space, 'run 1', 2);
    add('call', [put('a', 'here')]);
    node.advance(1000);
    return [ends['call'], ...space.get('a'), space.counters.forwarded];
  }

  test('runs at its own node only if forwarding it has certainly had no effect', () => {
    expect(forwarded(2, notApplied('E_LINK_LOST'))).toEqual(['done', 'here', 1]);
    expect(forwarded(2, unknown('E_LINK_LOST'))).toEqual(['E_LINK_LOST unknown', undefined, 1]);
  });

  test('is not forwarded while a node may be unable to read a batch', () => {
    expect(forwarded(1, unknown())).toEqual(['done', 'here', 0]);
  });
});
