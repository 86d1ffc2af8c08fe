import { connect } from 'node:net';
import { costOf } from './harness.mjs';

const inFlight = 64;

/**
 * Sends one request at a time until `onReply(isOk)` returns false. `next` returns a request line with further headers, and a body.
 * Node's HTTP client would take more CPU than the servers.
 */
export function keepSending({ plan }, next, onReply) {
  return new Promise((resolve, reject) => {
    const socket = connect({ port: plan.clientPort, host: '127.0.0.1', noDelay: true }).setEncoding('latin1');
    const send = () => {
      const [head, body] = next();
      socket.write(`${head}\r\nHost: localhost\r\nContent-Length: ${body.length}\r\n\r\n${body}`);
    };
    let text = '';
    socket.on('data', (chunk) => {
      text += chunk;
      const bodyAt = text.indexOf('\r\n\r\n') + 4;
      if (bodyAt < 4 || text.length < bodyAt + Number(/content-length: (\d+)/iu.exec(text)[1])) return;
      if (onReply(text.startsWith('HTTP/1.1 200'))) send();
      else resolve(socket.destroy());
      text = '';
    });
    socket.on('error', reject).on('close', () => reject(new Error('a server has closed a connection')));
    send();
  });
}

/** Keeps 64 connections busy, spread over the members `targets`. `requestsOf(connection)` returns the `next` of each. */
export async function measureLoad(cluster, { targets, seconds, requestsOf }) {
  const endMs = performance.now() + 1000 * seconds;
  const count = { done: 0, failed: 0 };
  const onReply = (isOk) => (count[isOk ? 'done' : 'failed']++, performance.now() < endMs);
  const send = (_, connection) => keepSending(targets[connection % targets.length], requestsOf(connection), onReply);
  const cost = await costOf(cluster, () => Promise.all(Array.from({ length: inFlight }, send)));
  if (count.done === 0) throw new Error(`all ${count.failed} requests have failed`);
  return { 'per second': count.done / cost.seconds, 'CPU µs each': cost.cpuUs / count.done, failed: count.failed };
}

/** Repeats a load until it has completed `count` requests. `measure` resolves with the figures of `measureLoad` for `seconds`. */
export async function warmUp(count, seconds, measure) {
  for (let done = 0; done < count;) done += seconds * (await measure())['per second'];
}
