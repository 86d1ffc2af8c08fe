import { lookup } from 'node:dns';
import type { Server } from 'node:net';
import { checkOptionNames, ConsensusError, failure } from '@quorate/interface';
import { createWarningLog, listenFailure, openPorts, resolveWith } from '@quorate/links';
import type { PortOpener, TcpAddress } from '@quorate/links';
import { acceptTls, Certificates } from '@quorate/transport-tcp';
import type { TlsOptions } from '@quorate/transport-tcp';
import { isSecure } from '@quorate/member/internal';

/**
 * The connections that may wait to be accepted, if the system allows that many. A client that finds Node's default of 511 used up tries
 * again only after a second.
 */
const backlog = 4096;

/** The open ports of a service's listener. */
export interface ListenerPorts<S extends Server = Server> {
  /** The requested URLs in their original order, with port 0 replaced by the port that the system chose. */
  readonly urls: readonly string[];
  /** One server for each address. */
  readonly servers: readonly S[];
}

/** The options of {@link openListenerPorts}. */
export interface ListenerPortOptions<S extends Server = Server> {
  /** Creates the server for one address. */
  readonly createServer: () => S;
  /** The TLS files, required for URLs with the scheme `https`, `zks` or `rediss`. */
  readonly tls?: TlsOptions | undefined;
  /** The protocols that TLS offers by ALPN, the preferred one first. Default `http/1.1`. */
  readonly protocols?: readonly string[];
  /**
   * Receives warnings in the form `E_NAME: text`, for example about a failed TLS handshake, or a host name that resolves to an
   * address that this machine does not have.
   */
  readonly trouble?: (text: string) => void;
}

// TCP keep-alive detects a client that crashed or lost its network after this idle time plus ten probes.
const keepAliveMs = 30_000;
const handshakeLimits = { handshakeMs: 10_000, maxHandshakes: 1024 };
const shared = new WeakMap<TlsOptions, Certificates>();

/** Loads the files for all listeners that are later opened with this very object, so that the caller can tell what they present. */
export function shareCertificates(tls: TlsOptions, trouble: (text: string) => void): Certificates {
  const certificates = Object.assign(new Certificates(tls), { trouble });
  shared.set(tls, certificates);
  return certificates;
}

/**
 * Listens at each URL, such as `http://localhost:2379`, on every address of its host name. Port 0 selects a free port. If a port
 * cannot be opened, it closes the others and rejects with the system's error.
 */
export async function openListenerPorts<S extends Server>(
  urls: readonly string[],
  options: ListenerPortOptions<S>,
): Promise<ListenerPorts<S>> {
  checkOptionNames('openListenerPorts', options, ['createServer', 'tls', 'protocols', 'trouble']);
  if (!urls.some(hasTls)) return openAll(urls, options);
  const secure = await openAll(urls.filter(hasTls), withTls(options));
  if (urls.every(hasTls)) return secure;
  const plain = await openAll(
    urls.filter((url) => !hasTls(url)),
    options,
  ).catch((error: unknown) => {
    for (const server of secure.servers) server.close();
    throw error;
  });
  const bound = { secure: [...secure.urls], plain: [...plain.urls] };
  return {
    urls: urls.map((url) => (hasTls(url) ? bound.secure : bound.plain).shift() ?? url),
    servers: [...secure.servers, ...plain.servers],
  };
}

function hasTls(url: string): boolean {
  return isSecure(new URL(url).protocol.slice(0, -1));
}

function withTls<S extends Server>(options: ListenerPortOptions<S>): ListenerPortOptions<S> {
  const { tls, protocols = ['http/1.1'] } = options;
  if (tls?.certFile === undefined)
    throw new ConsensusError('E_USAGE', 'a URL with TLS needs a certificate. Set tls.certFile and tls.keyFile.', 'not-applied');
  const log = createWarningLog(
    () => performance.now(),
    (_peer, text) => options.trouble?.(text),
  );
  const trouble = (text: string): void => log.report(undefined, 'a port for clients', text);
  const certificates = shared.get(tls) ?? new Certificates(tls);
  certificates.trouble = trouble;
  const createServer = (): S => {
    const server = options.createServer();
    acceptTls(server, { certificates, protocols, trouble, ...handshakeLimits });
    return server;
  };
  return { ...options, createServer };
}

function openAll<S extends Server>(urls: readonly string[], options: ListenerPortOptions<S>): Promise<ListenerPorts<S>> {
  const servers: S[] = [];
  let cause: Error | undefined;
  const opener: PortOpener = {
    resolve: resolveWith(
      (host, wanted, done) =>
        lookup(host, wanted, (error, found) => {
          cause = error ?? cause;
          done(error, found);
        }),
      process,
    ),
    open(address, done) {
      const server = options.createServer();
      server.once('error', (error) => {
        cause = error;
        done(listenFailure(address, error));
      });
      // Workers of `node:cluster` that shared the port would answer from the states of different members.
      server.listen({ host: address.host, port: address.port, exclusive: true, backlog }, () => {
        server.removeAllListeners('error');
        // Accepting a connection can fail later if the process runs out of file descriptors. The port stays open then.
        server.on('error', () => undefined);
        servers.push(server);
        const bound = server.address();
        const port = bound !== null && typeof bound === 'object' ? bound.port : address.port;
        done({ address: { host: address.host, port }, close: (closed) => void server.close(() => closed()) });
      });
      server.on('connection', (socket) => void socket.setKeepAlive(true, keepAliveMs));
    },
  };
  return new Promise((resolve, reject) => {
    openPorts(opener, urls.map(addressOf), {
      trouble: (text) => options.trouble?.(text),
      done(result) {
        if ('code' in result) reject(cause ?? Object.assign(new Error(result.text), failure(result.code, result.text, 78)));
        else {
          const bound = result.map(({ address }, i) => withPort(urls[i] ?? '', address.port));
          resolve({ urls: bound, servers: servers.filter(({ listening }) => listening) });
        }
      },
    });
  });
}

function addressOf(url: string): TcpAddress {
  const { protocol, hostname, port } = new URL(url);
  const usualPort = protocol === 'https:' ? 443 : 80;
  return { host: hostname.replace(/^\[|\]$/gu, ''), port: Number(port === '' ? usualPort : port) };
}

function withPort(url: string, port: number): string {
  const bound = new URL(url);
  bound.port = String(port);
  return bound.href.replace(/\/$/u, '');
}
