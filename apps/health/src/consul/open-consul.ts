import { openServiceApi, statusPageFiles, type ServiceListener } from '@quorate/server/service';
import { urlsWith, type RunningMember } from '../running-member.ts';
import { summaryOf } from '../status/summary.ts';
import { ConsulApi } from './consul-api.ts';
import { passwordOf, tokenOf } from './request/token.ts';

// `bin/` is shipped unchanged, even in the package `quorate`, which has no `src/`.
const pageFolder = new URL('../../bin/status-page/', import.meta.url);

/** Opens the HTTP listener: Consul's API, and the routes that every service has. */
export async function openConsul(running: RunningMember): Promise<ServiceListener> {
  const { context, access, version } = running;
  const api = new ConsulApi(running, context.flags.maxRequestBytes);
  const listener = await openServiceApi(context, {
    listenUrls: urlsWith(context.flags.listenClientUrls, 'http', 'https'),
    version,
    // Twice the limit on blocking queries, so that they leave room for other requests.
    maxConnections: 20_000,
    serve: (request, response, target) => api.serve(request, response, target),
    hasLogin: () => access.requiresLogin('http'),
    deny: (level, request) => access.operatorDenial(level, request.socket, tokenOf(request), passwordOf(request)),
    status: () => summaryOf(running),
    page: statusPageFiles(pageFolder, ['health.css', 'page.mjs', 'lists.mjs']),
    onClose: () => api.reads.stop(),
  });
  return { ...listener, clientUrls: listener.urls };
}
