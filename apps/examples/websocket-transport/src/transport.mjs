/** @import { Binding, LinkHost, LinkOptions } from '@quorate/links' */
/** @import { WebSocketOptions } from 'quorate-transport-websocket' */
import { lookup } from 'node:dns';
import http from 'node:http';
import https from 'node:https';
import { createSecureContext } from 'node:tls';
import { ConsensusError, crc32 } from '@quorate/interface';
import { formatTcpUrl, linkTransport, listenFailure, resolveLinkOptions, resolveWith } from '@quorate/links';
import { WebSocket, WebSocketServer } from 'ws';
import { WebSocketWire } from './wire.mjs';

/** @type {typeof import('quorate-transport-websocket').webSocketTransport} */
export const webSocketTransport = ({ tls, ...given } = {}) => {
  // Listening at wss:// needs a certificate. With one, ws:// would be a way around it, in either direction.
  const schemes = tls === undefined ? ['ws'] : ['wss'];
  const options = resolveLinkOptions(given, { name: 'webSocketTransport', maxFrameBytes: 2 ** 30, schemes });
  const transport = linkTransport(bindingOf(options, tls && checkedTls(tls)), options);
  return Object.assign(transport, { exposure: { listen: options.listen, isAuthenticated: tls !== undefined } });
};

/** @param {NonNullable<WebSocketOptions['tls']>} tls */
function checkedTls({ key, cert, ca }) {
  try {
    // Without `ca`, Node would trust every public authority.
    if (!key?.length || !cert?.length || !ca?.length) throw new Error('a part is missing');
    const pem = { key: Buffer.from(key), cert: Buffer.from(cert), ca: Buffer.from(ca) };
    createSecureContext(pem);
    return pem;
  } catch (error) {
    const text = `the option tls cannot be used (${String(error)}). Pass the contents of PEM files as key, cert and ca.`;
    throw new ConsensusError('E_USAGE', text, 'not-applied');
  }
}

/** @type {(options: LinkOptions, tls: ReturnType<typeof checkedTls> | undefined) => Binding} */
function bindingOf({ maxFrameBytes, connectTimeoutMs }, tls) {
  const settings = { maxPayload: maxFrameBytes + 1, perMessageDeflate: false };
  const upgrades = new WebSocketServer({ ...settings, noServer: true, clientTracking: false });
  return {
    host,
    schemes: tls === undefined ? ['ws', 'wss'] : ['wss'],
    resolve: resolveWith(lookup, process),
    dial(address, connection) {
      const url = formatTcpUrl(address);
      // A member's URL may have a host that the URL standard rejects, for which `ws` would throw.
      if (!URL.canParse(url)) return new WebSocketWire(connection, url, undefined);
      const webSocket = new WebSocket(url, { ...settings, ...tls });
      const wire = new WebSocketWire(connection, url, webSocket);
      webSocket.once('upgrade', ({ socket }) =>
        webSocket.once('open', () => {
          wire.attach(socket);
          connection.opened();
        }),
      );
      return wire;
    },
    listen(address, acceptor, done) {
      const server =
        tls === undefined
          ? http.createServer()
          : https.createServer({ ...tls, requestCert: true, handshakeTimeout: connectTimeoutMs });
      server.timeout = connectTimeoutMs;
      server.on('request', (_request, response) => response.writeHead(426, { connection: 'close' }).end());
      server.on('upgrade', (request, _socket, head) => {
        const { socket, headers } = request;
        // Browsers send an origin. Any web page could otherwise reach a member that listens on loopback.
        if (acceptor.isClosing || headers.origin !== undefined) {
          socket.destroy();
          return;
        }
        const remote = `${socket.remoteAddress}:${socket.remotePort}`;
        upgrades.handleUpgrade(request, socket, head, (webSocket) =>
          acceptor.accept((connection) => new WebSocketWire(connection, remote, webSocket)).attach(socket),
        );
      });
      server.on('error', (error) => {
        if (server.listening) acceptor.trouble(`E_LISTEN: ${error.message}`, formatTcpUrl(address));
        else done(listenFailure(address, error));
      });
      // Without `exclusive`, the workers of `node:cluster` would share the port.
      server.listen({ host: address.host, port: address.port, exclusive: true }, () => {
        const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
        done({ address: { ...address, port }, close: (closed) => server.close(() => closed()).closeAllConnections() });
      });
    },
    // A socket sends its last frames even after the port is closed.
    whenHeard: (done) => done(),
  };
}

/** @type {LinkHost} */
const host = {
  soon: (run) => void setImmediate(run),
  after(delayMs, run) {
    const timer = setTimeout(run, delayMs);
    return { cancel: () => clearTimeout(timer) };
  },
  monotonicMs: () => performance.now(),
  random: Math.random,
  crc32,
  allocate: (bytes) => Buffer.allocUnsafe(bytes),
};
