import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join, resolve } from 'node:path';
import process from 'node:process';
import { run } from '../setup/child.mjs';
import { Problem } from '../setup/problem.mjs';
import { during } from '../setup/progress.mjs';
import { cacheFolder, root } from '../setup/repository.mjs';
import { withLock } from '../setup/with-lock.mjs';

const sources = join(root, 'tests', 'interop', 'clients');
/** PostgreSQL refuses to run as root, so root runs it and Patroni as "nobody". */
export const databaseUser = process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : {};

/** How to get each piece of software, at the version that this file or tests/interop/clients pins. Each resolves with its path. */
export const software = {
  etcdctl: () => own('QUORATE_TEST_ETCDCTL') ?? goProgram('etcdctl', 'go.etcd.io/etcd/etcdctl/v3'),
  etcd: () => own('QUORATE_TEST_ETCD') ?? goProgram('etcd', 'go.etcd.io/etcd/server/v3'),
  go: () => goProgram('go-checks', '.'),
  h2spec: () => goProgram('h2spec', 'github.com/summerwind/h2spec/cmd/h2spec', 'h2spec'),
  python: () => pythonPackages('python', interpreter({})),
  java: () => javaClasses('java'),
  zookeeper: () => own('QUORATE_TEST_ZOOKEEPER') ?? javaClasses('zookeeper'),
  zookeeperChecks: async () => lockChecks('zookeeper', await software.zookeeper(), ['ZooKeeperChecks.java']),
  curatorChecks: async () =>
    lockChecks('curator', await javaClasses('curator'), ['CuratorChecks.java', 'CuratorSuite.java', 'TestingServer.java']),
  kafkaChecks: async () => lockChecks('kafka', await javaClasses('kafka'), ['KafkaChecks.java']),
  patroni: () => pythonPackages('patroni', interpreter(databaseUser)),
  kazoo: () => pythonPackages('kazoo', interpreter({})),
  kazooSuite: () => pythonPackages('kazoo-suite', interpreter({})),
  nodeZooKeeperClient: () => npmPackages('node-zookeeper-client'),
  npmZooKeeper: () => npmPackages('npm-zookeeper'),
  clickhouse: () => own('QUORATE_TEST_CLICKHOUSE') ?? debianClickHouse(),
  patroniPython: () => interpreter(databaseUser),
  postgres: () => own('QUORATE_TEST_POSTGRES') ?? systemPostgres(),
  kubeApiserver: () => condaProgram('kube-apiserver', 'QUORATE_TEST_KUBE_APISERVER', '--no-deps kubernetes-server=1.34.3'),
  consul: () => condaProgram('consul', 'QUORATE_TEST_CONSUL', 'consul=1.7.3'),
  consulGo: () => goProgram('consul-go', '.', 'consul-go'),
  npmConsul: () => npmPackages('npm-consul'),
  pyConsul: () => pythonPackages('py-consul', interpreter({})),
  // Debian builds Prometheus without the discovery through Consul.
  prometheus: () => condaProgram('prometheus', 'QUORATE_TEST_PROMETHEUS', 'prometheus=2.34.0'),
  haproxy: () => systemProgram('haproxy', 'QUORATE_TEST_HAPROXY', 'HAProxy'),
  redis: () => systemProgram('redis-server', 'QUORATE_TEST_REDIS', 'Redis 7 or newer'),
  valkey: () => condaProgram('valkey-server', 'QUORATE_TEST_VALKEY', 'valkey-server=9.1.0'),
  ioredis: () => npmPackages('ioredis'),
  nodeRedis: () => npmPackages('node-redis'),
  redisPy: () => pythonPackages('redis-py', interpreter({})),
  goRedis: () => goProgram('go-redis', '.', 'go-redis'),
  awsSdk: () => npmPackages('aws-sdk'),
  electroDb: () => npmPackages('electrodb'),
  dynamoose: () => npmPackages('dynamoose'),
  dynalite: () => npmPackages('dynalite'),
  boto3: () => pythonPackages('boto3', interpreter({})),
  awsCli: () => pythonPackages('aws-cli', interpreter({})),
  node26: () => process.execPath,
  bun: () => own('QUORATE_TEST_BUN') ?? npmProgram('bun', '1.5.0'),
  deno: () => own('QUORATE_TEST_DENO') ?? npmProgram('deno', '2.9.11'),
};

function own(variable) {
  const path = process.env[variable];
  if (path === undefined || path === '') return undefined;
  if (!existsSync(path)) throw new Problem(`${variable} names ${path}, which does not exist.`, 'correct it or unset it.');
  return resolve(path);
}

async function goProgram(name, target, source = 'go') {
  // The same versions of libraries and the same flags for all programs, so that each package compiles once. Debug
  // information only costs time, because the linker drops it.
  const directory = await install(name, {
    source,
    env: { CGO_ENABLED: '0' },
    steps: (to) => [['go', 'build', '-buildvcs=false', '-gcflags=all=-dwarf=false', '-ldflags=-s', '-o', join(to, name), target]],
    advice: 'install Go 1.27 or newer.',
  });
  return join(directory, name);
}

/** The first Python on the PATH that a user may run. */
function interpreter(user) {
  const found = spawnSync('python3', ['-c', 'import sys; print(sys.executable)'], { ...user, cwd: tmpdir(), encoding: 'utf8' });
  if (found.status !== 0) throw new Problem('python3 could not be started.', 'install Python 3.15 or newer for all users.');
  return found.stdout.trim();
}

/** A plain folder for PYTHONPATH. Unlike a virtual environment, it can be copied to where another user may read it. */
function pythonPackages(name, python) {
  return install(name, {
    source: name,
    steps: (to) => [
      ['python3', '-m', 'pip', '--python', python, 'install', '--no-deps', '--target', to, '-r', 'requirements.txt'],
    ],
    advice: 'install Python 3.15 or newer with pip.',
  });
}

/** A folder with the jars that a pom.xml names, and the classes of the Java files beside it. */
function javaClasses(name) {
  const copy = 'org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies';
  const files = readdirSync(join(sources, name)).filter((file) => file.endsWith('.java'));
  return install(name, {
    source: name,
    // Maven exits too soon to benefit from the optimising JIT compiler.
    env: { MAVEN_OPTS: `${process.env.MAVEN_OPTS ?? ''} -XX:TieredStopAtLevel=1` },
    steps: (to) => [
      ['mvn', '--batch-mode', '--quiet', copy, `-DoutputDirectory=${to}`],
      ...(files.length === 0 ? [] : [['javac', '-proc:none', '-cp', join(to, '*'), '-d', to, ...files]]),
    ],
    advice: 'install Maven and a JDK 25 or newer.',
  });
}

/** Compiles some files of clients/lock-checks against a folder of jars. Resolves with a class path, on which they come before the jars. */
async function lockChecks(name, folder, files) {
  const jars = readdirSync(folder)
    .filter((file) => file.endsWith('.jar'))
    .map((file) => join(folder, file));
  const classes = await install(`${name}-checks`, {
    source: 'lock-checks',
    steps: (to) => [
      ['javac', '-J-XX:TieredStopAtLevel=1', '-proc:none', '-cp', jars.join(delimiter), '-d', to, 'Checks.java', ...files],
    ],
    advice: 'install a JDK 25 or newer.',
  });
  return [classes, ...jars].join(delimiter);
}

/** A folder with the packages of a lockfile. They stay out of the workspace, where each install would compile their native code. */
function npmPackages(name) {
  // Native addons are built for one version of Node's ABI.
  return install(`${name}-abi${process.versions.modules}`, {
    source: name,
    // With the headers that ship with this Node, node-gyp needs no download.
    env: { npm_config_nodedir: dirname(dirname(process.execPath)) },
    steps: (to) => [
      ['cp', 'package.json', 'package-lock.json', to],
      ['npm', 'ci', '--no-audit', '--no-fund', '--prefix', to],
    ],
    advice: 'install make, a C++ compiler and the headers of OpenSSL, and use a Node that has its folder "include".',
  });
}

/** Unpacks Debian's package, and the libraries that the machine lacks. An installation would need root, and start a service. */
async function debianClickHouse() {
  const download = ['install', '--download-only', '--reinstall', '--yes', '--no-install-recommends', '-oDebug::NoLocking=1'];
  const directory = await install('clickhouse', {
    steps: (to) => [
      ['apt-get', ...download, `-oDir::Cache::Archives=${to}`, 'clickhouse-server', 'clickhouse-common'],
      ['find', to, '-maxdepth', '1', '-name', '*.deb', '-exec', 'dpkg-deb', '--extract', '{}', to, ';', '-delete'],
    ],
    advice: 'on Debian 12 run "apt-get update"; elsewhere set QUORATE_TEST_CLICKHOUSE to a clickhouse-server of your own.',
  });
  return join(directory, 'usr', 'sbin', 'clickhouse-server');
}

function systemPostgres() {
  const found = spawnSync('pg_config', ['--bindir'], { encoding: 'utf8' });
  const path = found.status === 0 ? join(found.stdout.trim(), 'postgres') : '';
  if (existsSync(path)) return path;
  throw new Problem(
    'pg_config shows no PostgreSQL server.',
    'install one, or set QUORATE_TEST_POSTGRES to the program "postgres".',
  );
}

function systemProgram(name, variable, title) {
  const folders = [...(process.env.PATH ?? '').split(delimiter), '/usr/sbin'];
  const found = own(variable) ?? folders.map((folder) => resolve(folder, name)).find((path) => existsSync(path));
  if (found === undefined) throw new Problem(`${name} is not on the PATH.`, `install ${title}, or set ${variable} to it.`);
  return found;
}

/** The program that `variable` names, and otherwise conda-forge's. `wanted` are the package and further arguments of micromamba. */
async function condaProgram(name, variable, wanted) {
  const flags = ['--override-channels', '--channel=conda-forge', ...wanted.split(' ')];
  const steps = (to) => [['micromamba', 'create', '--yes', '--prefix', join(to, 'env'), ...flags]];
  const advice = `install micromamba, or set ${variable} to a ${name} of your own.`;
  return own(variable) ?? join(await install(name, { steps, advice }), 'env', 'bin', name);
}

/** A program that its makers publish on npm, with one optional package for each platform. */
async function npmProgram(name, version) {
  const directory = await install(name, {
    steps: (to) => [['npm', 'install', '--no-audit', '--no-fund', '--prefix', to, `${name}@${version}`]],
    advice: `set QUORATE_TEST_${name.toUpperCase()} to a ${name} of your own.`,
  });
  return join(directory, 'node_modules', name, name === 'bun' ? 'bin/bun.exe' : name);
}

/** Test workers may ask for the same program at once, and the second one would empty the folder that the first is filling. */
function install(name, recipe) {
  return withLock(join(cacheFolder, 'interop', `${name}.lock`), () => installOnce(name, recipe));
}

/** Installs into a folder of the cache, unless it already holds the result of the same steps and sources. */
async function installOnce(name, { source = '', env = {}, steps, advice }) {
  const directory = join(cacheFolder, 'interop', name);
  const cwd = join(sources, source);
  const hash = createHash('sha256').update(JSON.stringify(steps(directory)));
  for (const entry of readdirSync(cwd, { withFileTypes: true }))
    if (entry.isFile()) hash.update(readFileSync(join(cwd, entry.name)));
  const stamp = hash.digest('hex');
  const stampFile = join(directory, 'installed');
  if (existsSync(stampFile) && readFileSync(stampFile, 'utf8') === stamp) return directory;
  rmSync(directory, { recursive: true, force: true });
  mkdirSync(directory, { recursive: true });
  await during(`installing ${name}`, async () => {
    for (const [command, ...args] of steps(directory)) {
      const ran = run(command, args, { cwd, env: { ...process.env, ...env }, capture: true });
      const { code, output } = await ran.catch((error) => ({ code: 1, output: error.message }));
      if (code !== 0) throw new Problem(`${command} could not install ${name}:\n${output.trimEnd()}`, advice);
    }
  });
  writeFileSync(stampFile, stamp);
  return directory;
}
