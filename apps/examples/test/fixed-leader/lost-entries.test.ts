import { crc32, defaultCoreLimits, emptyRecovered, encodeText, packPayloads } from '@quorate/interface';
import { expect, test } from 'vitest';
import { fixedLeader } from '../../fixed-leader/src/fixed-leader.mjs';

test('the primary does not ask again for entries that its journal has lost, and offers the snapshot that covers them', () => {
  const voters = [1, 2, 3];
  const genesis = {
    id: 0,
    voters,
    learners: [],
    members: voters.map((id) => ({ id, name: `n${id}`, peerUrls: [], diskId: '' })),
  };
  const limits = { ...defaultCoreLimits, memoryBytes: 0 };
  const setup = { self: 1, incarnation: 1, genesis, recovered: emptyRecovered, limits, now: 0, tracing: false, random: () => 0 };
  const core = fixedLeader().create(setup);
  let writes = 0;
  const turn = (...inputs: Parameters<typeof core.step>[0][]) => {
    for (const input of inputs) core.step(input, 0);
    const effects = core.drain(0);
    if (effects.write !== undefined) core.step({ type: 'persisted', write: ++writes }, 0);
    return effects;
  };
  const join = (peer: number) =>
    turn(
      { type: 'linkUp', peer, link: peer },
      { type: 'message', from: peer, link: peer, message: { kind: 'join', last: 0 }, entries: [] },
    );
  join(2);
  turn({ type: 'propose', run: { firstId: 1, ...packPayloads([encodeText('hello')], (bytes) => crc32(bytes, 0)) } });
  const { last } = core.status();
  turn({ type: 'message', from: 2, link: 2, message: { kind: 'held', last }, entries: [] });
  turn({ type: 'applied', index: last });

  const { fetch } = join(3).fetches[0] ?? expect.fail('the entries are still cached');
  expect(turn({ type: 'fetched', fetch, entries: [], lost: 'damaged' }).fetches).toEqual([]);
  const meta = { ...core.metaAt(last), id: 's1', ordinal: 1, bytes: 1, stateMachine: 'test', version: 1 };
  expect(turn({ type: 'snapshotTaken', meta }).sends).toMatchObject([{ links: [3], message: { kind: 'offer' } }]);
});
