import { describe, expect, test } from 'vitest';
import { membersNamedIn } from '../src/recording/members-named.ts';
import { runScenario } from '../src/scenario/run-scenario.ts';
import { fieldsOfMessage, termsOf, termsOfMessage } from '../src/terms/terms.ts';
import { protocols, Run, scenarioOf } from './fixtures/runs.ts';

describe.each(protocols)('on %s', (protocol) => {
  const run = (link: string) => new Run(`members=3&seconds=3&${link}`, protocol);

  test('neither a later fault nor an earlier end changes the past', () => {
    const past = ({ messages }: Run['recording']) => messages.filter(({ dueMs }) => dueMs < 1900);
    const whole = run('loss=1').recording;
    const changed = run('loss=1&faults=2000:add,2000:kill:leader').recording;
    expect(past(whole).length).toBeGreaterThan(50);
    expect(past(changed)).toEqual(past(whole));
    expect(past(runScenario(scenarioOf('members=3&seconds=3&loss=1'), protocol, { untilMs: 2000 }))).toEqual(past(whole));
    expect(changed.traceHash).not.toBe(whole.traceHash);
  });

  test('a link that is cut one way passes messages the other way, and none after a cut of both', () => {
    const one = run('faults=1500:cut-one-way:leader:follower,1700:heal,2000:cut:leader:follower');
    const leader = one.leader(1500);
    const passes = (fromMs: number, from: number, to: number) => {
      const messages = one
        .sent(fromMs - 20, fromMs + 150)
        .filter((message) => message.from === from && message.to === to && message.dueMs > fromMs);
      return messages.some(({ receivedMs }) => (receivedMs ?? Infinity) < fromMs + 200);
    };
    const follower = leader === 1 ? 2 : 1;
    expect([passes(1500, leader, follower), passes(1750, leader, follower), passes(2000, leader, follower)]).toEqual([
      false,
      true,
      false,
    ]);
    expect(one.recording.cuts.map(({ blocked }) => blocked.length)).toEqual([1, 0, 2]);
    expect(one.recording.cuts[0]?.blocked).toEqual([[leader, follower]]);
  });

  test('slow disks of a majority delay requests until they are healed', () => {
    const slow = run('faults=1300:slow-disk:n1,1300:slow-disk:n2,1700:heal');
    const waits = slow.recording.requests?.map(({ sentMs, endedMs }) => (endedMs ?? Infinity) - sentMs) ?? [];
    expect(waits[0]).toBeGreaterThan(250);
    expect(waits[4]).toBeLessThan(150);
    expect([1500, 1700].map((atMs) => slow.state(1, atMs)?.hasSlowDisk)).toEqual([true, false]);
  });

  test('lost TCP packets delay requests, but close no link and cause no election', () => {
    const lossy = new Run('members=3&seconds=6&delay=1&timeout=1000&requests=20&bench=1&faults=3000:lose-packets', protocol);
    const waits = lossy.recording.requests?.map(({ sentMs, endedMs }) => (endedMs ?? Infinity) - sentMs) ?? [];
    expect(Math.max(...waits.slice(0, -10))).toBeLessThan(700);
    expect(lossy.sent(3000, 5000).filter(({ receivedMs }) => receivedMs === null)).toEqual([]);
    expect(lossy.sent(3000, 5000).some(({ atMs, dueMs }) => dueMs - atMs > 200)).toBe(true);
    expect(lossy.elections(3000)).toEqual([]);
  });

  test('a burst on throttled links shows as whole messages, and causes no election', () => {
    const narrow = new Run('members=3&seconds=7&timeout=1000&requests=0&faults=3000:throttle,3100:burst', protocol);
    const carried = narrow.sent(3100, 7000).filter(({ entries }) => entries !== '');
    expect(new Set(carried.filter(({ receivedMs }) => (receivedMs ?? 0) > 5000).map(({ to }) => to)).size).toBe(2);
    for (const { dueMs, receivedMs } of carried) expect(Math.abs((receivedMs ?? Infinity) - dueMs)).toBeLessThan(5);
    expect(narrow.elections(3000)).toEqual([]);
  });

  test('a leader that stops hands over, and first-leader still names it afterwards', () => {
    const rolled = run('delay=1&faults=1500:stop:first-leader,2200:restart:first-leader');
    const first = rolled.leader(1500);
    expect(rolled.notes).toEqual([`Asked n${first} to stop`, `Restarted n${first}`]);
    expect(rolled.leader(1550)).not.toBe(first);
  });

  test('a member is added and the leader is removed', () => {
    const changed = run('seed=2&faults=1200:add,2100:remove:leader');
    const leader = changed.leader(2100);
    const rest = [1, 2, 3, 4].filter((id) => id !== leader).map((id) => `n${id}`);
    expect(changed.notes.slice(0, 4)).toEqual([
      'Asked to add n4',
      'The voters are now n1, n2, n3, n4',
      `Asked to remove n${leader}`,
      `The voters are now ${rest.join(', ')}`,
    ]);
    expect(changed.state(leader, 3000)?.process).toBe('removed');
    expect(changed.state(4, 3000)?.commit).toBeGreaterThan(5);
    for (const epoch of changed.recording.epochs) expect(epoch).toMatch(/^(?:\d:)?\d(?:\.\d)?$/u);
  });

  test('a fault that cannot be applied says so', () => {
    const { notes } = run(
      'faults=5:kill:leader,900:kill:n7,900:restart,1000:kill:n1,1000:freeze:n1,1000:kill:n2,1000:remove:n3,1100:restart:n3',
    );
    expect(notes).toEqual([
      'Nothing done: there is no leader now',
      'Nothing done: there is no n7 now',
      'Nothing done: no member is down',
      'Killed n1',
      'Nothing done: n1 is down',
      'Killed n2',
      'Could not remove n3: no other member is running',
      'Restarted n3',
    ]);
  });

  test('messages between regions take longer, and a share of all is lost', () => {
    const { messages } = run('regions=2&distance=30&loss=10').recording;
    const least = (isApart: boolean) =>
      Math.min(
        ...messages
          .filter(({ from, to }) => (from % 2 !== to % 2) === isApart)
          .map(({ atMs, dueMs }) => Math.round(dueMs - atMs)),
      );
    expect([least(false), least(true)]).toEqual([20, 50]);
    expect(messages.filter(({ receivedMs }) => receivedMs === null).length).toBeGreaterThan(messages.length / 20);
  });

  test('every message and variable has a name of the paper and a readable value', () => {
    const { recording } = run('faults=1500:kill:leader,2000:restart');
    const terms = termsOf(protocol);
    for (const message of recording.messages) {
      expect(termsOfMessage(terms, message)[0], message.body).not.toBe(message.kind);
      expect(JSON.stringify(fieldsOfMessage(terms, message))).not.toMatch(/undefined|\[object/u);
    }
    for (const { fields } of recording.members.flatMap(({ states }) => states))
      expect(fields).not.toMatch(/undefined|null|\[object/u);
  });
});

test.each([
  ['entry 7: member 3 committed checksum 12, but member 1 committed checksum 5 in round 2', [1, 3]],
  ['epoch 2.0 has two leaders: 4/1 and 2/3', [2, 4]],
  ['term 9 has two leaders, 5 and 1', [1, 5]],
  ['members 2 and 3 chose different values in slot 4', [2, 3]],
  ['leader 2 has match index 9 for member 5, whose disk holds entries only up to 8', [2, 5]],
  ['the history of key 3 is not linearizable', []],
])('the members in "%s" are %j', (text, ids) => {
  expect(membersNamedIn(text)).toEqual(ids);
});

test.each(['limit-cpu', 'delay-packets'])('%s at the leader delays requests until it is healed', (fault) => {
  const slow = new Run(`members=3&seconds=3&delay=1&requests=20&bench=1&faults=1500:${fault}:leader,2200:heal`, 'raft');
  const longest = (fromMs: number, toMs: number) => {
    const sent = slow.recording.requests?.filter(({ sentMs }) => sentMs >= fromMs && sentMs < toMs) ?? [];
    return Math.max(...sent.map(({ sentMs, endedMs }) => (endedMs ?? Infinity) - sentMs));
  };
  expect(longest(1500, 2100)).toBeGreaterThan(90);
  expect(longest(1500, 2100)).toBeLessThan(120);
  expect(longest(2300, 2900)).toBeLessThan(15);
  expect(slow.elections(1500)).toEqual([]);
});
