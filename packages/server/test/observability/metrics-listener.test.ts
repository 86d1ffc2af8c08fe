import { expect, onTestFinished, test } from 'vitest';
import { protocolNames, transportNames } from '../../src/bootstrap/load-parts.ts';
import { createLogger } from '../../src/observability/logger.ts';
import { memberFlagTable } from '../../src/flags/member-flag-table.ts';
import { openMetricsListener } from '../../src/observability/metrics-listener.ts';
import { createMetrics } from '@quorate/member/internal';
import { nodeHost } from '@quorate/host/node';
import { parseFlags } from '../../src/cli/parse-flags.ts';
import { resolveFlags } from '../../src/flags/resolve-flags.ts';
import type { ServiceContext } from '../../src/service/service-definition.ts';
import { freePorts } from '../fixtures/member.ts';
import { registerService } from '../fixtures/register-service.ts';

const table = memberFlagTable(registerService.defaults, { protocols: protocolNames, transports: transportNames });
const resolve = (...argv: string[]) =>
  resolveFlags(parseFlags(table, { argv, env: {} }), { table, extra: [], clientSchemes: ['http', 'https'] });

test('the metrics listener needs no --insecure, but its own port, and a certificate for https', () => {
  expect(resolve('--listen-metrics-urls=http://0.0.0.0:2381').problems).toEqual([]);
  expect(resolve('--listen-metrics-urls=https://0.0.0.0:2381').problems).toMatchObject([{ code: 'E_TLS' }]);
  const twice = ['metrics', 'client'].map((listener) => `--listen-${listener}-urls=http://127.0.0.1:2381`);
  expect(resolve(...twice).problems).toMatchObject([{ code: 'E_URL' }]);
});

test('a service without pages of its own reports the health and metrics of its member', async () => {
  const url = `http://127.0.0.1:${(await freePorts(1))[0]}`;
  const metrics = createMetrics();
  metrics.collect(() => [{ kind: 'gauge', name: 'answer', help: 'A number.', value: 42 }]);
  const context = {
    flags: resolve(`--listen-metrics-urls=${url}`).flags,
    host: nodeHost(),
    logger: createLogger({ format: 'text', write: () => undefined, wallMs: () => 0 }),
    metrics,
    health: () => ({ healthy: false, reason: 'RAFT NO LEADER' }),
  };
  const listener = await openMetricsListener(context as unknown as ServiceContext, [], '1.2.3');
  onTestFinished(() => listener.close(0));
  const get = async (path: string) => {
    const response = await fetch(url + path);
    return `${response.status} ${await response.text()}`.trim();
  };
  expect(await Promise.all(['/livez', '/readyz', '/health', '/version', '/livez/other'].map(get))).toEqual([
    '200 ok',
    '503 RAFT NO LEADER',
    '503 {"health":"false","reason":"RAFT NO LEADER"}',
    '200 {"version":"1.2.3"}',
    '404 404 page not found',
  ]);
  expect(await get('/metrics')).toContain('\nanswer 42');
});
