import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import process from 'node:process';
import { expect, test } from 'vitest';
import { root } from '../../setup/repository.mjs';
import { filesOfTests } from '../../setup/testing/left-out.mjs';

interface Task {
  readonly taskId: string;
  readonly directory: string;
  readonly command: string;
  readonly dependencies: readonly string[];
  readonly inputs: Readonly<Record<string, string>>;
}

const turbo = [join(root, 'node_modules/turbo/bin/turbo'), 'run', 'test', '--dry=json'];
const env = { ...process.env, TURBO_TELEMETRY_DISABLED: '1' };
const tasks: Task[] = JSON.parse(
  execFileSync(process.execPath, turbo, { cwd: root, env, encoding: 'utf8', stdio: 'pipe', maxBuffer: 1 << 26 }),
).tasks;

function hashedFiles(task: Task): Set<string> {
  const all = new Set([task]);
  for (const { dependencies } of all) for (const other of tasks) if (dependencies.includes(other.taskId)) all.add(other);
  return new Set([...all].flatMap(({ directory, inputs }) => Object.keys(inputs).map((file) => posix.join(directory, file))));
}

function importedFiles(folder: string): string[] {
  const all = new Set<string>(filesOfTests([folder]).filter((file: string) => /(?<!\.full)\.test\.ts$/u.test(file)));
  for (const file of all) {
    const paths = readFileSync(join(root, file), 'utf8').match(/(?<=^(?:import (?!type).*|\}) from ')\.[^']+/gmu) ?? [];
    for (const path of paths.map((relative) => posix.join(file, '..', relative)))
      if (existsSync(join(root, path)) && !path.includes('/generated/')) all.add(path);
  }
  return [...all];
}

const hasTests = (folder: string): boolean => filesOfTests([folder]).some((file: string) => file.endsWith('.test.ts'));

test.each(tasks.filter(({ taskId, directory }) => taskId.endsWith('#test') && hasTests(directory)))(
  '$taskId runs Vitest, and its cache depends on every file that its quick tests import by path',
  (task) => {
    expect(task.command).toMatch(/^vitest run/u);
    const hashed = hashedFiles(task);
    expect(
      importedFiles(task.directory).filter((file) => !hashed.has(file)),
      `add these to ${task.directory}/turbo.json`,
    ).toEqual([]);
  },
);
