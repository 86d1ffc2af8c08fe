import { connect, type Socket } from 'node:net';
import { at } from '@quorate/interface';
import { expect, onTestFinished, test } from 'vitest';
import { openTestListeners } from '../fixtures/test-listener.ts';

const poll = { interval: 2 };

function dial(port: number, text: string): Socket {
  const socket = connect(port, '127.0.0.1').on('error', () => {});
  onTestFinished(() => void socket.destroy());
  socket.write(text);
  return socket;
}

test('the API answers all of many pipelined requests, with few in the replica at a time', async () => {
  const listeners = await openTestListeners();
  onTestFinished(() => listeners.close());
  const { member, url } = at(listeners.listeners, 0);
  const submit = member.submit.bind(member);
  let [inFlight, maxInFlight, text] = [0, 0, ''];
  member.submit = (command, deadlineMs, done) => {
    maxInFlight = Math.max(maxInFlight, ++inFlight);
    submit(command, deadlineMs, (error, bytes) => (inFlight--, done(error, bytes)));
  };
  const post =
    'POST /v1/sessions HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: 15\r\n\r\n{"ttlMs":60000}';
  dial(Number(new URL(url).port), post.repeat(1000)).on('data', (chunk) => (text += String(chunk)));
  await expect.poll(() => text.match(/HTTP\/1.1 20/gu)?.length, poll).toBe(1000);
  expect(maxInFlight).toBeLessThanOrEqual(16);
});
