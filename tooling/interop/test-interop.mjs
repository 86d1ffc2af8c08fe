// npm run test:interop: installs the services' stock clients into .cache/interop and runs them against three members of each protocol.
//   --service lock          the clients of that service: kv, lock, health or table
//   --engine rocksdb        the clients that run against that engine: memory or rocksdb
//   --clients etcdctl,go    those clients
//   --protocols raft,zab    those protocols
//   --http2-server node     the store's members speak gRPC through that server: own or node
//   --quick                 what CI runs: etcdctl on all protocols, the quick libraries on one, and the oracles
//   --without-quick         all the rest, as at night
//   --install-only          installs and runs nothing; it needs no build, so that it can run beside one
//   --update-table          writes the results into the services' guides; with --service, only into that service's
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { readPlan } from './plan.mjs';
import { resultPage, withTable } from './results.mjs';
import { installClient, runClient } from './run-client.mjs';
import { inParallel } from '../pack-check/child.mjs';
import { compile } from '../setup/compile.mjs';
import { prepare } from '../setup/prepare.mjs';
import { runMain } from '../setup/problem.mjs';
import { say } from '../setup/progress.mjs';
import { clustersAtATime, root } from '../setup/repository.mjs';
import { totalLine } from '../setup/testing/test-reports.mjs';

await runMain(async () => {
  const startedMs = performance.now();
  const { runs, installsOnly, tables } = readPlan(process.argv.slice(2));
  const installed = [];
  for (const { client } of runs) installed.push(await installClient(client));
  if (installsOnly) return installed.includes(undefined) ? 1 : 0;
  await prepare();
  await compile(['apps/health', 'apps/kv', 'apps/lock', 'apps/table']);
  say('running clients');
  const results = await inParallel([...runs.entries()], clustersAtATime, ([i, run]) => runClient(run, installed[i]));
  for (const service of tables) {
    const page = join(root, resultPage(service));
    const rows = results.filter((result) => result.title !== undefined && result.service === service);
    writeFileSync(page, withTable(readFileSync(page, 'utf8'), service, rows));
  }
  const [passed, failed] = ['passed', 'failed'].map((key) => results.reduce((sum, result) => sum + result[key], 0));
  process.stdout.write(`\nin ${((performance.now() - startedMs) / 1000).toFixed(1)} s\n${totalLine(passed, failed)}\n`);
  return failed > 0 ? 1 : 0;
});
