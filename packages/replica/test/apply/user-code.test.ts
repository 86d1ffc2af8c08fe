import { consensusErrorCodes, encodeText } from '@quorate/interface';
import type { ApplySink, SnapshotReader, SnapshotSink, StateMachine, Tenure } from '@quorate/interface';
import { describe, expect, test } from 'vitest';
import { Cluster, kinds } from '../fixtures/cluster.ts';
import type { Answer, Node } from '../fixtures/cluster.ts';
import { ManualClient } from '../fixtures/manual-client.ts';
import { Register } from '../fixtures/machines/register.ts';
import { slotKind } from '../fixtures/cores/slot-core.ts';

/** A method of plain JavaScript, whose result the compiler does not know. */
type Loose = (...args: never[]) => unknown;

/** Creates registers in which one method is wrong while `broken.is` is true. */
function faulty(broken: { is: boolean }, method: keyof StateMachine, wrong: Loose): () => Register {
  return () => {
    const machine = new Register();
    const right = (machine as unknown as Record<string, Loose | undefined>)[method]?.bind(machine);
    const either = (...args: never[]): unknown => (broken.is ? wrong : right)?.(...args);
    return Object.assign(machine, { [method]: either });
  };
}

const fails = (): never => {
  throw new RangeError('no such thing');
};
// Returns a promise without being async itself, as transpiled async functions do.
const promises = (): unknown => Promise.resolve(new Uint8Array(1));

/** A register that cannot prepare commands that contain "bad". */
class RejectingRegister extends Register {
  private readonly why: string;

  constructor(why = 'no such thing') {
    super();
    this.why = why;
  }

  prepare(command: Uint8Array): Uint8Array {
    if (Buffer.from(command).includes('bad')) throw new RangeError(this.why);
    return command;
  }
}

function errorsOf(node: Node): string[] {
  return node.events.flatMap((event) => (event.type === 'log' && event.level === 'error' ? [event.text] : []));
}

function write(cluster: Cluster, node: Node, count: number): Answer[] {
  return Array.from({ length: count }, (_, i) => cluster.wait(cluster.submit(node, `set k ${i}`)));
}

describe.each(kinds)('over %s', (_name, kind) => {
  test('an apply that throws stops the member and names the entry, which is applied again after a fix', () => {
    const broken = { is: false };
    const cluster = new Cluster(kind, { stateMachine: faulty(broken, 'apply', fails) }).start();
    const leader = cluster.elected();
    write(cluster, leader, 3);
    broken.is = true;
    expect(cluster.wait(cluster.submit(leader, 'set late 1')).error?.outcome).toBe('unknown');
    // The third member remains alone before it can know that the entry is committed.
    const ended = (): Node[] => cluster.nodes.filter(({ failures }) => failures.length > 0);
    cluster.world.until(() => ended().length > 1, 'the next leader to meet the entry');
    for (const { failures } of ended()) {
      expect(failures).toMatchObject([{ code: 'E_STATE_MACHINE', exit: 70 }]);
      expect(failures[0]?.text).toMatch(
        /^apply of the state machine register threw at entry \d+, a command of \d+ bytes: RangeError: no such thing\. Fix .* again\./u,
      );
    }
    broken.is = false;
    for (const { id } of cluster.nodes) cluster.crash(id);
    for (const { id } of cluster.nodes) cluster.recreate(id);
    cluster.start();
    expect(cluster.wait(cluster.query(cluster.elected(), 'late')).text).toBe('1');
  });

  test('a prepare that throws fails only its command, at once and with the same message on leader and follower', () => {
    const cluster = new Cluster(kind, { stateMachine: () => new RejectingRegister() }).start();
    const answers = [cluster.elected(), cluster.follower()].map((node) => {
      const [before, bad, after] = ['set a 1', 'set bad 1', 'set b 1'].map((command) => cluster.submit(node, command, 60_000));
      expect([before, after].map((answer) => answer && cluster.wait(answer).error)).toEqual([undefined, undefined]);
      return bad && cluster.wait(bad, 100).error;
    });
    for (const error of answers) {
      expect(error).toMatchObject({ code: 'E_STATE_MACHINE', outcome: 'not-applied', message: answers[0]?.message });
    }
    expect(cluster.nodes.flatMap(({ failures }) => failures)).toEqual([]);
  });

  test('the reasons of a whole batch that cannot be prepared fit into a frame', () => {
    const limits = { forwardBytes: 4000 };
    const cluster = new Cluster(kind, { stateMachine: () => new RejectingRegister('ü'.repeat(5000)), limits }).start();
    const follower = cluster.follower();
    let longest = 0;
    cluster.network.copies = ({ length }) => {
      longest = Math.max(longest, length);
      return 1;
    };
    const answers = Array.from({ length: 60 }, (_, i) => cluster.submit(follower, `set bad ${i}`, 60_000));
    for (const answer of answers) {
      const { code, message } = cluster.wait(answer, 100).error ?? {};
      expect(code).toBe('E_STATE_MACHINE');
      expect(message).toMatch(/^E_STATE_MACHINE: prepare of /u);
    }
    expect(longest).toBeLessThan(2 * limits.forwardBytes);
  });

  test('an expired read that is retried from its own callback does not block the member', () => {
    const cluster = new Cluster(kind).start(1);
    const { replica } = cluster.node(1);
    const deadlineMs = cluster.world.nowMs + 10;
    let tries = 0;
    const read = (): void => {
      tries += 1;
      if (tries < 10_000) replica.query(encodeText('a'), 'linearizable', deadlineMs, read);
    };
    read();
    const before = replica.status().counters.turns;
    cluster.world.pass(20);
    expect(tries).toBeGreaterThan(1);
    expect(tries).toBeLessThanOrEqual(1 + replica.status().counters.turns - before);
  });

  test('a callback that throws is logged, and does not keep others from their replies', () => {
    const cluster = new Cluster(kind).start();
    const leader = cluster.elected();
    const { replica } = leader;
    replica.subscribe(fails);
    const seen: number[] = [];
    replica.subscribe((events) => void seen.push(events.length));
    replica.submit(encodeText('set a 1'), cluster.world.nowMs + 1000, fails);
    const next = cluster.submit(leader, 'set b 2');
    replica.query(encodeText('a'), 'linearizable', cluster.world.nowMs + 1000, fails);
    expect(cluster.wait(next).error).toBeUndefined();
    expect(cluster.wait(cluster.query(leader, 'a')).text).toBe('1');
    expect(leader.failures).toEqual([]);
    expect(seen).toEqual([1, 1]);
    expect(errorsOf(leader)).toEqual(
      Array.from(
        { length: 4 },
        () => expect.stringMatching(/^an application callback threw an exception: RangeError/u) as string,
      ),
    );
  });
});

describe('a state machine with a mistake in it', () => {
  test.each<[string, Loose, RegExp]>([
    ['throws', fails, /^E_STATE_MACHINE: query of the state machine register threw: RangeError: no such thing\.$/u],
    ['returns a promise', promises, /^E_STATE_MACHINE: query of the state machine register returned a promise\.$/u],
    ['returns a text', () => 'text', /^E_STATE_MACHINE: query .* returned a string, not a Uint8Array\.$/u],
    ['returns nothing', () => undefined, /^E_STATE_MACHINE: query .* returned undefined, not a Uint8Array\.$/u],
  ])('fails only the read whose query %s', (_what, wrong, text) => {
    const broken = { is: false };
    const cluster = new Cluster(slotKind, { stateMachine: faulty(broken, 'query', wrong) }).start();
    const node = cluster.elected();
    write(cluster, node, 2);
    for (const consistency of ['local', 'linearizable'] as const) {
      broken.is = true;
      const { error } = cluster.wait(cluster.query(node, 'k', consistency));
      expect(error).toMatchObject({
        code: 'E_STATE_MACHINE',
        outcome: 'not-applied',
        message: expect.stringMatching(text) as string,
      });
      broken.is = false;
      expect(cluster.wait(cluster.query(node, 'k', consistency)).text).toBe('1');
    }
    expect(node.failures).toEqual([]);
  });

  test('gives a native client the reason, with a code that every client knows', () => {
    const broken = { is: true };
    const cluster = new Cluster(slotKind, { stateMachine: faulty(broken, 'query', fails) }).start();
    const client = new ManualClient(cluster, cluster.elected().id);
    client.send({ kind: 'client-queries', consistency: 'local', first: 1, deadlineMs: 1000, lengths: [1] }, [encodeText('k')]);
    const text = expect.stringMatching(/^E_STATE_MACHINE: query .* no such thing\.\ncause: \{.*"no such thing".*\}$/u) as string;
    expect(client.next(1)).toEqual([{ number: 1, code: consensusErrorCodes.indexOf('E_USAGE') + 1, text }]);
  });

  test.each<[string, Loose, RegExp]>([
    [
      'a text',
      (_command, _stamp, out: ApplySink) => out.reply('text' as never),
      /apply .* replied with a string, not a Uint8Array\./u,
    ],
    ['two replies', (_command, _stamp, out: ApplySink) => [1, 2].map((byte) => out.reply(Uint8Array.of(byte))), /replied twice/u],
  ])('reports %s, and the command takes effect', (_what, wrong, text) => {
    const broken = { is: true };
    const cluster = new Cluster(slotKind, { stateMachine: faulty(broken, 'apply', wrong) }).start();
    const leader = cluster.elected();
    expect(cluster.wait(cluster.submit(leader, 'x')).error).toMatchObject({
      code: 'E_STATE_MACHINE',
      outcome: 'unknown',
      message: expect.stringMatching(text) as string,
    });
    broken.is = false;
    expect(write(cluster, leader, 1)[0]?.error).toBeUndefined();
  });

  test('cannot reply once apply has returned: the reply would be that of the next command', () => {
    let out: ApplySink | undefined;
    const keep = (_command: never, _stamp: never, sink: ApplySink): void => void (out = sink);
    const broken = { is: true };
    const cluster = new Cluster(slotKind, { stateMachine: faulty(broken, 'apply', keep) }).start();
    write(cluster, cluster.elected(), 1);
    expect(() => out?.reply(new Uint8Array(1))).toThrow(/^reply\(\) was called after apply\(\) had returned\./u);
    expect(() => out?.emit({})).toThrow(/^emit\(\) was called after apply\(\) had returned\./u);
  });

  test('stops its member if apply returns a promise', () => {
    const broken = { is: true };
    const cluster = new Cluster(slotKind, { members: 1, stateMachine: faulty(broken, 'apply', promises) }).start();
    const node = cluster.elected();
    cluster.wait(cluster.submit(node, 'x'));
    expect(node.failures).toMatchObject([{ code: 'E_STATE_MACHINE' }]);
    expect(node.failures[0]?.text).toMatch(/^apply .* returned a promise\. .*remove async and await there\.$/u);
  });

  const readerOf =
    (next: Loose): Loose =>
    () => ({ next, close() {} });
  test.each<[string, Loose, RegExp]>([
    ['snapshot throws', fails, /^E_STATE_MACHINE: snapshot .* threw: RangeError/u],
    ['snapshot returns a promise', promises, /^E_STATE_MACHINE: snapshot .* returned a promise/u],
    ['next throws', readerOf(fails), /^E_STATE_MACHINE: .*SnapshotReader\.next .* threw: RangeError/u],
    ['next returns a promise', readerOf(promises), /SnapshotReader\.next .* returned a promise/u],
    ['next returns a string', readerOf(() => 'text'), /SnapshotReader\.next .* returned a string/u],
    [
      'next has no end',
      readerOf(() => new Uint8Array(0)),
      /SnapshotReader\.next .* keeps returning empty chunks instead of undefined/u,
    ],
  ])('continues without a snapshot if %s, and takes one after a fix', (_what, wrong, text) => {
    const broken = { is: true };
    const options = { members: 1, snapshotCount: 5, stateMachine: faulty(broken, 'snapshot', wrong) };
    const cluster = new Cluster(slotKind, options).start();
    const node = cluster.elected();
    write(cluster, node, 30);
    cluster.world.pass(100);
    expect(errorsOf(node)[0]).toMatch(text);
    expect(node.replica.status()).toMatchObject({ state: 'running', snapshot: { index: 0, doing: 'nothing' } });
    broken.is = false;
    write(cluster, node, 30);
    cluster.world.until(() => node.replica.status().snapshot.index > 0, 'a snapshot');
  });

  test('may return larger snapshot chunks than requested', () => {
    const large = 'x'.repeat(700_000);
    const whole = (machine: Register): SnapshotReader => {
      const parts = [encodeText(JSON.stringify({ values: [...machine.values], applied: [] }))];
      return { next: () => parts.pop(), close: () => undefined };
    };
    const stateMachine = (): Register => {
      const machine = new Register();
      return Object.assign(machine, { snapshot: () => whole(machine) });
    };
    const cluster = new Cluster(slotKind, { members: 1, snapshotCount: 5, stateMachine }).start();
    const node = cluster.elected();
    cluster.wait(cluster.submit(node, `set large ${large}`));
    write(cluster, node, 10);
    cluster.world.until(() => node.replica.status().snapshot.index > 0, 'a snapshot');
    cluster.restart(1);
    expect(node.machine.restores).toBe(1);
    expect(node.machine.values.get('large')).toBe(large);
  });

  const sinkOf =
    (sink: Partial<Record<keyof SnapshotSink, Loose>>): Loose =>
    () => ({ write() {}, finish() {}, ...sink });
  test.each<[string, Loose, RegExp]>([
    ['restore throws', fails, /^restore of the state machine register threw: RangeError: no such thing\. Fix/u],
    ['restore returns a promise', promises, /^restore .* returned a promise\. /u],
    ['write throws', sinkOf({ write: fails }), /^SnapshotSink\.write .* threw/u],
    ['write returns a promise', sinkOf({ write: promises }), /^SnapshotSink\.write .* returned a promise/u],
    ['finish throws', sinkOf({ finish: fails }), /^SnapshotSink\.finish .* threw/u],
    ['finish returns a promise', sinkOf({ finish: promises }), /^SnapshotSink\.finish .* returned a promise/u],
  ])('does not start if %s, and starts after a fix', (_what, wrong, text) => {
    const broken = { is: false };
    const options = { members: 1, snapshotCount: 5, stateMachine: faulty(broken, 'restore', wrong) };
    const cluster = new Cluster(slotKind, options).start();
    const node = cluster.elected();
    write(cluster, node, 20);
    cluster.world.until(() => node.replica.status().snapshot.index > 0, 'a snapshot');
    broken.is = true;
    cluster.restart(1);
    expect(node.failures).toMatchObject([{ code: 'E_STATE_MACHINE', text: expect.stringMatching(text) as string }]);
    broken.is = false;
    cluster.restart(1);
    expect(cluster.wait(cluster.query(cluster.elected(), 'k')).text).toBe('19');
  });

  test.each<[string, Loose]>([
    ['throws', fails],
    ['returns a promise', promises],
  ])('keeps its member running if duties %s', (_what, wrong) => {
    const broken = { is: true };
    const cluster = new Cluster(slotKind, { stateMachine: faulty(broken, 'duties', wrong) }).start();
    const leader = cluster.elected();
    expect(write(cluster, leader, 2).map(({ error }) => error)).toEqual([undefined, undefined]);
    expect(errorsOf(leader)[0]).toMatch(/^E_STATE_MACHINE: duties of the state machine register/u);
  });

  test('keeps its member running if the timer of a leader task throws', () => {
    const duties = (tenure: Tenure | undefined): void => void tenure?.at(tenure.now() + 10, fails);
    const cluster = new Cluster(slotKind, { stateMachine: faulty({ is: true }, 'duties', duties) }).start();
    const leader = cluster.elected();
    cluster.world.until(() => errorsOf(leader).length > 0, 'the timer');
    expect(errorsOf(leader)[0]).toMatch(/^E_STATE_MACHINE: a Tenure\.at callback .* threw: RangeError/u);
    expect(write(cluster, leader, 1)[0]?.error).toBeUndefined();
  });
});

test('an onEvent that throws does not end the member', () => {
  const cluster = new Cluster(slotKind).start();
  const leader = cluster.elected();
  Object.defineProperty(leader, 'events', { get: fails });
  expect(write(cluster, leader, 2).map(({ error }) => error)).toEqual([undefined, undefined]);
  cluster.crash(cluster.follower().id);
  cluster.world.until(() => leader.replica.status().counters.callbacksThrew > 0, 'an event');
  expect(leader.replica.status().state).toBe('running');
});
