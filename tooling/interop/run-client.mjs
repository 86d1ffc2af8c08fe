import process from 'node:process';
import { Problem } from '../setup/problem.mjs';
import { runVitest } from '../setup/testing/run-tests.mjs';
import { describeCounts } from '../setup/testing/test-reports.mjs';
import { serviceOf } from './plan.mjs';
import { countResults } from './results.mjs';
import { databaseUser, software } from './software.mjs';

const noReport = { success: false, testResults: [] };

/** The paths of what a client needs. If something cannot be installed, says why and returns undefined. */
export async function installClient({ name, needs }) {
  const paths = {};
  try {
    for (const need of needs) paths[need] = await software[need]();
    return paths;
  } catch (error) {
    if (!(error instanceof Problem)) throw error;
    process.stdout.write(`✗ ${name}: ${error.message}\nWhat to do: ${error.next}\n`);
    return undefined;
  }
}

/** Runs the tests of one client and prints its line. Without `paths` it was not installed, which is a failure on each protocol. */
export async function runClient(planned, paths) {
  const { client, protocols } = planned;
  const startedMs = performance.now();
  const { report, output } = paths === undefined ? { report: noReport, output: '' } : await runTestsOf(planned, paths);
  const columns = client.tests === undefined ? protocols : [];
  const result = countResults(report, columns);
  if (result.failed > 0) process.stdout.write(output);
  const seconds = (performance.now() - startedMs) / 1000;
  process.stdout.write(`${describeCounts(`${client.name} ${columns.join(',')}`, { ...result, skipped: 0, seconds })}\n`);
  for (const figure of result.figures) process.stdout.write(`    ${figure}\n`);
  return { ...result, title: client.title, service: serviceOf(client) };
}

/** The test files of a client. vitest matches substrings of paths, so each filter includes the folder and the suffix. */
export function testFiles({ name, service = 'kv', files = [name] }) {
  const folder = { kv: 'etcd', lock: 'zookeeper', health: 'health', table: 'dynamodb' }[service];
  return files.map((file) => `test/clients/${folder}/${file}.interop.ts`);
}

/** The environment of a client's tests, which the members that they start inherit. */
export function testEnvironment({ client, protocols, http2Server, quick }, paths) {
  // Members, etcd's programs, Patroni and the clients of Consul and AWS read variables as settings. Those of a real installation must
  // not reach the tests.
  const env = Object.fromEntries(
    Object.entries(process.env).filter(([key]) => !/^(QUORATE_|ETCD|CONSUL_|PATRONI|PG|AWS_|BOTO_|PYNAMODB_)/.test(key)),
  );
  if (http2Server !== undefined && serviceOf(client) === 'kv') env.QUORATE_HTTP2_SERVER = http2Server;
  if (client.tests === undefined)
    return { ...env, INTEROP_PLAN: JSON.stringify({ protocols, quick, paths, databaseUser, engine: client.engine }) };
  if (!quick) env.QUORATE_TEST_PROTOCOLS = 'all';
  return { ...env, QUORATE_TEST_ETCD: paths.etcd, QUORATE_TEST_ETCDCTL: paths.etcdctl, QUORATE_TEST_ZOOKEEPER: paths.zookeeper };
}

function runTestsOf(planned, paths) {
  const { client } = planned;
  const { folder = 'tests/interop', mode = 'oracle', pattern } = client.tests ?? {};
  const chosen = client.tests === undefined ? ['--mode=interop', ...testFiles(client)] : [`--mode=${mode}`, pattern];
  const env = { ...testEnvironment(planned, paths), QUORATE_TEST_FOLDERS: folder, TEST_IS_PREPARED: 'true' };
  return runVitest([...chosen, '--reporter=verbose'], { env, capture: true });
}
