import type { ChildProcess } from 'node:child_process';
import { EventEmitter } from 'node:events';
import { expect, test } from 'vitest';
import { RequestChild } from '../../src/measure/child/request-child.ts';
import type { Request } from '../../src/measure/child/serve-requests.ts';

test.each(['exits', 'runs'])('a child that answers in time and %s is not blamed if the bench is held up', async (then) => {
  // oxlint-disable-next-line unicorn/prefer-event-target
  const events = new EventEmitter();
  const send = ({ id, what }: Request): unknown =>
    setImmediate(() => {
      setImmediate(() => events.emit('message', { id, result: 7 }));
      if (what === 'ping') return;
      if (then === 'exits') events.emit('exit', null, 'SIGKILL');
      // The event loop is blocked until the timers are due, as it is by starting processes on a busy machine.
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 550);
    });
  const module = () => Object.assign(events, { send }) as unknown as ChildProcess;
  const child = new RequestChild<{ crash: { plan: undefined; answer: number } }>({ module, name: 'member' });
  expect(await child.askWithin(then === 'exits' ? 60_000 : 500, 'crash', undefined)).toBe(7);
});
