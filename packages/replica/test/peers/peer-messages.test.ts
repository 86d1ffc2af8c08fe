import { expect, test, vi } from 'vitest';
import { messageKind } from '../../src/peers/message-kind.ts';
import { PeerMessages } from '../../src/peers/peer-messages.ts';

test('the messages of an own core may be of any type', () => {
  expect([{ kind: 'vote' }, { kind: 1 }, 'text', null].map(messageKind)).toEqual(['vote', 'message', 'message', 'message']);
});

test.each([
  [2, 1],
  [3, 0],
])('under leader 2, losing the link to %i puts the forwarded commands in doubt %i times', (peer, times) => {
  const [part, lost] = [{ linkDown() {} }, vi.fn<() => void>()];
  const parts = {
    member: { role: { leader: 2 } },
    time: { request() {} },
    pull: part,
    forwarding: part,
    intake: part,
    proposals: { inDoubt: part, lost },
  };
  new PeerMessages(parts).down(peer, 7);
  expect(lost).toHaveBeenCalledTimes(times);
});
