import { createServer } from 'node:http';
import { httpRequestFilter, openListenerPorts, type ServiceListener } from '@quorate/server/service';
import { urlsWith, type RunningMember } from '../running-member.ts';
import { ConsulApi } from './consul-api.ts';

/** Opens the HTTP listener with Consul's API. */
export async function openConsul(running: RunningMember): Promise<ServiceListener> {
  const { flags, health, metrics } = running.context;
  const listenUrls = urlsWith(flags.listenClientUrls, 'http', 'https');
  const api = new ConsulApi(running);
  const filter = httpRequestFilter({ listenUrls, hosts: flags.hostWhitelist, origins: flags.cors });
  const { urls, servers } = await openListenerPorts(listenUrls, {
    tls: flags.clientTls,
    createServer: () =>
      createServer((request, response) => {
        const target = filter(request, response);
        const { healthy, reason } = health();
        if (target.only !== undefined) response.writeHead(target.only === 'host' ? 421 : 204).end();
        else if (target.path === '/metrics') response.end(metrics.render());
        else if (target.path !== '/health') api.serve(request, response, target);
        else response.writeHead(healthy ? 200 : 503).end(JSON.stringify({ health: String(healthy), reason }));
      }),
  });
  return {
    clientUrls: urls,
    async close() {
      api.reads.stop();
      for (const server of servers) server.close().closeAllConnections();
    },
  };
}
