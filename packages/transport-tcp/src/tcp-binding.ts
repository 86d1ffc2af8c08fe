import type { Binding, Connection, LinkOptions } from '@quorate/links';
import type { Network, SocketHandlers } from './network.ts';
import { StreamWire } from './stream-wire.ts';

/** Creates links over the sockets of a network. */
export function tcpBinding(network: Network, options: LinkOptions): Binding {
  const wireOf = (connection: Connection): StreamWire => new StreamWire(connection, network.host, options.maxFrameBytes);
  return {
    host: network.host,
    lookup: network.lookup,
    dial(address, connection) {
      const wire = wireOf(connection);
      wire.socket = network.dial(address, wire);
      return wire;
    },
    resolve(address, done) {
      if (network.resolve === undefined) done([address.host]);
      else network.resolve(address, done);
    },
    listen(address, acceptor, done) {
      network.listen(
        address,
        (socket) => {
          if (acceptor.isClosing) {
            socket.destroy();
            return ignoreEvents;
          }
          return acceptor.accept((connection) => {
            const wire = wireOf(connection);
            wire.socket = socket;
            return wire;
          });
        },
        done,
        (text) => acceptor.trouble(text, 'a listening port'),
      );
    },
    // The kernel delivers the final frames even after the port is closed, so there is nothing to wait for.
    whenHeard: (done) => done(),
  };
}

const ignoreEvents: SocketHandlers = { opened() {}, data() {}, written() {}, closed() {} };
