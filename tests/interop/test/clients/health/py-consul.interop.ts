import { readdirSync } from 'node:fs';
import { delimiter } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, test } from 'vitest';
import { noteVersion, paths, protocols } from '../matrix.ts';
import { useChecks } from '../named-checks.ts';
import { start } from '../running.ts';
import { memberAt, useHealthMembers } from './health-members.ts';

const clients = fileURLToPath(new URL('../../../clients/', import.meta.url));
const env = { ...process.env, PYTHONPATH: [paths.pyConsul, `${clients}python`].join(delimiter) };

const checks = {
  keys: 'puts, compares, lists and deletes keys',
  transaction: 'runs a transaction',
  blocking: 'waits in a blocking query until a change or the timeout',
  sessions: 'gives a key to one session at a time',
  services: 'registers a service, and reports its health',
  probes: 'follows HTTP and TCP checks',
  members: 'finds the members and their leader',
};

describe.each(protocols)('%s', (protocol) => {
  const cluster = useHealthMembers(protocol);
  const check = useChecks(() => start('python3', ['-B', `${clients}py-consul/checks.py`, memberAt(cluster(), 0).url], { env }));
  for (const [name, title] of Object.entries(checks))
    test(title, async ({ task }) => {
      noteVersion({ task }, readdirSync(paths.pyConsul).find((folder) => folder.startsWith('py_consul-')) ?? '');
      await check(name);
    });
});
