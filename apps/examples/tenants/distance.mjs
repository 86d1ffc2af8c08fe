// Makes the regions of the example seem far apart, although they run on one machine.
import { connect, createServer } from 'node:net';

/** Relays connections from `port` to `targetPort`. The bytes take `delayMs` each way if the caller is in another region. */
export function relay({ port, targetPort, delayMs, isNear }) {
  return createServer({ noDelay: true }, (caller) => {
    const target = connect({ host: '127.0.0.1', port: targetPort, noDelay: true });
    let waitMs = delayMs;
    // A node begins each connection with its hello, which has its name.
    caller.once('data', (hello) => (waitMs = isNear(hello) ? 0 : delayMs));
    const later = (step) => (waitMs === 0 ? step() : setTimeout(() => step(), waitMs));
    for (const [from, to] of [
      [caller, target],
      [target, caller],
    ]) {
      from.on('data', (bytes) => later(() => to.write(bytes)));
      // `close` follows each error.
      from.on('error', () => undefined).on('close', () => later(() => to.destroy()));
    }
  }).listen(port, '127.0.0.1');
}
