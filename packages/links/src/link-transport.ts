import { checkChunk, ConsensusError, type Transport, type TransportPeer } from '@quorate/interface';
import type { Binding, ConnectionAcceptor, Listener } from './binding.ts';
import type { LinkOptions } from './link-options.ts';
import { LinkTable } from './link-table.ts';
import { closeAll, openPorts, type PortOpener } from './open-ports.ts';
import { formatTcpUrl, parseAddress, urlForms } from './tcp-address.ts';

/**
 * A {@link Transport} built on this package. Its delivery is `fifo`: within a lane, frames arrive in order and without loss until
 * the link ends.
 */
export interface LinkTransport extends Transport {
  readonly delivery: 'fifo';
  /**
   * The addresses at which the transport listens, as URLs with actual ports, in the order of `listen`. Empty until it has started.
   */
  readonly addresses: readonly string[];
}

/**
 * Creates a transport over any {@link Binding}. It opens no ports or connections before `start`, which fails with `E_LISTEN` if a
 * URL in `listen` is malformed or has none of the binding's schemes. It throws `E_USAGE` if it is called again, or after `close`.
 */
export function linkTransport(binding: Binding, options: LinkOptions): LinkTransport {
  let table: LinkTable | undefined;
  let listeners: readonly Listener[] = [];
  let peers: readonly TransportPeer[] = [];
  let closed = false;
  const transport: Omit<LinkTransport, 'addresses'> = {
    delivery: 'fifo',
    start(handlers, done) {
      if (table !== undefined || closed)
        throw new ConsensusError(
          'E_USAGE',
          'this transport has been used, and can be started only once. Create a new one for each start.',
          'not-applied',
        );
      // The hello is not needed before the first connection, so it may be set later.
      if (handlers.hello !== undefined) checkChunk(handlers.hello, 'hello');
      const started = new LinkTable(binding, options, handlers);
      table = started;
      const asked = options.listen.map((url) => parseAddress(url, binding.schemes));
      if (!asked.every((address) => address !== undefined)) {
        const url = options.listen[asked.indexOf(undefined)];
        const text = `cannot listen at ${url}: this transport does not support the URL. Use ${urlForms(binding.schemes)}.`;
        started.close();
        binding.host.soon(() => done({ code: 'E_LISTEN', text }));
        return;
      }
      openPorts(openerOf(binding, started), asked, {
        trouble: (text) => started.trouble(text, 'a listening port'),
        done(result) {
          if ('code' in result) {
            started.close();
            done(result);
            return;
          }
          listeners = result;
          if (closed) closeAll(listeners, () => {});
          else started.setPeers(peers);
          done();
        },
      });
    },
    setPeers(replacement) {
      peers = replacement;
      if (listeners.length === options.listen.length) table?.setPeers(peers);
    },
    send: (link, lane, chunks) => table?.send(link, lane, chunks) ?? false,
    flush: () => table?.flush(),
    queuedBytes: (link) => table?.queuedBytes(link) ?? 0,
    remoteOf: (link) => table?.remoteOf(link),
    closeLink: (link, reason) => table?.closeLink(link, reason),
    close(done) {
      if (!closed) table?.close();
      closed = true;
      // The final frames must be sent first, because closing a port may cut its connections.
      binding.whenHeard(() => closeAll(listeners, () => binding.host.soon(done)));
    },
  };
  // V8 stores an object literal with a getter as a hash table, which would slow every call.
  const get = (): string[] => listeners.map((listener) => formatTcpUrl(listener.address));
  return Object.defineProperty(transport, 'addresses', { configurable: true, enumerable: true, get }) as LinkTransport;
}

function openerOf(binding: Binding, acceptor: ConnectionAcceptor): PortOpener {
  return {
    resolve(address, done) {
      if (binding.resolve === undefined) done([address.host]);
      else binding.resolve(address, done);
    },
    open: (address, done) => binding.listen(address, acceptor, done),
  };
}
