import { processMemory, sendError, shardsOf, spareMemory } from '@quorate/server/internal';
import { openServiceApi } from '@quorate/server/service';
import type { ServiceListener } from '@quorate/server/service';
import { startTableApi } from '../api.ts';
import { ApiError } from '../errors.ts';
import { watchAccessKeys } from './access/access-keys.ts';
import { verifySignature } from './access/verify-signature.ts';
import { apiRoute } from './api-route.ts';
import { droppedFields } from './ignored-inputs.ts';
import { sendApiError } from './responses.ts';
import { clusterRoutes } from './routes/cluster-routes.ts';
import { Uploads } from './routes/uploads.ts';
import type { Authenticate, ServerContext } from './server-context.ts';
import { settingsOf } from './table-flags.ts';
import { requestLimits } from './request-memory.ts';

/** Long enough for a batch of 16 MiB over a link of 5 Mbit/s. */
const requestArrivesMs = 30_000;

/** Starts the API on a node, and opens the client port. */
export async function openListener(context: ServerContext, version: string): Promise<ServiceListener> {
  const { node, host, logger, flags, metrics } = context;
  const { keysFile, isStatusSigned } = settingsOf(flags);
  const keys = keysFile === '' ? undefined : watchAccessKeys(keysFile, context);
  const authenticate: Authenticate = (request, target, body) =>
    keys && verifySignature({ request, target, body }, keys.secretOf, host.wallMs());
  const onError = (error: unknown): void =>
    logger.error('E_INTERNAL: a request has failed', { cause: error instanceof Error ? error.stack : String(error) });
  const limits = requestLimits(spareMemory(processMemory()).heapBytes);
  const api = startTableApi({ node, shards: shardsOf(node), host, onError, maxBatchBytes: limits.maxBatchBytes });
  const help = 'Items that this node has deleted because their time to live had passed.';
  metrics.collect(() => [{ kind: 'counter', name: 'quorate_table_expired_items_total', help, value: api.expiredItems }]);

  const call = (operation: string, json: unknown): Promise<object> => {
    const dropped = droppedFields(operation, json);
    if (dropped !== undefined) logger.info(`ignored: ${dropped.join(', ')} of ${operation}, because capacity limits nothing`);
    return api.call(operation, json);
  };
  const serveApi = apiRoute(context, { call, authenticate, onError, ...limits });
  const uploads = new Uploads(context);
  const serveCluster = clusterRoutes(context, { authenticate, isStatusSigned, onError, uploads });
  const listener = await openServiceApi(context, {
    listenUrls: flags.listenClientUrls,
    version,
    requestArrivesMs,
    monitoringOnly: true,
    hasLogin: () => keys !== undefined,
    serve: (request, response, target) =>
      (request.method === 'POST' && target.path === '/' ? serveApi : serveCluster)(request, response, target),
    reject(response, error) {
      const type = error.status === 503 ? 'ServiceUnavailable' : 'AccessDeniedException';
      if (response.req.headers['x-amz-target'] === undefined) sendError(response, error);
      else sendApiError(response, new ApiError(type, error.message));
    },
  });
  return {
    ...listener,
    async close(deadlineMs) {
      await Promise.all([listener.close(deadlineMs), api.stop().catch(onError), uploads.stop()]);
      keys?.stop();
    },
  };
}
