import { at } from '@quorate/interface';
import type { ClientCommands } from '@quorate/runtime';
import { describe, expect, test } from 'vitest';
import { scenario } from './fixtures/scenario.ts';

const commandFrames = (frames: readonly { kind: string }[]): readonly ClientCommands[] =>
  frames.filter((frame) => frame.kind === 'client-commands') as unknown as ClientCommands[];

describe('the path of a command', () => {
  test('commands of one turn leave in one frame, in order, and are answered', () => {
    const { host, members, cluster, send } = scenario();
    const calls = ['a', 'b', 'c'].map((body) => send(body));
    host.run(50);
    expect(calls.map(({ result }) => result)).toEqual(['#1 a', '#2 b', '#3 c']);
    expect(cluster.applied).toEqual(['a', 'b', 'c']);
    expect(commandFrames(at(members, 0).frames)).toMatchObject([
      { session: 100, first: 1, lowestUnanswered: 1, lengths: [1, 1, 1] },
    ]);
  });

  test('the lowest unanswered sequence number lets the table discard results', () => {
    const { host, members, send } = scenario();
    send('a');
    host.run(50);
    send('b');
    host.run(50);
    expect(commandFrames(at(members, 0).frames)[1]).toMatchObject({ first: 2, lowestUnanswered: 2 });
  });

  test('no more than the window is in flight, the rest follows when answers come', () => {
    const { host, members, send } = scenario({ maxInFlight: 4 });
    const calls = Array.from({ length: 10 }, (_, place) => send(`${place}`));
    host.run(100);
    expect(calls.every(({ result }) => result !== undefined)).toBe(true);
    expect(Math.max(...commandFrames(at(members, 0).frames).map(({ lengths }) => lengths.length))).toBe(4);
  });

  test('the window is bounded in bytes too, and one large command still moves', () => {
    const { host, members, send } = scenario({ maxInFlightBytes: 10 });
    const calls = [send('x'.repeat(30)), send('12345'), send('67890'), send('!')];
    host.run(100);
    expect(calls.every(({ result }) => result !== undefined)).toBe(true);
    expect(commandFrames(at(members, 0).frames).map(({ lengths }) => lengths)).toEqual([[30], [5, 5], [1]]);
  });

  test('a read is answered and never retried as a command', () => {
    const { host, send, ask, cluster } = scenario();
    send('a');
    host.run(20);
    const read = ask('count');
    host.run(20);
    expect(read.result).toBe('1');
    expect(cluster.applied).toEqual(['a']);
  });
});

describe('a link that is lost', () => {
  test('before the command arrived: it is sent again and applied once', () => {
    const { host, transport, cluster, send } = scenario();
    host.run(10);
    transport.delayMs = 10;
    const call = send('a');
    host.run(25);
    transport.cut();
    host.run(500);
    expect(call.result).toBe('#1 a');
    expect(cluster.applied).toEqual(['a']);
  });

  test('after the command was applied and before its answer: the table answers, nothing is applied twice', () => {
    const { host, transport, cluster, members, send } = scenario();
    send('first');
    host.run(20);
    transport.delayMs = 5;
    const call = send('a');
    host.run(1000, () => cluster.applied.length === 2);
    transport.cut();
    host.run(500);
    expect(call.result).toBe('#2 a');
    expect(cluster.applied).toEqual(['first', 'a']);
    expect(commandFrames(at(members, 0).frames).at(-1)).toMatchObject({ first: 2 });
  });

  test('while the session is being opened: another one is opened', () => {
    const { host, transport, cluster, send } = scenario();
    transport.delayMs = 5;
    const call = send('a');
    host.run(1000, () => cluster.sessions.size === 1);
    transport.cut();
    host.run(500);
    expect(cluster.sessions.size).toBe(2);
    expect(call.result).toBe('#1 a');
  });

  test('fails over to the next member and goes on with the same session', () => {
    const { host, transport, members, send, cluster } = scenario({ members: 3 });
    send('a');
    host.run(50);
    expect(transport.connectedTo).toBe(1);
    at(members, 0).reachable = false;
    transport.cut();
    const call = send('b');
    host.run(200);
    expect(transport.connectedTo).toBe(2);
    expect(call.result).toBe('#2 b');
    expect(cluster.sessions.size).toBe(1);
  });

  test('without sessions the outcome is unknown, and the command is not sent again', () => {
    const { host, transport, cluster, send, ask } = scenario({ sessions: false });
    host.run(10);
    transport.delayMs = 5;
    const call = send('a');
    host.run(1000, () => cluster.applied.length === 1);
    transport.cut();
    host.run(500);
    expect(call).toMatchObject({ code: 'E_LINK_LOST', outcome: 'unknown', told: 1 });
    expect(call.text).toContain('Check whether the command took effect before you send it again');
    const count = ask('count');
    host.run(500);
    expect(count.result).toBe('1');
    expect(cluster.applied).toEqual(['a']);
    const next = send('b');
    host.run(500);
    expect(next.result).toBe('#2 b');
  });

  test('a read is retried', () => {
    const { host, transport, ask, members } = scenario();
    host.run(10);
    transport.delayMs = 10;
    const call = ask('count');
    host.run(25);
    transport.cut();
    host.run(500);
    expect(call.result).toBe('0');
    expect(at(members, 0).frames.filter(({ kind }) => kind === 'client-queries')).toHaveLength(1);
  });
});

describe('refusals', () => {
  test('commands refused for overload are retried later, in sequence', () => {
    const { host, members, cluster, send } = scenario();
    let refusals = 3;
    at(members, 0).verdict = () => (refusals-- > 0 ? { do: 'refuse', code: 'E_OVERLOADED' } : { do: 'apply' });
    const calls = ['a', 'b', 'c', 'd', 'e'].map((body) => send(body));
    host.run(1000);
    expect(calls.map(({ result }) => result)).toEqual(['#1 a', '#2 b', '#3 c', '#4 d', '#5 e']);
    expect(cluster.applied).toEqual(['a', 'b', 'c', 'd', 'e']);
  });

  test('a command that was only ever refused times out as not-applied, and the next one reuses its number', () => {
    const { host, members, cluster, send } = scenario();
    at(members, 0).verdict = (body) => (body === 'a' ? { do: 'refuse', code: 'E_OVERLOADED' } : { do: 'apply' });
    const a = send('a', 300);
    const b = send('b', 5000);
    host.run(2000);
    expect(a).toMatchObject({ code: 'E_TIMEOUT', outcome: 'not-applied', told: 1 });
    expect(b.result).toBe('#1 b');
    expect(cluster.applied).toEqual(['b']);
    at(members, 0).verdict = () => ({ do: 'apply' });
    const again = send('a');
    host.run(500);
    expect(again.result).toBe('#2 a');
  });

  test('a permanent error is reported at once, and later commands proceed', () => {
    const { host, members, send } = scenario();
    at(members, 0).verdict = (body) => (body === 'huge' ? { do: 'refuse', code: 'E_TOO_LARGE' } : { do: 'apply' });
    const huge = send('huge');
    const after = [send('b'), send('c')];
    host.run(500);
    expect(huge).toMatchObject({ code: 'E_TOO_LARGE', outcome: 'not-applied' });
    expect(after.map(({ result }) => result)).toEqual(['#1 b', '#2 c']);
  });

  test('nothing is sent after a permanently refused number', () => {
    const { host, members, send } = scenario();
    at(members, 0).verdict = (body) => {
      if (body === 'huge') return { do: 'refuse', code: 'E_TOO_LARGE' };
      return body === 'b' ? { do: 'swallow', applies: false } : { do: 'apply' };
    };
    const [huge] = [send('huge'), send('b')];
    host.run(20);
    expect(huge.code).toBe('E_TOO_LARGE');
    send('c');
    host.run(20);
    const sent = at(members, 0).frames.flatMap((frame) => (frame.kind === 'client-commands' ? frame.lengths : []));
    expect(sent).toHaveLength(2);
  });

  test('a command that times out behind a refused number was never sent, and is not applied', () => {
    const { host, members, send } = scenario();
    at(members, 0).verdict = (body) =>
      body === 'huge' ? { do: 'refuse', code: 'E_TOO_LARGE' } : { do: 'swallow', applies: false };
    const [, sent] = [send('huge'), send('b', 200)];
    host.run(20);
    const unsent = send('c', 100);
    host.run(300);
    expect([sent.outcome, unsent.outcome]).toEqual(['unknown', 'not-applied']);
  });

  test('a member that states no limits gets no request above 16 MiB', () => {
    const { host, send } = scenario();
    const [over, next] = [send('x'.repeat(2 ** 24 + 1)), send('a')];
    host.run(100);
    expect(over).toMatchObject({ code: 'E_TOO_LARGE', outcome: 'not-applied', text: expect.stringContaining('upgrade') });
    const fits = send('x'.repeat(2 ** 24));
    host.run(100);
    expect([next.result, fits.told, fits.code]).toEqual(['#1 a', 1, undefined]);
  });

  test('an unknown outcome is resolved by sending the same sequence again', () => {
    const { host, members, cluster, send } = scenario();
    const verdicts = [
      { do: 'doubt', code: 'E_TIMEOUT', applies: true } as const,
      { do: 'doubt', code: 'E_TIMEOUT', applies: false } as const,
    ];
    at(members, 0).verdict = () => verdicts.shift() ?? { do: 'apply' };
    const calls = [send('a'), send('b'), send('c')];
    host.run(1000);
    expect(calls.map(({ result }) => result)).toEqual(['#1 a', '#2 b', '#3 c']);
    expect(cluster.applied).toEqual(['a', 'b', 'c']);
  });

  test('without a session, an unknown outcome is reported to the caller', () => {
    const { host, members, send } = scenario({ sessions: false });
    at(members, 0).verdict = () => ({ do: 'doubt', code: 'E_LINK_LOST', applies: true });
    const call = send('a');
    host.run(1000);
    expect(call).toMatchObject({ code: 'E_LINK_LOST', outcome: 'unknown', told: 1 });
  });

  test('an expired session is replaced, and commands that were never applied go on in the new one', () => {
    const { host, cluster, send } = scenario();
    send('a');
    host.run(20);
    cluster.sessions.clear();
    const call = send('b');
    host.run(500);
    expect(call.result).toBe('#2 b');
    expect([...cluster.sessions.keys()]).toEqual([101]);
  });

  test('a long-idle session is replaced before the cluster expires it', () => {
    const { host, cluster, send } = scenario();
    send('a');
    host.run(2_000_000);
    const call = send('b');
    host.run(500);
    expect(call.result).toBe('#2 b');
    expect(cluster.sessions.size).toBe(2);
  });

  test('a command that may have been applied in an expired session stays unknown', () => {
    const { host, transport, cluster, send } = scenario();
    send('a');
    host.run(20);
    transport.delayMs = 5;
    const call = send('b');
    host.run(1000, () => cluster.applied.length === 2);
    cluster.sessions.clear();
    transport.cut();
    host.run(500);
    expect(call).toMatchObject({ code: 'E_SESSION_EXPIRED', outcome: 'unknown', told: 1 });
    expect(send('c')).toMatchObject({ told: 0 });
    host.run(500);
    expect(cluster.applied).toEqual(['a', 'b', 'c']);
  });

  test('opening a session is retried after a refusal', () => {
    const { host, members, send } = scenario();
    let refusals = 2;
    at(members, 0).openVerdict = () => (refusals-- > 0 ? 'E_OVERLOADED' : undefined);
    const call = send('a');
    host.run(500);
    expect(call.result).toBe('#1 a');
  });
});

test('a command with an id is not sent to a member that would ignore the id', async () => {
  const { host, cluster, client } = scenario();
  const call = client.execute(Uint8Array.of(97), { id: 'x' });
  host.run(50);
  await expect(call).rejects.toMatchObject({ code: 'E_VERSION', outcome: 'not-applied' });
  expect(cluster.applied).toEqual([]);
});
