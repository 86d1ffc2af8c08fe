import type { Server as HttpServer } from 'node:http';
import { createServer, type Server, type Socket } from 'node:net';
import type { Host } from '@quorate/interface';
import type { TlsOptions } from '@quorate/server';
import {
  httpRequestFilter,
  openListenerPorts,
  type HttpRequestFilterOptions,
  type Metrics,
  type ServiceListener,
} from '@quorate/server/service';
import { processMemory } from '@quorate/server/internal';
import { GrpcServer, type Http2ServerName } from '../grpc/grpc-server.ts';
import { openHttp2 } from '../grpc/node-http2/connection-start.ts';
import { Gateway } from '../http/gateway/gateway.ts';
import { HealthChecks } from '../http/health-checks.ts';
import { createHttpServer, servePages, type HttpPages } from '../http/http-server.ts';
import { serveHttp2Page } from '../http/http2-pages.ts';
import { statusReport } from '../http/status-report.ts';
import { CallMeter } from '../metrics/call-meter.ts';
import { ClientTraffic } from '../metrics/client-traffic.ts';
import { descriptorSamples, etcdSamples } from '../metrics/etcd-samples.ts';
import { meteredServer } from '../metrics/metered-server.ts';
import { memoryLimits } from '../space/memory-limits.ts';
import { pageLogin } from './auth/page-login.ts';
import type { EtcdServiceOptions } from './context.ts';
import { EtcdService } from './etcd-service.ts';
import { sniff } from './port-sniffer.ts';

const sniffTimeoutMs = 10_000;
// The ALPN protocols. h2 comes first, because proxies offer both and forward gRPC with whichever the server chooses.
const protocols = ['h2', 'http/1.1'];
// As in etcd, a gRPC message may exceed the request size limit by this much.
const grpcOverheadBytes = 512 * 1024;

const servicesByMachine = new WeakMap<object, EtcdService>();

/**
 * Returns the service that was started for a state machine. The native client server uses it to share tokens and the login queue.
 */
export function serviceOf(machine: object): EtcdService | undefined {
  return servicesByMachine.get(machine);
}

/** The options of {@link startEtcdServer}. */
export interface EtcdServerOptions
  extends Omit<EtcdServiceOptions, 'host'>, Pick<HttpRequestFilterOptions, 'hosts' | 'alwaysCheckHost' | 'origins'> {
  readonly host: EtcdServiceOptions['host'] & Pick<Host, 'endOfTurn' | 'at'>;
  /** The URLs to listen on, such as `http://127.0.0.1:2379`. Port 0 picks a free port. */
  readonly listenUrls: readonly string[];
  /** The certificate and key files for the `https` URLs in `listenUrls`. Default: none. */
  readonly tls?: TlsOptions | undefined;
  /** The maximum number of concurrent unary calls on one connection. */
  readonly maxConcurrentCalls: number;
  /** Which HTTP/2 implementation serves gRPC. Default: `own`. */
  readonly http2Server?: Http2ServerName | undefined;
  /** Reports this member's health from its local state, for the HTTP probes and the gRPC health service. */
  readonly health: () => { readonly healthy: boolean; readonly reason: string };
  /** The text of `/metrics`. */
  readonly metrics: () => string;
  /** The registry that receives the etcd-compatible metrics. Default: they are not recorded. */
  readonly registry?: Metrics;
  /**
   * Receives a warning, as `E_NAME: text`, when an address cannot be bound or a TLS handshake fails. Default: warnings are
   * dropped.
   */
  readonly trouble?: (text: string) => void;
}

/** A running server that speaks etcd's API over gRPC, HTTP/2 and HTTP/1.1. */
export interface EtcdServer extends Pick<ServiceListener, 'serveMonitoring'> {
  /** The URLs that the server listens on, in the order of `listenUrls`, with port 0 replaced by the actual port. */
  readonly urls: readonly string[];
  /**
   * Shuts down gracefully. Idle connections close now; the others close when their calls finish, or at `deadlineMs` on the host's
   * monotonic clock. Never rejects.
   */
  close(deadlineMs: number): Promise<void>;
}

/**
 * Serves etcd's API in front of a replica that you have opened yourself. Each URL accepts both HTTP/2 and HTTP/1.1. Rejects if a
 * port cannot be opened. To run a complete member, use {@link kvService} instead.
 *
 * @example
 * ```ts
 * const host = nodeHost();
 * const machine = kvStateMachine();
 * const replica = await openMember({ name: 'n1', members: { n1: 'tcp://127.0.0.1:2380' }, directory: 'n1', stateMachine: machine });
 * const { config } = replica.status();
 * const server = await startEtcdServer({
 *   replica, machine, host, self: config.voters[0]!, genesis: config, clusterId: '00000000000000c1', version: '3.7.0',
 *   listenUrls: ['http://127.0.0.1:2379'], maxConcurrentCalls: 250, maxRequestBytes: 1_572_864, requestTimeoutMs: 7000,
 *   health: () => ({ healthy: true, reason: '' }), metrics: () => '', observe: () => undefined,
 * });
 * await server.close(host.monotonicMs() + 5000);
 * await replica.close();
 * ```
 */
export async function startEtcdServer(options: EtcdServerOptions): Promise<EtcdServer> {
  const { host, maxRequestBytes, maxConcurrentCalls, listenUrls, trouble = () => undefined } = options;
  const memory = options.memory ?? processMemory();
  const maxMessageBytes = maxRequestBytes + grpcOverheadBytes;
  const bufferBytes = Math.max(memoryLimits(memory).bufferBytes, 4 * maxMessageBytes);
  const limits = { maxMessageBytes, maxConcurrentCalls, maxIncompleteBytes: bufferBytes, maxUnreadBytes: bufferBytes };
  const rpc: GrpcServer = new GrpcServer({
    host,
    limits,
    origins: options.origins ?? [],
    servePage: (stream, head, connection) => serveHttp2Page({ pages, host, unread: rpc.unread }, stream, head, connection),
  });
  const meter = new CallMeter(options.registry);
  const observe = (path: string, code: number): void => {
    meter.handled(path, code);
    options.observe(path, code);
  };
  const service = new EtcdService({ ...options, memory, observe }, meteredServer(rpc, meter, host));
  service.start();
  servicesByMachine.set(service.machine, service);
  const traffic = new ClientTraffic();
  options.registry?.collect(() => [...etcdSamples(service), ...traffic.samples(), ...descriptorSamples()]);
  const gateway = new Gateway(service, { meter, limits, origins: options.origins ?? [] });
  const minorVersion = options.version.replace(/\.\d+$/u, '.0');
  const pages: HttpPages = {
    gateway,
    version: JSON.stringify({ etcdserver: options.version, etcdcluster: minorVersion, storage: minorVersion }),
    health: new HealthChecks(service, options.health),
    metrics: options.metrics,
    status: () => JSON.stringify(statusReport(service, meter, options.health())),
    logIn: pageLogin(service),
    filter: httpRequestFilter({
      listenUrls: options.listenUrls,
      hosts: options.hosts ?? [],
      alwaysCheckHost: options.alwaysCheckHost,
      hasLogin: () => service.store.auth.enabled,
      origins: options.origins ?? [],
    }),
  };
  const http = createHttpServer(pages);
  const sockets = new Set<Socket>();
  const onConnection = (socket: Socket): void => {
    if (sockets.size >= service.settings.maxConnections) return void socket.destroy();
    sockets.add(socket);
    service.credentials.gate.accept(socket);
    traffic.watch(socket);
    socket.on('close', () => sockets.delete(socket));
    sniff(socket, {
      http2: (taken) => serveHttp2(rpc, taken, options.http2Server ?? 'own'),
      http1: (taken) => http.emit('connection', taken),
      timeoutMs: sniffTimeoutMs,
    });
  };
  const ports = openListenerPorts(listenUrls, {
    createServer: () => createServer({ noDelay: true }, onConnection),
    tls: options.tls,
    protocols,
    trouble,
  });
  const { urls, servers: listeners } = await ports.catch((error: unknown) => {
    service.stop();
    http.close();
    throw error;
  });
  return {
    urls,
    serveMonitoring: (request, response, target) => servePages(pages, request, response, target),
    close: closeOnce({ host, service, rpc, http, gateway, listeners, sockets }),
  };
}

function serveHttp2(rpc: GrpcServer, socket: Socket, server: Http2ServerName): void {
  if (server === 'own') rpc.adopt(socket, 'own');
  else openHttp2(socket, { adopt: (opened) => rpc.adopt(socket, 'node', opened), timeoutMs: sniffTimeoutMs });
}

interface Parts {
  readonly host: Pick<Host, 'at'>;
  readonly service: EtcdService;
  readonly rpc: GrpcServer;
  readonly http: HttpServer;
  readonly gateway: Gateway;
  readonly listeners: readonly Server[];
  readonly sockets: ReadonlySet<Socket>;
}

function closeOnce(parts: Parts): (deadlineMs: number) => Promise<void> {
  let closed: Promise<void> | undefined;
  return (deadlineMs) => (closed ??= closeAll(parts, deadlineMs));
}

async function closeAll({ host, service, rpc, http, gateway, listeners, sockets }: Parts, deadlineMs: number): Promise<void> {
  service.stop();
  const ended = Promise.all(listeners.map((listener) => new Promise((resolve) => listener.close(resolve))));
  const late = host.at(deadlineMs, () => {
    rpc.destroy();
    for (const socket of sockets) socket.destroy();
  });
  http.close();
  await Promise.all([rpc.close(), gateway.settled()]);
  for (const socket of sockets) socket.destroySoon();
  await ended;
  late.cancel();
}
