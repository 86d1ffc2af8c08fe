import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { hasWine, openWine } from '../../tests/support/wine/open-wine.mjs';
import { runChild } from './child.mjs';
import { readManifest, writeJson } from './public-packages.mjs';
import { tarballOf } from './tarballs.mjs';

const title = 'the store survives a kill, and is restored from a backup, on Node for Windows under Wine';
const program = 'node_modules/quorate/dist/kv/bin/quorate-kv.mjs';
const limitMs = 180_000;
const requestTimeoutMs = 10_000;

/**
 * Installs the package `quorate` for Windows, and runs a short story of three members under Wine. Its commands are bundled, whereas the
 * hundreds of modules of the single packages take many seconds to load there.
 *
 * @param {{ stage: string, tarballs: string, directory: string }} setup
 * @returns {Promise<{ title: string, problem?: string | undefined, note: string }[]>}
 */
export async function tryWindowsStory({ stage, tarballs, directory }) {
  // .ci/run fails earlier without Wine. The jobs that only pack, or run on another system, have none.
  if (!hasWine()) return [{ title: 'skipped: the store on Node for Windows', note: 'Wine is not installed' }];
  const started = performance.now();
  const { freePorts } = await import(pathToFileURL(join(stage, 'apps/bench/dist/systems/processes/free-ports.js')).href);
  const problem =
    (await install(tarballOf(tarballs, readManifest(stage)), directory)) ?? (await runUnderWine(directory, freePorts));
  return [{ title, problem, note: `${((performance.now() - started) / 1000).toFixed(1)} s` }];
}

async function install(tarball, cwd) {
  mkdirSync(cwd);
  writeJson(join(cwd, 'package.json'), { private: true });
  const flags = ['--os=win32', '--cpu=x64', '--ignore-scripts', '--no-audit', '--no-fund', '--prefer-offline'];
  return (await runChild('npm', ['install', ...flags, tarball], { cwd, limitMs })).problem;
}

/** Returns the problem, if there is one, with the output of all processes. */
async function runUnderWine(cwd, freePorts) {
  const processes = [];
  let wine;
  const kv = (...args) => {
    processes.push(wine.startNode([program, ...args], { cwd, timeout: 3 * limitMs }));
    return processes.at(-1);
  };
  try {
    wine = await openWine();
    await story(kv, await freePorts(8));
    return undefined;
  } catch (error) {
    return [error.stack, ...processes.map(({ output }) => output())].join('\n');
  } finally {
    await wine?.close();
  }
}

async function story(kv, ports) {
  const members = planCluster(['n1', 'n2', 'n3'], ports);
  const start = ({ flags, url }) => kv(...flags, `--listen-client-urls=${url}`, '--snapshot-count=10');
  const [n1, n2] = members;
  const running = members.map(start);
  const written = [];
  const putUntilSnapshot = (member) =>
    until(`${member.url} takes a snapshot`, async () => {
      const key = btoa(`key ${String(written.length).padStart(6)}`);
      await request(member, '/v3/kv/put', { key, value: btoa(key.repeat(1000)) });
      written.push(key);
      return /^quorate_snapshots_taken_total [1-9]/mu.test(await request(member, '/metrics'));
    });

  await putUntilSnapshot(n1);
  running[0].kill();
  await running[0].ended;
  await putUntilSnapshot(n2);
  running[0] = start(n1);
  assert.deepEqual(await keysOf(n1), written);
  // This snapshot replaces the one from before the kill.
  await putUntilSnapshot(n1);

  assert.equal(await kv('backup', 'kv.backup', `--endpoints=${n1.url}`).ended, 0, 'the backup failed');
  for (const member of running) member.pressCtrlC();
  assert.deepEqual(await Promise.all(running.map(({ ended }) => ended)), [0, 0, 0]);
  const [restored] = planCluster(['restored'], ports.slice(6));
  assert.equal(await kv('restore', 'kv.backup', ...restored.flags).ended, 0, 'the restore failed');
  start(restored);
  assert.deepEqual(await keysOf(restored), written);
}

function planCluster(names, ports) {
  const peerUrl = (i) => `tcp://127.0.0.1:${ports[2 * i]}`;
  const cluster = names.map((name, i) => `${name}=${peerUrl(i)}`).join(',');
  return names.map((name, i) => ({
    url: `http://127.0.0.1:${ports[2 * i + 1]}`,
    flags: [`--name=${name}`, `--listen-peer-urls=${peerUrl(i)}`, `--initial-cluster=${cluster}`],
  }));
}

async function keysOf(member) {
  const all = { key: btoa('\0'), range_end: btoa('\0'), keys_only: true };
  const answer = await until(`${member.url} serves a read`, () => request(member, '/v3/kv/range', all));
  return JSON.parse(answer).kvs?.map(({ key }) => key);
}

async function request({ url }, path, body) {
  const post = body === undefined ? {} : { method: 'POST', body: JSON.stringify(body) };
  const response = await fetch(`${url}${path}`, { ...post, signal: AbortSignal.timeout(requestTimeoutMs) });
  const text = await response.text();
  assert.ok(response.ok, text);
  return text;
}

/** Repeats a step until its result is truthy. Requests fail while a member starts or the cluster elects a leader. */
async function until(goal, step) {
  const deadline = performance.now() + limitMs;
  let lastError = 'none';
  while (performance.now() < deadline) {
    try {
      const result = await step();
      if (result) return result;
    } catch (error) {
      lastError = String(error.cause ?? error);
      await sleep(200);
    }
  }
  throw new Error(`waited ${limitMs / 1000} s until ${goal}; the last error: ${lastError}`);
}
