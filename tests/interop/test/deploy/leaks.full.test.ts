import { execSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { pathOf, scratch, textOf } from './deploy-files.ts';

// The manual's commands run in the root of a clone. Nothing that they leave there may reach a commit, a tarball or an image.

function linesOf(command: string, cwd: string): string[] {
  const env = { ...process.env, GIT_CONFIG_GLOBAL: '/dev/null', GIT_CONFIG_NOSYSTEM: '1' };
  return execSync(command, { cwd, env, encoding: 'utf8', stdio: 'pipe' }).split('\n').filter(Boolean);
}

const tracked = linesOf('git ls-files', pathOf(''));
const commands = tracked
  .filter((file) => file.endsWith('.md') && !file.includes('/fixtures/'))
  .flatMap((page) => textOf(page).match(/(?<=^```sh\n)[^]*?(?=^```$)/gmu) ?? [])
  .flatMap((block) => block.split('\n'));

/** Matches the files that a command names as a key, a password, a config with passwords, or a copy of the data. */
const secretOperand =
  /(?:-keyout|--key|(?:key|keys|password|token|users|config)-file|--file|--data-dir|snapshot (?:save|restore)|quorate-\w+ (?:backup|migrate|restore|salvage))[ =]([\w$][\w$./-]*)/gu;
const secrets = [...new Set([...commands.join('\n').matchAll(secretOperand)].map(([, file = '']) => file.replaceAll('$', '')))]
  .map((file) => (/\.(?:quorate|etcd)$/u.test(file) ? `${file}/data` : file))
  // The pages name these outside their commands.
  .concat('users.json', 'sentinel.conf', 'member.backup', 'kv.backup.0a1b2c3d.part', 'tables.backup.report.json');

function write(folder: string, files: readonly string[], text = 'text'): void {
  for (const file of files) {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), text);
  }
}

function newClone(): string {
  const clone = scratch();
  write(clone, ['.gitignore'], textOf('.gitignore'));
  write(clone, ['CHANGELOG.md', 'packages/raft/package.json', '.changeset/note.md']);
  linesOf(
    'git init && git config user.name test && git config user.email test@localhost && git add . && git commit -m First',
    clone,
  );
  return clone;
}

test('git ignores the secrets and the data that the manual names', () => {
  expect(secrets).toEqual(expect.arrayContaining(['ca-ca.key', 'password', 'kv.backup', 'tree.copy', 'accounts.jsonl.gz']));
  const clone = newClone();
  write(clone, secrets);
  expect(linesOf('git status --porcelain', clone)).toEqual([]);
});

test("the manual's commits take a release, and no other new file", () => {
  const commits = commands.filter((line) => /\bgit (?:add|commit|stash)\b/u.test(line));
  expect(commits).not.toEqual([]);
  for (const commit of commits) {
    const clone = newClone();
    const release = ['packages/raft/CHANGELOG.md', 'packages/raft/package.json'];
    write(clone, [...release, ...secrets, 'my-secret', 'packages/raft/my-secret', 'node_modules/other/CHANGELOG.md'], 'new');
    linesOf(`rm .changeset/note.md && ${commit}`, clone);
    expect(linesOf('git show --name-only --no-renames --format=', clone), commit).toEqual(['.changeset/note.md', ...release]);
  }
});

test('npm pack takes only the build', () => {
  const clone = scratch();
  const { name, version, files } = JSON.parse(textOf('package.json')) as Record<string, unknown>;
  write(clone, ['package.json'], JSON.stringify({ name, version, files }));
  write(clone, [...secrets, 'my-secret', 'dist/index.js']);
  const listing = linesOf('npm pack --dry-run --json --offline', clone).join('');
  expect(listing.match(/(?<="path": ")[^"]+/gu)?.toSorted()).toEqual(['dist/index.js', 'package.json']);
});

test("docker build takes only the repository's own entries of the root", () => {
  const [first, ...rules] = textOf('.dockerignore').match(/^[^#\n].*/gmu) ?? [];
  const own = new Set(tracked.map((file) => `!${file.split('/')[0]}`).filter((rule) => rule !== '!.dockerignore'));
  expect([first, new Set(rules.filter((rule) => rule.startsWith('!')))]).toEqual(['*', own]);
});
