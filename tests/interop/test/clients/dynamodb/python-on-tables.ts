import { readdirSync } from 'node:fs';
import { delimiter } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, test } from 'vitest';
import { noteVersion, paths, protocols } from '../matrix.ts';
import { useChecks } from '../named-checks.ts';
import { start } from '../running.ts';
import { useTableNodes } from './table-nodes.ts';

const clients = fileURLToPath(new URL('../../../clients/', import.meta.url));

/** Makes a test of each check in clients/boto3/LIBRARY_checks.py, for each protocol. `checks` has their titles by their names. */
export function describePython(library: string, checks: Readonly<Record<string, string>>): void {
  describe.each(protocols)('%s', (protocol) => {
    const nodes = useTableNodes(protocol);
    const check = useChecks(() => {
      const env = { ...nodes.environment(), PYTHONPATH: [paths.boto3, `${clients}python`].join(delimiter) };
      return start('python3', ['-B', `${clients}boto3/${library}_checks.py`, nodes.url(0)], { env });
    });
    for (const [name, title] of Object.entries(checks))
      test(title, async ({ task }) => {
        noteVersion({ task }, readdirSync(paths.boto3).find((folder) => folder.startsWith(`${library}-`)) ?? '');
        await check(name, { kill: nodes.killAfterSplit });
      });
  });
}
