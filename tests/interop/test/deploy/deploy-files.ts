import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { IStatefulSet } from 'kubernetes-models/apps/v1/StatefulSet';
import type { IConfigMap } from 'kubernetes-models/v1/ConfigMap';
import { onTestFinished } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';

export type Variables = Readonly<Record<string, string>>;

/** The path of a file of the repository. */
export const pathOf = (file: string): string => fileURLToPath(new URL(`../../../../${file}`, import.meta.url));
export const textOf = (file: string): string => readFileSync(pathOf(file), 'utf8');

export const manifests = ['members', 'network', 'table/nodes', 'table/network', 'jobs/bench', 'jobs/simulator']
  .flatMap((name) => [...parseAllDocuments(textOf(`deploy/kubernetes/${name}.yaml`))])
  .map((document) => document.toJS() as { apiVersion: string; kind: string });
export const [statefulSet, tableSet] = manifests.filter(({ kind }) => kind === 'StatefulSet') as [IStatefulSet, IStatefulSet];
export const [configMap, tableConfig] = manifests.filter(({ kind }) => kind === 'ConfigMap') as [IConfigMap, IConfigMap];

export const compose = parse(textOf('deploy/compose.yaml'), { merge: true }) as {
  services: Record<string, { hostname: string; environment: Variables; healthcheck: { test: string[] } }>;
};

export const dashboard = JSON.parse(textOf('deploy/grafana/dashboard.json')) as { panels: { targets: { expr: string }[] }[] };

export const alerts = (
  parse(textOf('deploy/prometheus/alerts.yaml')) as { groups: { rules: { alert: string; expr: string }[] }[] }
).groups.flatMap(({ rules }) => rules);

/** A folder that lasts as long as the test. */
export function scratch(parent = tmpdir()): string {
  const folder = mkdtempSync(join(parent, 'quorate-deploy-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** Returns a PATH that has the commands, as the image does. */
export function imagePath(): string {
  const folder = scratch();
  for (const name of ['kv', 'lock', 'health', 'table', 'bench', 'sim']) {
    const program = pathOf(`apps/${name}/bin/quorate-${name}.mjs`);
    writeFileSync(join(folder, `quorate-${name}`), `#!/bin/sh\nexec "${process.execPath}" "${program}" "$@"\n`, { mode: 0o755 });
  }
  return `${folder}${delimiter}${process.env['PATH']}`;
}

export function run(program: string, ...words: string[]): { status: number | null; output: string } {
  const { status, stdout, stderr } = spawnSync(program, words, { encoding: 'utf8' });
  return { status, output: `${stdout}${stderr}` };
}

/** True if a program is not installed. Always false in CI, where a missing program fails its tests. */
export const lacks = (program: string): boolean => process.env['CI'] !== 'true' && run(program, '--version').status !== 0;
