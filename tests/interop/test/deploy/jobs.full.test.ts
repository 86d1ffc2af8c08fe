import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startCluster } from '@quorate/processes';
import type { IJob } from 'kubernetes-models/batch/v1/Job';
import type { INetworkPolicy } from 'kubernetes-models/networking.k8s.io/v1/NetworkPolicy';
import { expect, onTestFinished, test } from 'vitest';
import { start } from '../remote-load/hosts.ts';
import { imagePath, manifests, pathOf, scratch, statefulSet, textOf } from './deploy-files.ts';

const jobs = manifests.filter(({ kind }) => kind === 'Job') as IJob[];
const jobNamed = (name: string): IJob['spec'] => jobs.find(({ metadata }) => metadata?.name === name)?.spec;
const argsOf = (name: string): readonly string[] => jobNamed(name)?.template.spec?.containers[0]?.args ?? [];

/** Runs a Job as two pods, with some flags replaced or added, and then the manual's commands that collect its result. Returns their output. */
async function runJob(name: string, replaced: Readonly<Record<string, string>>, ...more: string[]): Promise<string> {
  const cwd = scratch();
  const PATH = imagePath();
  const logs = [0, 1].map(async (index) => {
    const env: Record<string, string> = { PATH, JOB_COMPLETION_INDEX: `${index}`, QUORATE_DATA_DIR: '/var/lib/quorate/data' };
    const words = argsOf(name)
      .map((word) =>
        word.replace(/^(--[\w-]+)=.*/u, (whole, flag: string) => (flag in replaced ? `${flag}=${replaced[flag]}` : whole)),
      )
      .map((word) => word.replace(/\$\((\w+)\)\/\d+$/u, (_, variable: string) => `${env[variable]}/2`));
    const { code, output } = await start([pathOf('deploy/entrypoint.sh'), ...words, ...more], { cwd, env }).ended;
    expect(code, output).toBe(0);
    return output;
  });
  writeFileSync(join(cwd, 'pods'), (await Promise.all(logs)).join(''));
  const [commands = ''] =
    new RegExp(`^kubectl logs .*job-name=${name}' .*\\n.*`, 'mu').exec(textOf('docs/operating/load-testing.md')) ?? [];
  const script = `kubectl() { cat pods; }; npx() { "$@"; }\n${commands}`;
  const { code, output } = await start(['sh', '-ec', script], { cwd, env: { PATH } }).ended;
  expect(code, output).toBe(0);
  return output;
}

test.each(['quorate-bench', 'quorate-sim'])(
  'the Job %s has one shard for each of its pods, in the image of the members',
  (name) => {
    const { completionMode, completions, template } = jobNamed(name) ?? {};
    expect(completionMode).toBe('Indexed');
    expect(argsOf(name)).toContain(`--shard=$(JOB_COMPLETION_INDEX)/${completions}`);
    expect(template?.spec?.containers[0]?.image).toBe(statefulSet.spec?.template.spec?.containers[0]?.image);
    // With the members' label, a pod would get their clients and count towards their disruption budget.
    expect(template?.metadata?.labels).not.toMatchObject(statefulSet.spec?.selector.matchLabels ?? {});
    expect(Object.keys((JSON.parse(textOf('package.json')) as { bin: object }).bin)).toContain(`quorate-${argsOf(name)[0]}`);
  },
);

test('the generators run together, and the network policy lets them reach every member', () => {
  const { completions, parallelism, template } = jobNamed('quorate-bench') ?? {};
  expect(parallelism).toBe(completions);
  const labels = template?.metadata?.labels ?? {};
  const { ingress = [] } = (manifests.find(({ kind }) => kind === 'NetworkPolicy') as INetworkPolicy).spec ?? {};
  const ports = ingress
    .filter(({ from = [] }) =>
      from.some(
        ({ podSelector }) =>
          podSelector && Object.entries(podSelector.matchLabels ?? {}).every(([key, value]) => labels[key] === value),
      ),
    )
    .flatMap((rule) => rule.ports?.map(({ port }) => port));
  expect(ports).toEqual([2379]);
  const { metadata, spec } = statefulSet;
  const members = Array.from(
    { length: spec?.replicas ?? 0 },
    (_, n) => `http://${metadata?.name}-${n}.${spec?.serviceName}:2379`,
  );
  expect(argsOf('quorate-bench')).toContain(`--endpoints=${members.join()}`);
});

test('the logs of the generators merge into one result', async () => {
  const cluster = await startCluster({ program: pathOf('apps/kv/bin/quorate-kv.mjs'), size: 1 });
  onTestFinished(() => cluster.close());
  await cluster.untilHealthy();
  const output = await runJob(
    'quorate-bench',
    { '--endpoints': cluster.endpoints.join(), '--warm-up': '0', '--seconds': '3' },
    '--keys=20',
  );
  expect(output).toMatch(/2 generators, open loop, 2000\/s offered.* succeeded, 0 failed/su);
});

test("the logs of the simulator's shards merge into one result", async () => {
  // With a config, the simulator skips its self-test, which takes many seconds.
  const config = join(scratch(), 'counter.mjs');
  writeFileSync(
    config,
    `export default { state: { name: 'counter', initial: { total: 0 }, apply: (state) => ++state.total }, command: () => 1 };`,
  );
  expect(await runJob('quorate-sim', { '--seeds': '3' }, `--config=${config}`, '--seconds=2')).toMatch(/\b3 seeds\b/u);
});
