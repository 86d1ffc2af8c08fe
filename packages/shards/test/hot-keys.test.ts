import { decodeText } from '@quorate/interface';
import { describe, expect, test } from 'vitest';
import { HotKeyQueue } from '../src/transactions/hot-key-queue.ts';
import { HotKeys } from '../src/transactions/hot-keys.ts';
import { idOf, look, put, TestPartition } from './support/machine.ts';
import { ScriptedSpace, unknown } from './support/scripted-space.ts';

describe('a batch', () => {
  const batch = (partition: TestPartition, ...steps) => partition.apply({ do: 'run', steps, mayGrow: true, isBatch: true });

  test('shows each step what the earlier ones have written, and stores only the last', () => {
    const partition = new TestPartition();
    expect(batch(partition, put('a', 'x'), put('a', 'if absent')).is).toBe('failed');
    expect(batch(partition, put('a', 'x'), put('b', 'x'), put('a', ''), put('a', 'if absent'), put('b', '')).is).toBe('done');
    expect([partition.get('a'), partition.get('b'), partition.machine.state.lastVersion]).toEqual(['if absent', undefined, 1]);
  });

  test.each([look('a'), put('a', 'y', 0), put('a', 'y', 1)])('fails a step that needs the version of such a record', (step) => {
    expect(batch(new TestPartition(), put('a', 'x'), step)).toMatchObject({ failures: [{ step: 1, cause: 'version' }] });
  });
});

describe('the queue for hot keys', () => {
  function queueing() {
    const space = new ScriptedSpace();
    const queue = new HotKeyQueue(space, new HotKeys(space.node), () => () => {});
    const ends: Record<string, string> = {};
    const add = (name: string, steps: object[], timeoutMs = 5000) =>
      queue.add({
        steps: steps.map((step) => ({ space: 1, ...step })),
        bytes: 100,
        until: { deadlineMs: space.node.nowMs + timeoutMs },
        done(error, outcome) {
          const refusal = outcome?.failures && `refused for ${decodeText(outcome.failures[0].bytes)}`;
          ends[name] = error ? `${error.code} ${error.outcome}` : (refusal ?? `${outcome.results.length} results`);
        },
      });
    const prepares = () => space.sent.filter((message) => message === 'prepare 1').length;
    return { space, queue, ends, add, prepares };
  }
  const both = (text: string) => [put('a', text), put('z', text)];

  test('commits the calls that have gathered in one transaction', () => {
    const { space, ends, add, prepares } = queueing();
    add('first', both('1'));
    add('second', [...both('2'), put('b', '2', 0)]);
    add('third', [put('z', '3')]);
    space.node.advance(100);
    expect([ends, space.get('a', 'b', 'z'), prepares()]).toEqual([
      { first: '2 results', second: '3 results', third: '1 results' },
      ['2', '2', '3'],
      1,
    ]);
  });

  test('refuses only the call that is refused on its own', () => {
    const { space, ends, add } = queueing();
    space.partitions[1].run(put('b', 'old'));
    add('refused', [put('b', 'if absent'), put('z', 'lost')]);
    add('accepted', [put('a', 'new'), put('z', 'if absent')]);
    add('other', [put('a', 'newer'), put('y', 'new')]);
    space.node.advance(1000);
    expect(ends).toEqual({ refused: 'refused for old', accepted: '2 results', other: '2 results' });
    expect(space.get('z')).toEqual(['if absent']);
  });

  test('repeats no call of a batch whose outcome is unknown', () => {
    const { space, ends, add, prepares } = queueing();
    for (const message of ['prepare 1', 'ask 1']) space.on(message, () => unknown(), Infinity);
    for (const name of ['first', 'second']) add(name, both(name));
    space.node.advance(6000);
    expect([ends, prepares()]).toEqual([{ first: expect.stringMatching(/unknown/u), second: ends['first'] }, 1]);
  });

  test('does not let a call for a key that stays locked fail the others', () => {
    const { space, ends, add } = queueing();
    space.partitions[1].prepare(idOf(1), put('b', 'locked'));
    add('stuck', [put('b', 'x'), put('z', 'x')]);
    add('free', both('free'));
    space.node.advance(6000);
    expect(ends).toEqual({ stuck: 'E_CONFLICT not-applied', free: '2 results' });
  });

  test('sends waiting calls away at their timeout, and when the node stops', () => {
    const { space, queue, ends, add } = queueing();
    space.on('prepare 1', () => undefined);
    add('running', both('1'));
    space.node.advance(10);
    add('brief', both('2'), 100);
    add('waiting', both('3'));
    space.node.advance(100);
    queue.stop();
    space.node.advance(10);
    expect(ends).toEqual({ brief: 'E_CONFLICT not-applied', waiting: 'E_STOPPED not-applied' });
  });
});
