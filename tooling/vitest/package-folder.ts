import { tmpdir } from 'node:os';
import process from 'node:process';
import { expect } from 'vitest';

// Each test file runs in the folder of its package, so that the programs which it starts find that package's dependencies.
const path = expect.getState().testPath ?? '';
process.chdir(path.slice(0, path.lastIndexOf('/test/')));

// See memory-folder.ts. The tests of the file storage are about the real disk, and start no member.
const [memory, disk] = [process.env['TEST_MEMORY_FOLDER'], (process.env['TEST_DISK_FOLDER'] ??= tmpdir())];
if (memory !== undefined) process.env['TMPDIR'] = path.includes('/packages/storage-file/') ? disk : memory;

// Only the runner needs this variable. Members that inherited it would warn of an unknown one.
delete process.env['QUORATE_TEST_FOLDERS'];
