import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { expect, onTestFinished, test } from 'vitest';

/** Runs the program twice in a project with these files, and returns the files that it may change. */
function runIn(files: Record<string, string>) {
  const project = mkdtempSync(join(tmpdir(), 'quorate-resolutions-'));
  onTestFinished(() => rmSync(project, { recursive: true }));
  mkdirSync(join(project, 'packed'));
  cpSync(new URL('../add-resolutions.mjs', import.meta.url), join(project, 'packed/add-resolutions.mjs'));
  for (const [name, text] of Object.entries({ 'packed/raft.tgz': '', 'package.json': '{}', ...files }))
    writeFileSync(join(project, name), text);
  const run = () => spawnSync(process.execPath, ['packed/add-resolutions.mjs'], { cwd: project, encoding: 'utf8' }).stderr;
  const read = (name: string) => (existsSync(join(project, name)) ? readFileSync(join(project, name), 'utf8') : undefined);
  return {
    errors: run() + run(),
    manifest: JSON.parse(read('package.json') ?? '') as unknown,
    yaml: read('pnpm-workspace.yaml'),
  };
}

test("keeps a pnpm project's own settings, indentation and line endings", () => {
  const before = `\uFEFFallowBuilds: # ours\n    zeromq: true\noverrides:\n    '@quorate/raft': file:old/raft.tgz\n    left-pad: 1\nother: 1\n`;
  const builds = 'allowBuilds: # ours\n    "msgpackr-extract": false\n    "protobufjs": false\n    zeromq: true\n';
  const overrides = 'overrides:\n    "@quorate/raft": "file:packed/raft.tgz"\n    left-pad: 1\nother: 1\n';
  expect(runIn({ 'pnpm-lock.yaml': '', 'pnpm-workspace.yaml': before.replaceAll('\n', '\r\n') })).toEqual({
    errors: '',
    manifest: {},
    yaml: (builds + overrides).replaceAll('\n', '\r\n'),
  });
});

test('changes nothing if a map is written on one line', () => {
  const yaml = 'overrides: { left-pad: 1 }\n';
  expect(runIn({ 'pnpm-workspace.yaml': yaml })).toEqual({
    errors: expect.stringContaining('a line of its own'),
    manifest: {},
    yaml,
  });
});

test('gives a Yarn project only resolutions, and a new project both forms', () => {
  const manifest = { resolutions: { '@quorate/raft': 'file:packed/raft.tgz' } };
  expect(runIn({ 'yarn.lock': '' })).toEqual({ errors: '', manifest, yaml: undefined });
  expect(runIn({})).toEqual({ errors: '', manifest, yaml: expect.stringContaining('"@quorate/raft"') });
});
