import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { unloadable } from '../../src/bootstrap/load-parts.ts';
import { fileError } from '../../src/offline/command-error.ts';

const foreignError = (message: string): Error => runInNewContext('new Error(message)', { message }) as Error;

test('a system error of another realm is a problem with the backup file', () => {
  expect(fileError(Object.assign(foreignError('ENOENT'), { code: 'ENOENT', syscall: 'open' }))?.code).toBe('E_BACKUP_FILE');
});

test('an error of another realm shows that zeromq is incomplete', () => {
  expect(unloadable('zeromq', foreignError("Cannot find module 'addon.node'")).text).toContain(
    'Install the package zeromq again',
  );
});
