import { cpSync, mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { pathToFileURL } from 'node:url';
import { runChild } from './child.mjs';
import { typeScriptSettings } from './consumer-programs.mjs';
import { filesBelow, readManifest, writeJson } from './public-packages.mjs';

const parts = ['member', 'host', 'raft', 'transport-tcp', 'storage-file'];
const limitMs = 300_000;

/**
 * Installs a member with Raft, TCP and files with npm, from the folder `packed` of `directory`. Measures its size, and runs it
 * with several copies of `@quorate/interface`.
 *
 * @param {{ root: string, stage: string, directory: string }} setup
 * @returns {Promise<{ title: string, problem?: string | undefined, note?: string }[]>}
 */
export async function trySmallMember({ root, stage, directory }) {
  const project = join(directory, 'project');
  mkdirSync(project);
  writeJson(join(project, 'package.json'), { private: true, type: 'module' });
  const title = 'a member with Raft, TCP and files installs without the packages of other parts';
  const args = ['install', '--no-audit', '--no-fund', '--prefer-offline', ...parts.map((name) => `../packed/${name}.tgz`)];
  const { problem } = await runChild('npm', args, { cwd: project, limitMs });
  if (problem !== undefined) return [{ title, problem }];
  const modules = join(project, 'node_modules');
  const bytes = filesBelow(modules).reduce((sum, file) => sum + statSync(join(modules, file)).size, 0);
  const others = readdirSync(join(modules, '@quorate')).filter((name) => /paxos|zab|zeromq|rocksdb|server|simulator/u.test(name));
  const size = { title, note: `${(bytes / 1e6).toFixed(1)} MB`, problem: others.join(', ') || undefined };
  duplicateInterface(join(modules, '@quorate'));
  return [size, { title: 'it runs with a copy of interface for each package', problem: await runCluster(root, stage, project) }];
}

/** Nests the copies as npm does for ranges that do not overlap. TypeScript would merge copies that have the same version. */
function duplicateInterface(scope) {
  const others = readdirSync(scope).filter((name) => name !== 'interface');
  for (const [i, name] of others.entries()) {
    const copy = join(scope, name, 'node_modules', '@quorate', 'interface');
    cpSync(join(scope, 'interface'), copy, { recursive: true });
    writeJson(join(copy, 'package.json'), { ...readManifest(copy), version: `${100 + i}.0.0` });
  }
}

async function runCluster(root, stage, project) {
  writeFileSync(join(project, 'main.ts'), cluster);
  const compilerOptions = { ...typeScriptSettings.compilerOptions, typeRoots: [join(root, 'node_modules', '@types')] };
  writeJson(join(project, 'tsconfig.json'), { compilerOptions, include: ['main.ts'] });
  const node = async (...args) => (await runChild(process.execPath, args, { cwd: project, limitMs })).problem;
  const { freePorts } = await import(pathToFileURL(join(stage, 'apps/bench/dist/systems/processes/free-ports.js')).href);
  const tsc = join(root, 'node_modules', 'typescript', 'bin', 'tsc');
  return (await node(tsc, '-p', '.', '--pretty', 'false')) ?? node('out/main.js', ...(await freePorts(3)).map(String));
}

/** Three members that write, restart from their files, and fail with an error of their own copy of the interface. */
const cluster = `import assert from 'node:assert/strict';
import { nodeHost } from '@quorate/host/node';
import { ConsensusError } from '@quorate/interface';
import { openMember } from '@quorate/member';
import { raft } from '@quorate/raft';
import { fileStorage, nodeDisk } from '@quorate/storage-file';
import { tcpTransport } from '@quorate/transport-tcp';

const members = Object.fromEntries(process.argv.slice(2).map((port, i) => ['n' + i, 'tcp://127.0.0.1:' + port]));
const state = { name: 'counter', initial: { total: 0 }, apply: (now: { total: number }, add: number) => (now.total += add) };
const open = ([name, url]: [string, string]) => {
  const host = nodeHost();
  const storage = fileStorage({ directory: name, disk: nodeDisk(), host });
  return openMember({ name, members, state, core: raft(), transport: tcpTransport({ listen: [url] }), storage, host });
};

for (const expected of [1, 2]) {
  const running = await Promise.all(Object.entries(members).map(open));
  assert.equal(await running[0]!.execute(1, { timeoutMs: 60_000 }), expected);
  for (const member of running) assert.equal(await member.read(({ total }) => total, { timeoutMs: 60_000 }), expected);
  await Promise.all(running.map((member) => member.close()));
  const error: unknown = await running[0]!.execute(1).catch((reason: unknown) => reason);
  assert.ok(error instanceof ConsensusError, 'instanceof accepts the error of another copy');
  assert.notEqual(error.constructor, ConsensusError, 'the error comes from another copy');
  assert.equal(error.code, 'E_STOPPED');
}
`;
