import { createCluster, serviceProgram } from '@quorate/processes';
import { ask } from '../clients/ask.mjs';
import { http } from '../clients/http.mjs';

/** Some metrics appear only after a request. */
const requests = {
  'quorate-kv': ['get', 'a'],
  'quorate-lock': '/v1/locks',
  'quorate-health': { call: 'GET /v1/catalog/nodes' },
  'quorate-table': { dynamo: 'DescribeTable', body: { TableName: 'none' } },
};

const commonPages = ['/', '/status.json', '/health', '/livez', '/readyz', '/version', '/metrics', '/v1/members'];
const consulPages = [
  'agent/self',
  'agent/members',
  'status/leader',
  'status/peers',
  'catalog/datacenters',
  'catalog/nodes',
  'session/list',
  'backup',
];
/** These services publish no list of their routes. The questions of their data sets use the other ones. */
const pages = { 'quorate-table': commonPages, 'quorate-health': [...commonPages, ...consulPages.map((path) => `/v1/${path}`)] };

/** Lists the routes of a service, and the metrics of a leader and a follower with their types and labels. */
export async function servedLines(command) {
  const isLock = command === 'quorate-lock';
  const { program } = serviceProgram(command.replace('quorate-', ''));
  const cluster = await createCluster({ program, listeners: isLock ? ['zk'] : [] }, { size: 2 });
  try {
    await cluster.serve();
    const lines = [];
    for (const { url } of cluster.members) {
      await ask(url, requests[command]);
      lines.push(...metricsIn((await http(`${url}/metrics`)).text));
    }
    const [{ url }] = cluster.members;
    lines.push(...(await (isLock ? publishedRoutes(url) : answeredRoutes(url, pages[command] ?? []))));
    return lines.map((line) => `${command} ${line}`);
  } finally {
    await cluster.close();
  }
}

function* metricsIn(text) {
  for (const [, nameAndType] of text.matchAll(/^# TYPE (.*)/gmu)) yield `metric ${nameAndType}`;
  for (const [, name, labels] of text.matchAll(/^(\w+)\{(.*)\}/gmu))
    for (const [, label] of labels.matchAll(/(\w+)="[^"]*"/gu)) yield `metric ${name}{${label}}`;
}

async function publishedRoutes(url) {
  const { paths } = await ask(url, '/openapi.json');
  return Object.entries(paths).flatMap(([path, methods]) =>
    Object.keys(methods).map((method) => `route ${method} ${path.replaceAll(/\{\w+\}/gu, '{}')}`),
  );
}

async function answeredRoutes(url, paths) {
  const lines = [];
  for (const path of paths) {
    const { status } = await http(url + path);
    if (status < 400 || status >= 500) lines.push(`route get ${path}`);
  }
  return lines;
}
