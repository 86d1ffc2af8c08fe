import process from 'node:process';
import { expect } from 'vitest';

// Each test file runs in the folder of its package, so that the programs which it starts find that package's dependencies.
const path = expect.getState().testPath ?? '';
process.chdir(path.slice(0, path.lastIndexOf('/test/')));

// Only the runner needs this variable. Members that inherited it would warn of an unknown one.
delete process.env['QUORATE_TEST_FOLDERS'];
