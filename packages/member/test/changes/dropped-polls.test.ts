import { ConsensusError } from '@quorate/interface';
import { expect, test } from 'vitest';
import { ClientChanges } from '../../src/changes/client-changes.ts';
import { encodePollReply } from '../../src/changes/poll-messages.ts';

/** Returns the events of a client whose first poll fails at once with this code. */
function eventsAfter(code: 'E_TIMEOUT' | 'E_PERMISSION') {
  const failures = [new ConsensusError(code, 'refused', 'not-applied')];
  const read = () => Promise.resolve(encodePollReply('{"index":1}'));
  const poll = () => {
    const failure = failures.pop();
    return failure ? Promise.reject(failure) : Promise.resolve(encodePollReply('{"index":2,"batches":[[2,[{"job":"a"}]]]}'));
  };
  const clock = { monotonicMs: () => 0, at: (_atMs: number, run: () => void) => (queueMicrotask(run), { cancel() {} }) };
  return new ClientChanges({ read }, { clock, poll, stallMs: 1000, isClosed: () => false } as never).events(undefined);
}

test('a subscription outlasts a poll that is dropped before its deadline', async () => {
  expect((await eventsAfter('E_TIMEOUT').next()).value).toEqual({ index: 2, event: { job: 'a' }, position: '-2-0' });
});

test('a subscription ends at a refusal that would be repeated', async () => {
  await expect(eventsAfter('E_PERMISSION').next()).rejects.toMatchObject({ code: 'E_PERMISSION' });
});
