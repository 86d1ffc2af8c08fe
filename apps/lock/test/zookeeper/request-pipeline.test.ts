import { describe, expect, test } from 'vitest';
import { errorCodes, eventTypes } from '../../src/jute/codes.ts';
import { bytes, ManualMember, textOf } from './manual-member.ts';

const set = (text) => ({ op: 'setData', path: '/a', data: bytes(text) });
const get = { op: 'getData', path: '/a' };
/** Data of reads, and versions of writes. */
const shown = ({ received }) => received.map(({ data, stat }) => (data === undefined ? stat.version : textOf(data)));

/** A client with the node /a, whose further commands stay with the test. */
function setUp() {
  const member = new ManualMember();
  const client = member.connect();
  client.send({ op: 'create', path: '/a', data: bytes('0') });
  client.received.length = 0;
  member.commits = false;
  const commit = () => {
    member.commits = true;
    member.pass(20);
  };
  return { member, client, commit };
}

describe('the requests of a connection', () => {
  test('write without waiting for each other, and each read sees the writes before it and no later one', () => {
    const { member, client, commit } = setUp();
    client.send(get, set('1'), get, set('2'), get, set('3'));
    expect(member.submitted).toHaveLength(3);
    commit();
    expect(shown(client)).toEqual(['0', 1, '1', 2, '2', 3]);
  });

  test('keep their order if the log has them in another', () => {
    const { member, client, commit } = setUp();
    client.send(set('1'), get, set('2'), set('3'), get);
    for (const one of member.submitted.splice(0).toReversed()) member.apply(one);
    commit();
    expect(shown(client)).toEqual([1, '1', 2, 3, '3']);
  });

  test('survive a leader change, and take effect once even if the old leader had them', () => {
    const { member, client, commit } = setUp();
    client.send(set('1'), set('2'));
    const lost = member.submitted.splice(0);
    for (const one of lost) member.fail(one);
    commit();
    for (const { command } of lost) member.apply({ command });
    client.send(get);
    expect(client.received.map(({ stat }) => stat.version)).toEqual([1, 2, 2]);
  });

  test('end with the connection if a write took effect and its reply is lost', () => {
    const { member, client, commit } = setUp();
    client.send(set('1'), set('2'));
    const [first, second] = member.submitted.splice(0);
    member.fail(first);
    member.apply({ command: first.command });
    member.fail(second);
    commit();
    expect([client.socket.isEnded, client.received]).toEqual([true, []]);
    expect(member.connect().send(get).stat.version).toBe(2);
  });

  test('have no effect once their session has another connection', () => {
    const { member, client, commit } = setUp();
    client.send(set('late'));
    const [late] = member.submitted.splice(0);
    commit();
    const next = member.connect({ session: client.welcome });
    member.apply(late);
    expect([client.socket.isEnded, textOf(next.send(get).data)]).toEqual([true, '0']);
  });

  test('wait behind a sync', () => {
    const { member, client, commit } = setUp();
    client.send({ op: 'sync', path: '/' }, get, set('1'));
    expect([client.received, member.submitted]).toEqual([[], []]);
    member.queries.pop()();
    commit();
    expect(client.received).toMatchObject([{ path: '/' }, { stat: { version: 0 } }, { stat: { version: 1 } }]);
  });

  test('wait while the member is overloaded, and are not read beyond a bound', () => {
    const { member, client, commit } = setUp();
    member.takesMore = false;
    client.send(...Array.from({ length: 1100 }, () => set('x')));
    expect([member.submitted.length, client.socket.isPaused]).toEqual([0, true]);
    member.takesMore = true;
    commit();
    expect([shown(client).at(-1), client.socket.isPaused]).toEqual([1100, false]);
  });

  test('wait while their client does not read', () => {
    const { client } = setUp();
    client.socket.unsentBytes = 1_000_000;
    client.send(get);
    expect(client.received).toEqual([]);
    client.socket.unsentBytes = 0;
    client.socket.listener.drained();
    expect(shown(client)).toEqual(['0']);
  });

  test('bring the event of a watch before the reply that shows its change', () => {
    const { client, commit } = setUp();
    client.send({ ...get, watch: true }, set('1'));
    commit();
    expect(client.received).toMatchObject([{ error: errorCodes.ok }, { type: eventTypes.dataChanged }, { stat: { version: 1 } }]);
  });
});
