import { spawnSync, spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createAuthority, freePorts } from '@quorate/processes';
import { describe, expect, onTestFinished, test } from 'vitest';
import {
  compose,
  configMap,
  imagePath,
  pathOf,
  run,
  scratch,
  statefulSet,
  tableConfig,
  tableSet,
  textOf,
  type Variables,
} from './deploy-files.ts';

const waitOptions = { timeout: 15_000, interval: 25 };

interface Container {
  readonly url: string;
  readonly ended: Promise<number | null>;
  readonly output: () => string;
  readonly stop: () => Promise<number | null>;
}

/** Runs the entry script as the image does, but on loopback. */
async function enter(variables: Variables, ...words: string[]): Promise<Container> {
  const folder = scratch();
  const [port] = await freePorts(1);
  const env = {
    PATH: imagePath(),
    LISTEN_HOST: '127.0.0.1',
    CLIENT_PORT: `${port}`,
    [/ (\w+_DATA_DIR)=/u.exec(textOf('deploy/Dockerfile'))?.[1] ?? '']: join(folder, 'data'),
    ...variables,
  };
  const child = spawn(pathOf('deploy/entrypoint.sh'), words, { env });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (data) => (output += String(data)));
  const ended = new Promise<number | null>((resolve) => child.once('close', resolve));
  const end = (signal: NodeJS.Signals): Promise<number | null> => {
    child.kill(signal);
    return ended;
  };
  onTestFinished(async () => void (await end('SIGKILL')));
  return { url: `http://127.0.0.1:${port}`, ended, output: () => output, stop: () => end('SIGTERM') };
}

/** The settings of a file, with the defaults of its substitutions, and loopback in place of its hosts. */
function onLoopback(variables: Variables, peerPorts: readonly number[]): Variables {
  const ports = [...peerPorts];
  const text = JSON.stringify(variables)
    .replaceAll(/\$\{\w+:-(\w+)\}/gu, '$1')
    .replaceAll(/tcp:\/\/[^,"]+/gu, () => `tcp://127.0.0.1:${ports.shift()}`);
  return { ...(JSON.parse(text) as Variables), QUORATE_ELECTION_TIMEOUT: '300' };
}

function answers({ url, output }: Container, path: string | undefined): Promise<void> {
  return expect.poll(() => fetch(`${url}${path}`).then(({ status }) => status, output), waitOptions).toBe(200);
}

/** etcd's metric names that promtool warns about. Each has a replacement, which the alerts and the dashboard use. */
const misnamed =
  /^(?:etcd_debugging_mvcc_(?:keys|slow_watcher|watch_stream|watcher)_total|etcd_server_proposals_(?:applied|committed)_total)$/u;

/** The metrics of the alerts and the dashboard that each service must have. None of them runs with an engine here, and not all with TLS. */
const ownMetrics = {
  // It runs without --self-repair.
  kv: /^(?!quorate_(?:lock|health|node|table)_|\w+repair)/u,
  lock: /^(?!quorate_(?:kv|health|node|table)_|etcd_)/u,
  table: /^(?:quorate_(?:node|table|state)|process|nodejs)_/u,
};

async function expectMonitoredMetrics({ url }: Container, service: keyof typeof ownMetrics): Promise<void> {
  const page = await (await fetch(`${url}/metrics`)).text();
  const text = textOf('deploy/prometheus/alerts.yaml') + textOf('deploy/grafana/dashboard.json');
  const used = (text.match(/\b(?:quorate|process|nodejs|etcd)_\w+/gu) ?? []).filter(
    (name) => ownMetrics[service].test(name) && !/_engine_|_database_|_certificate_/u.test(name),
  );
  expect(used.filter((name) => !page.includes(`# TYPE ${name.replace(/_bucket$/u, '')} `) || misnamed.test(name))).toEqual([]);
  expect(page).toContain(`# TYPE quorate_${service === 'table' ? 'node_' : ''}journal_syncs_total counter`);
  const { stderr } = spawnSync('promtool', ['check', 'metrics'], { input: page, encoding: 'utf8' });
  const lintWarnings = stderr.trim().split('\n');
  expect(lintWarnings.filter((line) => line !== '' && !misnamed.test(line.split(' ')[0] ?? ''))).toEqual([]);
}

describe.skipIf(process.platform === 'win32' /* needs sh */)('the entry script', () => {
  test('makes a cluster of the pods, which pass their probes and come back as existing members', async () => {
    const settings = onLoopback(configMap.data ?? {}, await freePorts(3));
    const { args = [], startupProbe, livenessProbe, readinessProbe } = statefulSet.spec?.template.spec?.containers[0] ?? {};
    const volumes = scratch();
    const pod = (position: number, more: Variables = {}): Promise<Container> =>
      enter({ ...settings, HOSTNAME: `quorate-${position}`, QUORATE_DATA_DIR: join(volumes, `${position}`), ...more }, ...args);
    const first = await pod(0);
    // Without a majority a pod must be neither restarted nor ready.
    await answers(first, startupProbe?.httpGet?.path);
    await answers(first, livenessProbe?.httpGet?.path);
    expect(readinessProbe?.httpGet?.path).toBe('/readyz');
    for (const one of [first, await pod(1), await pod(2)]) await answers(one, '/readyz');
    await expectMonitoredMetrics(first, 'kv');
    expect(await first.stop()).toBe(0);
    await answers(await pod(0, { QUORATE_INITIAL_CLUSTER_STATE: 'existing' }), '/readyz');
  });

  test.each([
    ['quorate', statefulSet],
    ['quorate-table', tableSet],
  ])('lets clients of other namespaces dial the Services of %s, and no other name', async (name, { spec }) => {
    const { args: [service = ''] = [], env = [] } = spec?.template.spec?.containers[0] ?? {};
    const fields: Variables = { 'metadata.namespace': 'shop', 'metadata.name': `${name}-0` };
    const variables: Record<string, string> = {};
    // Kubernetes replaces only the variables that are defined further up.
    for (const { name: key, value = '', valueFrom } of env)
      variables[key] =
        fields[valueFrom?.fieldRef?.fieldPath ?? ''] ??
        value.replaceAll(/\$\((\w+)\)/gu, (whole, one: string) => variables[one] ?? whole);
    const [peer] = await freePorts(1);
    const pod = await enter(variables, service, `--listen-peer-urls=tcp://127.0.0.1:${peer}`);
    await answers(pod, '/readyz');
    const statusFor = (host: string): string =>
      run('curl', '-s', '--noproxy', '*', '-o', '/dev/null', '-w', '%{http_code}', '-H', `Host: ${host}`, `${pod.url}/version`)
        .output;
    const own = [name, spec?.serviceName, `${name}-0.${spec?.serviceName}`].flatMap((one) => [`${one}.shop`, `${one}.shop.svc`]);
    expect([...own, 'shop.example'].map(statusFor)).toEqual([...own.map(() => '200'), '421']);
  });

  test('makes a cluster of the services of the compose file, which pass their health check', async () => {
    const ports = await freePorts(3);
    const started = Object.values(compose.services).map(async ({ hostname, environment, healthcheck }) => {
      const one = await enter({ ...onLoopback(environment, ports), HOSTNAME: hostname });
      await answers(one, '/readyz');
      // Podman 4.3 joins the words of a health check, and splits them again at each space.
      const words = healthcheck.test
        .join(' ')
        .split(' ')
        .slice(2)
        .map((word) => word.replace(/http:\/\/[^/]+/u, one.url));
      return run(process.execPath, ...words).status;
    });
    expect(await Promise.all(started)).toEqual([0, 0, 0]);
  });

  test('starts the lock service from flags, which take precedence, and from quoted variables', async () => {
    const [a, b] = await freePorts(2);
    const cluster = `a=tcp://127.0.0.1:${a},b=tcp://127.0.0.1:${b}`;
    const words = ['lock', '--election-timeout=300', '--self-repair'];
    const first = await enter({ QUORATE_NAME: 'b' }, ...words, '--name=a', '--initial-cluster', cluster);
    await enter({ QUORATE_NAME: '"b"\r', QUORATE_INITIAL_CLUSTER: `'${cluster}'` }, ...words);
    await answers(first, '/readyz');
    await expectMonitoredMetrics(first, 'lock');
  });

  test("lets etcd's variables override the image's defaults", async () => {
    const [client, peer] = await freePorts(2);
    const [url, volume] = [`http://127.0.0.1:${client}`, scratch()];
    const cluster = { ETCD_NAME: 'a', ETCD_INITIAL_CLUSTER: `a=http://127.0.0.1:${peer}` };
    const { output } = await enter({ ...cluster, ETCD_DATA_DIR: volume, ETCD_LISTEN_CLIENT_URLS: url });
    const ready = `a is ready: raft, clients ${url}, peers tcp://127.0.0.1:${peer}, data in ${volume} `;
    await expect.poll(output, waitOptions).toContain(ready);
  });

  test('starts the health-check service', async () => {
    const [port] = await freePorts(1);
    await answers(await enter({}, 'health', `--listen-peer-urls=tcp://127.0.0.1:${port}`), '/v1/agent/self');
  });

  test('gives each pod of the table service its place, and refuses a pod that has none', async () => {
    const keys = join(scratch(), 'keys');
    writeFileSync(keys, 'id secret');
    const settings = { ...onLoopback(tableConfig.data ?? {}, await freePorts(3)), QUORATE_ACCESS_KEYS_FILE: keys };
    const { containers: [container] = [], topologySpreadConstraints } = tableSet.spec?.template.spec ?? {};
    const zoneLabel = topologySpreadConstraints?.[0]?.topologyKey;
    const pod = (position: number, zone: string): Promise<Container> => {
      const fields: Variables = {
        "metadata.labels['topology.kubernetes.io/region']": 'eu',
        [`metadata.labels['${zoneLabel}']`]: zone,
        'spec.nodeName': `host-${position}`,
      };
      const valueOf = (variable: string): string =>
        fields[container?.env?.find(({ name }) => name === variable)?.valueFrom?.fieldRef?.fieldPath ?? ''] ?? '';
      const words = (container?.args ?? []).map((word) =>
        word.replace(/\$\((\w+)\)/u, (_, variable: string) => valueOf(variable)),
      );
      return enter({ ...settings, HOSTNAME: `quorate-table-${position}` }, ...words, '--self-repair');
    };
    const pods = await Promise.all([pod(0, 'a'), pod(1, 'b'), pod(2, 'c')]);
    for (const one of pods) await answers(one, container?.readinessProbe?.httpGet?.path);
    const members = ['a', 'b', 'c'].map((zone, i) => ({ name: `quorate-table-${i}`, region: 'eu', zone, machine: `host-${i}` }));
    expect(await (await fetch(`${pods[0].url}/v1/members`)).json()).toMatchObject({ members });
    // The metrics of requests appear with the first one, which fails here because it is not signed.
    await fetch(pods[0].url, { method: 'POST', body: '{}', headers: { 'x-amz-target': 'DynamoDB_20120810.ListTables' } });
    await expectMonitoredMetrics(pods[0], 'table');
    const unplaced = await pod(0, '');
    expect([await unplaced.ended, unplaced.output()]).toEqual([64, expect.stringContaining('--zone needs a value')]);
  });

  test('refuses a node of a table cluster that does not know its machine', async () => {
    const { QUORATE_INITIAL_CLUSTER: cluster = '' } = onLoopback(tableConfig.data ?? {}, await freePorts(3));
    const variables = { HOSTNAME: 'quorate-table-0', QUORATE_INITIAL_CLUSTER: cluster };
    for (const node of [await enter(variables, 'table'), await enter({}, 'table', '--initial-cluster', cluster)])
      expect([await node.ended, node.output()]).toEqual([64, expect.stringContaining('Set --machine or QUORATE_MACHINE')]);
    expect(await (await enter(variables, 'table', 'backup', '--help')).ended).toBe(0);
    await answers(await enter({ ...variables, QUORATE_MACHINE: 'host-0' }, 'table'), '/livez');
  });

  test('serves https with a certificate, and does not name a single member after its host', async () => {
    const { certFile, keyFile } = createAuthority(scratch(), 'clients')('alone');
    const [port] = await freePorts(1);
    const variables = { QUORATE_CERT_FILE: certFile, QUORATE_KEY_FILE: keyFile, HOSTNAME: 'localhost' };
    const { output } = await enter(variables, '--listen-peer-urls', `tcp://127.0.0.1:${port}`);
    await expect.poll(output, waitOptions).toContain('default is ready: raft, clients https://');
  });

  test('refuses an unknown service, and a host that is no member', async () => {
    const unknown = await enter({}, 'store');
    expect([await unknown.ended, unknown.output()]).toEqual([64, expect.stringContaining('Write kv, lock, health or table')]);
    const nonMember = await enter({ ...onLoopback(configMap.data ?? {}, await freePorts(3)), HOSTNAME: 'quorate-3' });
    expect([await nonMember.ended, nonMember.output()]).toEqual([78, expect.stringContaining('no member called quorate-3')]);
  });
});
