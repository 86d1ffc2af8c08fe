import { describe, expect, test } from 'vitest';
import { serveVoting, TransactionRecovery } from '../src/transactions/recovery.ts';
import { idOf, look, put } from './support/machine.ts';
import { notApplied, ScriptedSpace, unknown } from './support/scripted-space.ts';

const both = [put('z', 'new'), put('a', 'new')];
const own = { router: 1, incarnation: 1, counter: 1 };
const fail = () => unknown();
const loseReply = (deliver) => deliver() && unknown();
const count = ({ sent }, message: string) => sent.filter((one) => one === message).length;

describe('a router', () => {
  test("commits everywhere, answers in the caller's order, and then lets the partitions forget", () => {
    const space = new ScriptedSpace();
    space.partitions[2].run(put('z', 'old'));
    expect(space.transact(both, 1000).result.results).toMatchObject([{ version: 1 }, { version: 0 }]);
    expect([space.get('a', 'z'), space.remembered, space.voting.size]).toEqual([['new', 'new'], [0, 0], 0]);
  });

  test.each([1, 2])('lets nobody forget while partition %i has not applied the commit', (group) => {
    const space = new ScriptedSpace();
    space.on(`commit ${group}`, fail, Infinity);
    expect([space.transact(both, 9000).result.results.length, space.remembered]).toEqual([2, [1, 1]]);
  });

  test('lets nobody forget if a failed commit is followed by a successful one', () => {
    const space = new ScriptedSpace();
    space.on('commit 1', () => {
      space.client.isStopped = true;
      return unknown();
    });
    space.transact(both, 1000);
    expect(space.remembered).toEqual([1, 1]);
  });

  test.each([
    ['fails', loseReply],
    ['never comes', (deliver) => void deliver()],
  ])('asks for a vote whose reply %s, and does not prepare again', (_case, script) => {
    const space = new ScriptedSpace();
    space.on('prepare 2', script);
    space.on('ask 2', fail);
    expect(space.transact(both, 4000).result.results).toHaveLength(2);
    expect([count(space, 'prepare 2'), space.get('a', 'z')]).toEqual([1, ['new', 'new']]);
  });

  test('starts over under a new id once a delayed prepare is fenced', () => {
    const space = new ScriptedSpace();
    let late;
    space.on('prepare 2', (deliver) => (late = deliver) && unknown());
    expect(space.transact(both).result.results).toMatchObject([{ version: 0 }, { version: 0 }]);
    expect([late().is, space.get('a', 'z')]).toEqual(['fenced', ['new', 'new']]);
  });

  test.each([
    ['is unreachable', () => notApplied()],
    ['was dropped', () => notApplied('E_NO_GROUP')],
    ['may have forgotten the commit', () => ({ is: 'forgotten' })],
  ])('decides nothing if the partition of a lost vote %s', (_case, script) => {
    const space = new ScriptedSpace();
    space.on('prepare 2', loseReply);
    space.on('ask 2', script, Infinity);
    expect(space.transact([look('b'), ...both], 9000).error.outcome).toBe('unknown');
    expect([count(space, 'prepare 1'), space.get('a', 'z')]).toEqual([1, ['blocked', 'blocked']]);
  });

  test('succeeds if a leader has committed before the router learns the vote', () => {
    const space = new ScriptedSpace();
    space.on('prepare 2', (deliver) => deliver() && space.partitions[2].apply({ do: 'commit', id: own }) && unknown());
    expect([space.transact(both).result.results.length, count(space, 'abort 1')]).toEqual([2, 0]);
  });

  test.each([
    [notApplied(), 'E_UNAVAILABLE'],
    [notApplied('E_OVERLOADED'), 'E_OVERLOADED'],
    [{ is: 'shut' }, 'E_NO_SPACE'],
    [{ is: 'full' }, 'E_QUOTA'],
    [{ is: 'too-large' }, 'E_TOO_LARGE'],
    [{ is: 'fenced' }, 'E_CONFLICT'],
  ])('aborts the earlier and the later vote after %j', (answer, code) => {
    const space = new ScriptedSpace(['', 'm', 'x']);
    space.on('prepare 2', () => (space.node.nowMs += 100) && answer, Infinity);
    expect(space.transact([...both, put('m', 'new')], 9000).error).toMatchObject({ code, outcome: 'not-applied' });
    expect(space.get('a', 'm', 'z')).toEqual([undefined, undefined, undefined]);
  });

  test.each(['E_TIMEOUT', 'E_OVERLOADED'])('never repeats a command of one partition that may have run: %s', (code) => {
    const space = new ScriptedSpace();
    space.on('run 1', () => unknown(code));
    expect([space.transact([put('a', 'x')], 9000).error.outcome, space.sent]).toEqual(['unknown', ['run 1']]);
  });

  test('does not take a reply that it cannot decode for a refusal', () => {
    const space = new ScriptedSpace();
    space.node.router.submit = (...given) => given.at(-1)(undefined, Uint8Array.of(99));
    expect(space.transact([put('a', 'x')]).error).toMatchObject({ code: 'E_VERSION', outcome: 'unknown' });
  });

  test('queues in the order of the keys after two conflicts, and frees its locks if the queue stalls', () => {
    const space = new ScriptedSpace();
    space.on('prepare 1', () => ({ is: 'blocked', key: 'a', ordinal: 0 }), 2);
    space.on(
      'abort 2',
      (deliver) => deliver() && (count(space, 'abort 2') < 2 ? { is: 'ok' } : space.partitions[2].prepare(idOf(1), look('z'))),
      2,
    );
    const outcome = space.transact(both);
    expect([space.sent.slice(-2), space.get('a')]).toEqual([['prepare 1', 'prepare 2'], ['blocked']]);
    space.node.advance(1000);
    expect([space.get('a'), space.partitions[2].machine.state.reservations.all.size]).toEqual([[undefined], 0]);
    space.partitions[2].apply({ do: 'abort', id: idOf(1) });
    space.node.advance(100);
    expect([outcome.result.results.length, space.get('a', 'z')]).toEqual([2, ['new', 'new']]);
  });

  test.each([
    [1, true, 'E_QUOTA'],
    [2, true, 'E_QUOTA'],
    [2, false, undefined],
    [4, true, undefined],
  ])('refuses growth only for a full node that is up and has a replica: %i, %s', (node, isUp, code) => {
    const space = new ScriptedSpace();
    space.node.apply({ do: 'fill', node, isFull: true });
    space.node.setUp(node, isUp);
    expect([space.transact(both).error?.code, space.transact([put('b', 'x')]).error?.code]).toEqual([code, code]);
  });
});

describe('the refusals of a transaction', () => {
  const failedSteps = ({ result }) => result.failures.map(({ step }) => step);
  const absent = { 'a version': (key) => put(key, 'x', 0), 'a function': (key) => put(key, 'if absent') };

  describe.each(Object.entries(absent))('by %s', (_cause, step) => {
    test.each([
      ['one key exists at a time', { a: 'x' }, { a: '', z: 'x' }, [2]],
      ['all keys appear together', {}, { a: 'x', b: 'x', z: 'x' }, [0, 1, 2]],
      ['a key beside a refused one appears', { a: 'x' }, { b: 'x', z: 'x' }, [0, 1, 2]],
    ])('show one moment if %s', (_case, first, second, expected) => {
      const space = new ScriptedSpace();
      const write = (records) =>
        Object.entries(records).map(([key, text]) => space.partitions[key < 'm' ? 1 : 2].run(put(key, text)));
      write(first);
      space.on('prepare 2', (deliver) => space.partitions[1].apply({ do: 'abort', id: own }) && write(second) && deliver());
      expect(failedSteps(space.transact(['a', 'b', 'z'].map(step)))).toEqual(expected);
      expect([space.get('b'), space.remembered]).toEqual([[second.b], [0, 0]]);
    });

    test('give way to a commit if their cause has gone', () => {
      const space = new ScriptedSpace();
      space.partitions[1].run(put('a', 'old'));
      space.on('prepare 2', (deliver) => space.partitions[1].run(put('a', '')) && deliver());
      expect(space.transact(['a', 'z'].map(step)).result.results).toMatchObject([{ version: 0 }, { version: 0 }]);
    });

    test('are found although the keys change between all reads', () => {
      const space = new ScriptedSpace();
      const change = () => [space.partitions[1].run(put('a', 'x')), space.partitions[2].run(put('z', 'x'))];
      change();
      for (const message of ['get 1', 'prepare 1', 'commit 1']) space.on(message, (deliver) => change() && deliver(), Infinity);
      expect(failedSteps(space.transact(['z', 'a'].map(step)))).toEqual([0, 1]);
    });
  });

  test.each(['changes', 'is lost'])('are confirmed again if the dry run %s', (fault) => {
    const space = new ScriptedSpace();
    space.partitions[1].run(put('a', 'x'));
    space.on(
      'run 1',
      (deliver) => space.partitions[1].run(put('a', ''), put('b', 'x')) && (fault === 'changes' ? deliver() : unknown()),
    );
    const { result } = space.transact(['a', 'b', 'z'].map(absent['a function']));
    expect(result.failures).toMatchObject([{ step: 1, cause: 'refused', version: 2 }]);
  });

  test('wait for a step that is locked, which may be the token of a repetition', () => {
    const space = new ScriptedSpace();
    space.partitions[2].prepare(idOf(1), put('z', 'x'));
    const outcome = space.transact([put('a', 'x', 9), put('z', 'x', 0)]);
    space.partitions[2].apply({ do: 'commit', id: idOf(1) });
    space.node.advance(100);
    expect(failedSteps(outcome)).toEqual([0, 1]);
  });
});

describe("a partition's leader", () => {
  /** Partition 1 has prepared a transaction with two others, which are in the given states. */
  function recovering(states: string[], id = idOf(1)) {
    const space = new ScriptedSpace(['', 'm', 'x']);
    for (const [i, state] of ['prepared', ...states].entries()) {
      const partition = space.partitions[i + 1];
      if (state !== 'never')
        partition.apply({ do: 'prepare', id, participants: [1, 2, 3], steps: [put('amx'[i], 'new')], mayGrow: true });
      if (state === 'committed') partition.apply({ do: 'commit', id });
      if (state === 'forgotten') space.on(`ask ${i + 1}`, () => ({ is: state }), Infinity);
      if (state === 'dropped') delete space.partitions[i + 1];
      if (state === 'silent')
        for (const kind of ['ask', 'commit', 'abort']) space.on(`${kind} ${i + 1}`, () => notApplied(), Infinity);
    }
    serveVoting(space);
    new TransactionRecovery(space, { isLeader: true, description: { group: 1 } }, space.partitions[1].machine).wake(0);
    return space;
  }

  test.each([
    ['prepared', 'prepared', 'new', 0],
    ['prepared', 'committed', 'new', 0],
    ['dropped', 'committed', 'new', 0],
    ['silent', 'committed', 'new', 1],
    ['prepared', 'never', undefined, 0],
    ['silent', 'never', undefined, 0],
    ['silent', 'forgotten', undefined, 0],
    ['prepared', 'dropped', undefined, 0],
    ['prepared', 'silent', 'blocked', 1],
    ['dropped', 'silent', 'blocked', 1],
  ])('with participants that are %s and %s leaves the record %s', (one, other, record, remembered) => {
    for (const states of [
      [one, other],
      [other, one],
    ]) {
      const space = recovering(states);
      space.node.advance(12_000);
      expect([...space.get('a'), space.remembered[0]]).toEqual([record, remembered]);
    }
  });

  test('tells a late router that the commit was forgotten, not that it never happened', () => {
    const space = recovering(['prepared', 'prepared']);
    space.node.advance(2000);
    expect([space.get('m', 'x'), space.partitions[2].apply({ do: 'ask', id: idOf(1) }).is]).toEqual([
      ['new', 'new'],
      'forgotten',
    ]);
  });

  test.each([
    ['that is collecting votes', own, 8000],
    ['that has finished', { ...own, counter: 2 }, 1000],
    ['that has restarted', { ...own, incarnation: 0 }, 0],
    ['on another node that has restarted', { router: 2, incarnation: 0, counter: 1 }, 0],
    ['that is down', { ...own, router: 3 }, 0],
  ])('waits for a router %s', (_case, id, waitMs) => {
    const space = recovering(['never', 'never'], id);
    space.voting.add(1);
    space.node.setUp(3, false);
    space.node.advance(waitMs);
    expect(space.get('a')).toEqual(['blocked']);
    space.node.advance(200);
    expect(space.get('a')).toEqual([undefined]);
  });

  test('withdraws a reservation that is no longer renewed', () => {
    const space = recovering(['silent', 'silent']);
    const { reservations } = space.partitions[1].machine.state;
    space.partitions[1].apply({ do: 'run', claim: idOf(2), steps: [put('a', 'x')], mayGrow: true });
    const sizeAfter = (ms: number) => (space.node.advance(ms), reservations.all.size);
    expect([sizeAfter(1900), sizeAfter(300)]).toEqual([1, 0]);
  });
});
