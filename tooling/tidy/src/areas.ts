import { packageFolder } from './source-file.ts';

/** The kinds of packages that one kind of package may depend on, at run time and in its tests. */
export interface Kind {
  readonly runtime: readonly string[];
  readonly development: readonly string[];
}

const belowServer = [
  'interface',
  'quorum',
  'linearizability',
  'core',
  'adapter',
  'wire',
  'codec',
  'runtime',
  'member',
  'groups',
  'shards',
  'simulator',
  'conformance',
];
const belowTools = [...belowServer, 'testing', 'server', 'engine', 'service', 'playground'];

/** The level rule, which docs/concepts/architecture.md explains. */
export const kinds: Readonly<Record<string, Kind>> = {
  interface: { runtime: [], development: [] },
  quorum: { runtime: [], development: [] },
  linearizability: { runtime: [], development: [] },
  'replicated-log': { runtime: ['interface', 'quorum'], development: [] },
  core: { runtime: ['interface', 'quorum', 'replicated-log'], development: ['conformance', 'core-tooling'] },
  links: { runtime: ['interface'], development: [] },
  adapter: { runtime: ['interface', 'links'], development: ['conformance', 'simulator', 'link-tooling'] },
  wire: { runtime: ['interface'], development: [] },
  codec: { runtime: ['interface', 'wire'], development: ['conformance', 'simulator'] },
  runtime: { runtime: ['interface', 'wire'], development: [] },
  // Of the adapters, a member uses only the failure detector. Its own tests check that.
  member: { runtime: ['interface', 'adapter', 'wire', 'codec', 'runtime'], development: ['conformance', 'core', 'simulator'] },
  groups: {
    runtime: ['interface', 'adapter', 'wire', 'codec', 'runtime', 'member'],
    development: ['conformance', 'core', 'simulator'],
  },
  shards: {
    runtime: ['interface', 'wire', 'runtime', 'member', 'groups'],
    development: ['adapter', 'codec', 'core', 'simulator', 'linearizability'],
  },
  simulator: { runtime: ['interface', 'wire', 'runtime'], development: [] },
  conformance: { runtime: ['interface', 'linearizability', 'simulator'], development: [] },
  testing: { runtime: belowServer, development: [] },
  server: { runtime: [...belowServer, 'links'], development: [] },
  engine: { runtime: ['interface', 'wire', 'shards'], development: [...belowServer, 'server'] },
  service: { runtime: [...belowServer, 'server', 'engine'], development: ['tooling'] },
  playground: { runtime: [...belowServer, 'testing'], development: [] },
  tool: { runtime: belowTools, development: ['tooling'] },
  'link-tooling': { runtime: ['interface', 'links', 'conformance'], development: [] },
  'core-tooling': { runtime: ['interface', 'conformance', 'core-tooling'], development: [] },
  tooling: {
    runtime: [...belowTools, 'links', 'replicated-log', 'tool', 'core-tooling', 'tooling'],
    development: ['link-tooling'],
  },
};

const kindOfFolder: Readonly<Record<string, string>> = {
  'packages/interface': 'interface',
  'packages/quorum': 'quorum',
  'packages/linearizability': 'linearizability',
  'packages/replicated-log': 'replicated-log',
  'packages/raft': 'core',
  'packages/multi-paxos': 'core',
  'packages/zab': 'core',
  'packages/links': 'links',
  'packages/failure-detector': 'adapter',
  'packages/http2-server': 'adapter',
  'packages/runtime': 'wire',
  'packages/codec-protobuf': 'codec',
  'packages/host': 'adapter',
  'packages/member': 'member',
  'packages/groups': 'groups',
  'packages/shards': 'shards',
  'packages/replica': 'runtime',
  'packages/client': 'runtime',
  'packages/simulator': 'simulator',
  'packages/conformance': 'conformance',
  'packages/testing': 'testing',
  'packages/server': 'server',
  'packages/engine-rocksdb': 'engine',
  'apps/health': 'service',
  'apps/kv': 'service',
  'apps/lock': 'service',
  'apps/table': 'service',
  'apps/playground': 'playground',
  'apps/sim': 'tool',
  'apps/bench': 'tool',
  'apps/examples': 'tooling',
  'tests/support/datadriven': 'core-tooling',
  'tests/support/core-testing': 'core-tooling',
  'tests/support/link-testing': 'link-tooling',
};

/** The kind of the package in a folder; undefined if the table has no entry for it. */
export function kindOf(folder: string): string | undefined {
  if (/^packages\/(transport|storage)-/.test(folder)) return 'adapter';
  return kindOfFolder[folder] ?? (/^(?:tests|tooling)\//u.test(folder) ? 'tooling' : undefined);
}

/**
 * The files and folders of pure packages that are exceptions: `node` marks the code that binds the package to Node or its globals, `promises` the facade
 * that turns callbacks into promises and is pure otherwise.
 */
export const bindingFiles: Readonly<Record<string, 'node' | 'promises'>> = {
  'packages/member/src/errors/emit-warning.ts': 'node',
  'packages/member/src/running-machines.ts': 'node',
  'packages/storage-file/src/node/': 'node',
  'packages/transport-tcp/src/dial-options.ts': 'node',
  'packages/transport-tcp/src/free-chunk.ts': 'node',
  'packages/transport-tcp/src/node-network.ts': 'node',
  'packages/transport-tcp/src/tls/': 'node',
  'packages/transport-zeromq/src/sockets/': 'node',
  'apps/lock/src/zookeeper/sockets/': 'node',
  'packages/testing/src/engines/real-engines.ts': 'node',
  'packages/testing/src/fuzz/checks/later-clock.ts': 'node',
  'packages/replica/src/membership/member-calls.ts': 'promises',
  'packages/replica/src/replica-facade.ts': 'promises',
  'packages/client/src/client.ts': 'promises',
};

function bindingOf(path: string): 'node' | 'promises' | undefined {
  const folder = Object.keys(bindingFiles).find((place) => place.endsWith('/') && path.startsWith(place));
  return bindingFiles[path] ?? bindingFiles[folder ?? ''];
}

/** Folders of pure sources that return promises by contract: the member's API, and what a test runner awaits. */
const promisingFolders: readonly string[] = [
  'packages/conformance/src/',
  'packages/groups/src/api/',
  'packages/member/src/',
  'packages/shards/src/api/',
  'packages/simulator/src/awaiting/',
  'packages/testing/src/',
];

/** True if a pure file may create and await promises. */
export function mayPromise(path: string): boolean {
  return bindingOf(path) === 'promises' || promisingFolders.some((folder) => path.startsWith(folder));
}

/** State machines, ZooKeeper's protocol, and the bench's calculations and pages. They work without Node, and equal seeds give equal results. */
const pureAppFolders =
  /^apps\/(?:[^/]+\/src\/(?:store|machine)|health\/src\/agent|playground\/src|lock\/src\/(?:jute|zookeeper)|bench\/src\/(?:report|studies\/simulated|measure\/statistics))\//;

/** True for code that must not use the clock, a random source or Node. */
export function isPure(path: string): boolean {
  if (bindingOf(path) === 'node') return false;
  const folder = packageFolder(path);
  if (folder === undefined || !path.startsWith(`${folder}/src/`)) return false;
  if (['packages/server', 'packages/http2-server', 'packages/host', 'packages/engine-rocksdb'].includes(folder)) return false;
  return folder.startsWith('packages/') || pureAppFolders.test(path);
}
