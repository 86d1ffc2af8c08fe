import { openHttpListener as openListener } from '@quorate/server/service';
import type { HttpListener as Listener, HttpListenerOptions as ListenerOptions } from '@quorate/server/service';
import { LockApi, type LockApiOptions } from './lock-api.ts';
import { lockHandlers } from './http-server.ts';
import { lockApiRoutes, openApiText } from './open-api.ts';
import { pageRoutes } from './routes/status-routes.ts';

/** The options of the HTTP/JSON listener. */
export interface HttpListenerOptions
  extends Omit<LockApiOptions, 'openApi'>, Omit<ListenerOptions, 'host' | 'logger' | 'serve' | 'reject' | 'answerOtherProtocol'> {
  /** The maximum size of a request body. */
  readonly maxBodyBytes: number;
  /** Called once for every response, for metrics. `id` is the route's operation id. */
  readonly observe: (id: string, status: number) => void;
}

/** An open HTTP/JSON listener. */
export interface HttpListener extends Listener {
  /** Returns the number of open long polls and of election streams. */
  readonly waiting: () => { readonly waits: number; readonly observers: number };
  /** Must be called after a snapshot was installed. */
  restored(): void;
  /**
   * Shuts down gracefully: ends long polls, rejects new requests, and closes each connection once it is idle, or at the monotonic
   * deadline at the latest. Never rejects.
   */
  close(deadlineMs: number): Promise<void>;
}

/** Opens the HTTP listener. Rejects if a port cannot be opened. */
export async function openHttpListener(options: HttpListenerOptions): Promise<HttpListener> {
  const api = new LockApi({ ...options, openApi: openApiText(options.version) });
  const handlers = lockHandlers({ ...options, api, routes: [...lockApiRoutes, ...pageRoutes] });
  const { listenUrls, hosts = [], alwaysCheckHost, hasLogin, origins = [], host, logger, tls } = options;
  const { maxConnections, requestArrivesMs, maxUnsentBytes, maxArrivingBytes } = options;
  const access = { listenUrls, hosts, alwaysCheckHost, hasLogin, origins, tls };
  const limits = { maxConnections, requestArrivesMs, maxUnsentBytes, maxArrivingBytes };
  const listener = await openListener({ ...access, ...limits, host, logger, ...handlers }).catch((error: unknown) => {
    api.close();
    throw error;
  });
  const close = async (deadlineMs: number): Promise<void> => {
    api.stop();
    await listener.close(deadlineMs);
    api.close();
  };
  let closed: Promise<void> | undefined;
  return {
    urls: listener.urls,
    serveMonitoring: handlers.serve,
    waiting: () => ({ waits: api.waits.count, observers: api.observers.count }),
    restored: () => api.restored(),
    close: (deadlineMs) => (closed ??= close(deadlineMs)),
  };
}
