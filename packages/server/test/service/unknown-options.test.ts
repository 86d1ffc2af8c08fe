import { forceStorage, seedStorage } from '@quorate/replica';
import { expect, test } from 'vitest';
import { inspectBackup, verifyBackup } from '../../src/index.ts';
import * as service from '../../src/service/index.ts';

const [options, unused] = [{ misspelt: true } as never, undefined as never];

test.each<[string, () => unknown]>([
  ['verifyBackup', () => verifyBackup('unread', options)],
  ['inspectBackup', () => inspectBackup('unread', options)],
  ['seedStorage', () => seedStorage(unused, options, unused)],
  ['forceStorage', () => forceStorage(unused, options, unused)],
  ['loadTransport', () => service.loadTransport('tcp', options)],
  ['openServiceApi', () => service.openServiceApi(unused, options)],
  ['openHttpListener', () => service.openHttpListener(options)],
  ['openListenerPorts', () => service.openListenerPorts([], options)],
  ['httpRequestFilter', () => service.httpRequestFilter(options)],
  ['httpBackupDownload', () => service.httpBackupDownload(options)],
  ['readTextFile', () => service.readTextFile('unread', options)],
])('%s refuses an unknown option', async (name, call) => {
  await expect(Promise.try(call)).rejects.toMatchObject({
    code: 'E_USAGE',
    message: expect.stringContaining(`invalid ${name} options: unknown option misspelt`),
  });
});
