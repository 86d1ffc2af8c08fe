import { shareResources } from '@quorate/replica';
import { describe, expect, test } from 'vitest';
import { decodeCall, encodeCall } from '../../src/calls/call-format.ts';
import { Exchange } from '../../src/calls/exchange.ts';
import { LocalCalls } from '../../src/calls/local-calls.ts';
import { Router } from '../../src/calls/router.ts';
import { defaultNodeLimits } from '../../src/limits/node-limits.ts';
import { healthyHooks, notApplied, ScriptedNode, unknown } from '../support/scripted-node.ts';

const bytes = Uint8Array.of(7);

/** Keeps what the node sends in `wire`. `receive` gives it a message. */
function wired() {
  const node = Object.assign(new ScriptedNode().withGroup(), { wire: [] });
  node.network.listen = (_channel, receive) => (node.receive = receive);
  node.network.send = (to, _channel, _lane, chunks) => node.network.isUp(to) && node.wire.push(Buffer.concat(chunks)) > 0;
  return node;
}

describe('the router', () => {
  /** The local replica fails its first call with `error`. */
  function routing(error?: Error) {
    const node = wired();
    const calls = [];
    const run = (operation, done) => (calls.push(operation) === 1 && error ? done(error) : done(undefined, bytes));
    const replica = {
      hooks: healthyHooks,
      submit: (_bytes, _ms, done) => run('command', done),
      query: (_bytes, how, _ms, done) => run(how, done),
    };
    const hosted = { member: 1, description: { group: 1 }, staysVoter: true, replica, stateProblem() {} };
    node.replicas = { isOpen: true, of: () => hosted, wanted: () => hosted, all: () => [hosted], watch() {} };
    node.options.limits = defaultNodeLimits;
    node.shared = shareResources(defaultNodeLimits);
    const router = new Router(node);
    const call = (operation: string, name = 'g', machine = 'm') =>
      node.call(
        (done) =>
          operation === 'command'
            ? router.submit(name, machine, bytes, 5000, done)
            : router.query(name, machine, bytes, operation, 5000, done),
        100,
      );
    return { node, hosted, calls, call };
  }

  test.each(['E_NOT_READY', 'E_STOPPED', 'E_UNAVAILABLE', 'E_LINK_LOST'])(
    'repeats after %s only what has changed nothing',
    (code) => {
      const after = (error, operation: string) => {
        const { call, calls } = routing(error);
        return [call(operation).error?.outcome, calls.join()];
      };
      expect(after(unknown(code), 'command')).toEqual(['unknown', 'command']);
      expect(after(notApplied(code), 'command')).toEqual([undefined, 'command,command']);
      expect(after(unknown(code), 'linearizable')).toEqual([undefined, 'linearizable,linearizable']);
    },
  );

  test.each(['command', 'linearizable', 'local'])('forwards and serves the operation %s as it is', (operation) => {
    const { call, calls, hosted, node } = routing();
    hosted.staysVoter = false;
    const outcome = call(operation);
    expect(calls).toEqual([]);
    hosted.staysVoter = true;
    // The node plays the serving one too: first the request arrives, then the response.
    node.receive(3, node.wire.shift());
    node.receive(3, node.wire.shift());
    expect([calls, outcome.result]).toEqual([[operation], bytes]);
  });

  test('passes a call on if its replica is cut off from the leader, but not one that the replica has taken', () => {
    const { call, calls, hosted, node } = routing();
    hosted.replica.submit = (_bytes, _ms, done) => (
      calls.push('command'),
      node.host.at(1000, () => done(unknown('E_LINK_LOST')))
    );
    const taken = call('command');
    node.setUp(3, false);
    call('command');
    expect(node.wire).toEqual([]);
    node.advance(2000);
    expect([taken.error.outcome, calls.length, node.wire.length]).toEqual(['unknown', 1, 1]);
    expect(call('local').result).toEqual(bytes);
  });

  test('says that a group does not exist only with a current directory', () => {
    const { call, node } = routing();
    expect([call('command', 'h').error.code, call('command', 'g', 'other').error.code]).toEqual(['E_NO_GROUP', 'E_USAGE']);
    node.onCatchUp = unknown;
    expect(call('command', 'h').error).toMatchObject({ code: 'E_TIMEOUT', outcome: 'not-applied' });
    node.onCatchUp = () => void node.apply({ do: 'create', name: 'h', machine: 'm', placement: {} });
    expect(call('command', 'h').result).toEqual(bytes);
  });

  test('uses no replica while the node is starting, and a leaving one only while it leads', () => {
    const { call, calls, node, hosted } = routing();
    node.replicas.isOpen = false;
    call('local');
    node.apply({ do: 'move', group: 1, revision: 1, keep: [2, 3], add: [4] });
    expect([calls, new LocalCalls(node).serving(1)]).toEqual([[], undefined]);
    hosted.isLeader = true;
    expect(new LocalCalls(node).serving(1)).toBe(hosted);
  });

  test.each([255, 256, 2 ** 32, 2 ** 48 - 1])('names the group %i exactly', (group) => {
    const call = { operation: 'command', group, timeoutMs: group, bytes: new Uint8Array(0) };
    expect(decodeCall(encodeCall(call))).toEqual(call);
  });
});

describe('a request to another node', () => {
  function asking() {
    const node = wired();
    const responders = [];
    const exchange = new Exchange(node.host, node.network, {}, (_from, _request, respond) => responders.push(respond) > 0);
    const ask = () => node.call((done) => exchange.ask(2, [bytes], 1000, done));
    const outcome = ask();
    node.receive(2, node.wire.shift());
    const respond = (response, from = 2) => (responders[0](response), node.receive(from, node.wire.pop()));
    return { node, exchange, outcome, ask, respond, responders };
  }

  test.each([
    ['E_TIMEOUT', 'unknown', ({ node }) => node.advance(1000)],
    ['E_LINK_LOST', 'unknown', ({ node }) => node.setUp(2, false)],
    ['E_STOPPED', 'unknown', ({ exchange }) => exchange.close()],
    ['E_TOO_LARGE', 'unknown', ({ respond }) => respond([new Uint8Array(2 ** 24 + 1)])],
    ['E_NO_LEADER', 'unknown', ({ respond }) => respond(unknown('E_NO_LEADER'))],
    ['E_UNAVAILABLE', 'not-applied', ({ respond }) => respond(notApplied())],
  ])('that ends with %s has the outcome %s', (code, outcome, end) => {
    const parts = asking();
    end(parts);
    expect(parts.outcome.error).toMatchObject({ code, outcome });
  });

  test('may have taken effect if there is no room for its response', () => {
    const { node, outcome, respond } = asking();
    const { send } = node.network;
    node.network.send = () => !(node.network.send = send);
    respond([bytes]);
    expect(outcome.error).toMatchObject({ code: 'E_OVERLOADED', outcome: 'unknown' });
  });

  test('takes only its own response, from the node that it has asked', () => {
    const { node, outcome, respond, ask } = asking();
    const later = Array.from({ length: 300 }, ask);
    respond([Uint8Array.of(3)], 3);
    node.setUp(3, false);
    respond([Uint8Array.of(2)]);
    expect([outcome.result[0], later.filter((one) => 'error' in one)]).toEqual([2, []]);
  });

  test('is not answered on a later connection, where its id may belong to another request', () => {
    const { node, responders } = asking();
    for (const i of [0, 1]) {
      for (const isUp of [false, true]) node.setUp(2, isUp);
      responders[i]([bytes]);
      node.receive(2, Uint8Array.of(1, 1, 0, 0, 0));
    }
    expect(node.wire).toEqual([]);
  });
});
