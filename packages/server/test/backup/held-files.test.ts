import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { refuse, scanner } from '../../../../tests/support/refuse-files.ts';
import { fileError } from '../../src/offline/command-error.ts';
import { withNewFile } from '../../src/offline/new-file.ts';
import { spillFile } from '../../src/salvage/spill-file.ts';

function scratch() {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-held-'));
  onTestFinished(() => {
    vi.restoreAllMocks();
    rmSync(folder, { recursive: true });
  });
  const path = join(folder, 'a.backup');
  const write = () =>
    withNewFile(path, async (save) => {
      for (const text of ['first attempt', 'data']) await save([Buffer.from(text)]);
    });
  return { folder, path, write };
}

it('writes a backup beside a virus scanner', async () => {
  const { folder, path, write } = scratch();
  for (const name of ['open', 'rename', 'rm'] as const) refuse(name, scanner(`${path}.`));
  await write();
  expect([readdirSync(folder), readFileSync(path, 'utf8')]).toEqual([['a.backup'], 'data']);
});

it('does not overwrite a file that appears between two attempts', async () => {
  const { folder, path, write } = scratch();
  refuse('rename', () => {
    writeFileSync(path, 'other');
    return 'EBUSY';
  });
  await expect(write()).rejects.toThrow('already exists');
  expect(readdirSync(folder)).toEqual(['a.backup']);
});

it('warns if the file system cannot sync directories', async () => {
  const { folder, write } = scratch();
  const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
  refuse('open', (path) => path === folder && 'EINVAL');
  await write();
  expect(warn.mock.calls).toEqual([[expect.stringContaining('cannot sync directories'), 'QuorateWarning']]);
});

it('fails if the sync of the directory fails', async () => {
  const { folder, write } = scratch();
  refuse('open', (path) => path === folder && 'EIO');
  await expect(write()).rejects.toThrow('EIO');
});

it('salvages through a temporary file that is held, and leaves none', async () => {
  const { folder } = scratch();
  refuse('rm', scanner(folder));
  const { spill, close } = spillFile(folder);
  expect(spill(Uint8Array.of(7))()).toEqual(Uint8Array.of(7));
  close();
  await expect.poll(() => readdirSync(folder)).toEqual([]);
});

it.each([
  ['EBUSY', 'virus scanner'],
  ['ENOSPC', 'free space'],
])('advises on %s', (code, advice) => {
  expect(fileError(Object.assign(new Error(code), { code, syscall: 'rename' }))?.message).toContain(advice);
});
