import { mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Dashboard } from '@grafana/schema';
import { DCLinter } from 'dclint';
import { validate } from 'dockerfile-utils';
import type { IService } from 'kubernetes-models/v1/Service';
import { expect, test } from 'vitest';
import {
  configMap,
  dashboard,
  lacks,
  manifests,
  pathOf,
  run,
  scratch,
  statefulSet,
  tableConfig,
  tableSet,
  textOf,
} from './deploy-files.ts';

test('the Dockerfile is valid, and starts the entry script', () => {
  const text = textOf('deploy/Dockerfile');
  expect(validate(text)).toEqual([]);
  expect(text).toContain(`ENTRYPOINT ["${/^COPY .*deploy\/entrypoint\.sh (\S+)$/mu.exec(text)?.[1]}"]`);
});

test('the compose file follows the Compose specification', () => {
  const results: { messages: { type: string }[] }[] = new DCLinter({
    rules: {},
    quiet: false,
    debug: false,
    exclude: [],
  }).lintFiles([pathOf('deploy/compose.yaml')], false);
  expect(results).toHaveLength(1);
  expect(results.flatMap(({ messages }) => messages).filter(({ type }) => type === 'error')).toEqual([]);
});

// Both schemas are published as types. The compiler also finds misspelt fields, which the OpenAPI schema of Kubernetes allows.
test('manifests and dashboard follow the schemas of Kubernetes and Grafana', () => {
  const cache = pathOf('tests/interop/.cache');
  mkdirSync(cache, { recursive: true });
  const file = join(scratch(cache), 'documents.mts');
  const documents = [
    [dashboard, `import('@grafana/schema').Dashboard`] as const,
    ...manifests.map((one) => [one, `import('kubernetes-models/${one.apiVersion}/${one.kind}').I${one.kind}`] as const),
  ];
  writeFileSync(file, documents.map(([value, type]) => `(${JSON.stringify(value)}) satisfies ${type};`).join('\n'));
  const options = '--ignoreConfig --noEmit --strict --skipLibCheck --module preserve --lib es2023'.split(' ');
  expect(run(process.execPath, pathOf('node_modules/typescript/bin/tsc'), ...options, file)).toEqual({ status: 0, output: '' });
});

test('the dashboard defines the variables that it uses', () => {
  const text = textOf('deploy/grafana/dashboard.json');
  const defined = (JSON.parse(text) as Dashboard).templating?.list?.map(({ name }) => name);
  expect(new Set(text.match(/(?<=\$\{?)[a-z]\w*/gu))).toEqual(new Set(defined));
});

test.each([
  ['store', statefulSet, configMap, 2380],
  ['table service', tableSet, tableConfig, 8100],
])('pods of the %s start and find each other before any of them is ready', (_name, { metadata, spec }, { data }, port) => {
  const services = manifests.filter(({ kind }) => kind === 'Service') as IService[];
  const peers = services.find((service) => service.metadata?.name === spec?.serviceName);
  expect(peers?.spec).toMatchObject({
    clusterIP: 'None',
    publishNotReadyAddresses: true,
    selector: spec?.template.metadata?.labels,
  });
  expect(spec?.podManagementPolicy).toBe('Parallel');
  const pods = Array.from({ length: spec?.replicas ?? 0 }, (_, position) => `${metadata?.name}-${position}`);
  expect(data?.['QUORATE_INITIAL_CLUSTER']).toBe(pods.map((pod) => `${pod}=tcp://${pod}.${spec?.serviceName}:${port}`).join());
});

test.skipIf(lacks('systemd-analyze') /* needs systemd */)('systemd finds no problem in the unit', () => {
  expect(run('systemd-analyze', 'verify', '--recursive-errors=no', pathOf('deploy/systemd/quorate@.service'))).toEqual({
    status: 0,
    output: '',
  });
});

test('every variable in the files is a flag or a default of the deployment', () => {
  const helpOf = (service: string): string =>
    run(process.execPath, pathOf(`apps/${service}/bin/quorate-${service}.mjs`), '--help').output;
  const output = helpOf('kv') + helpOf('lock') + helpOf('table');
  const files = readdirSync(pathOf('deploy'), { recursive: true, encoding: 'utf8' }).map((file) => `deploy/${file}`);
  const text = files
    .filter((file) => statSync(pathOf(file)).isFile())
    .map(textOf)
    .join('\n');
  const flags = [...new Set(text.match(/(?<=QUORATE_)(?!DEFAULT_(?:DATA_DIR|HOST|LISTEN_HOST|CLIENT_PORT)\b)\w+/gu))].map(
    (name) => name.toLowerCase().replaceAll('_', '-'),
  );
  expect(flags).toContain('initial-cluster');
  expect(flags.filter((flag) => !output.includes(`  --${flag} `))).toEqual([]);
});
