import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { expect, onTestFinished, test } from 'vitest';
import { repack } from '../local-tarballs.mjs';
import { readManifest, writeJson } from '../public-packages.mjs';
import { writeTarball } from '../tar.mjs';
import { unpack } from '../tarballs.mjs';

// On POSIX, a path of Windows is a valid name in the working directory, and GNU tar misreads it as it does in Git Bash.
test.skipIf(process.platform === 'win32' /* the paths would leave the folder */)('tarballs may have paths of Windows', () => {
  const [before, folder] = [process.cwd(), mkdtempSync(join(tmpdir(), 'quorate-tar-'))];
  process.chdir(folder);
  onTestFinished(() => {
    process.chdir(before);
    rmSync(folder, { recursive: true });
  });
  mkdirSync('package');
  writeJson('package/package.json', { name: 'raft' });
  writeTarball('C:\\raft.tgz', '.');
  repack('C:\\raft.tgz', 'D:\\raft.tgz', (manifest: object) => Object.assign(manifest, { version: '1.0.0' }));
  expect(readManifest(unpack('D:\\raft.tgz', 'C:\\temp'))).toEqual({ name: 'raft', version: '1.0.0' });
});
