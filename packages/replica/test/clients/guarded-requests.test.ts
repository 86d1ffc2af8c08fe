import { expect, test } from 'vitest';
import { GuardedRequests } from '../../src/clients/guarded-requests.ts';

test('only the requests that still wait for a guard count against the limit of their link', () => {
  const waiting: ((untilMs: number) => boolean)[] = [];
  const served: string[] = [];
  const member = { now: () => 0, callbacks: { add: (work: (untilMs: number) => boolean) => void waiting.push(work) } };
  const requests = new GuardedRequests(member as never, { maxBytes: 1500 } as never, ({ first }, _raw, untilMs) =>
    Math.sign(served.push(`${first} ${untilMs === undefined ? 'refused' : 'checked'}`)),
  );
  const take = (first: number) => requests.take({ first, deadlineMs: 10, lengths: [1000] }, new Uint8Array(1000));
  for (const first of [1, 4]) {
    for (let i = 0; i < 3; i++) take(first + i);
    for (const work of waiting.splice(0)) work(1);
  }
  expect(served).toEqual(['3 refused', '1 checked', '2 checked', '6 refused', '4 checked', '5 checked']);
});
