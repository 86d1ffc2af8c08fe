import { listenFailure } from '@quorate/links';
import { expect, test } from 'vitest';
import { failureOf } from '../../src/service/start-failures.ts';

const denied = (port: number, syscall = 'listen') => Object.assign(new Error('denied'), { code: 'EACCES', port, syscall });

test.each([
  ['a transport', (port: number) => listenFailure({ host: '127.0.0.1', port }, denied(port)), 'tcp'],
  ['a listener for clients', (port: number) => failureOf(denied(port)), 'tcp'],
  ['a socket for datagrams', (port: number) => failureOf(denied(port, 'bind')), 'udp'],
])('%s tells a privileged port from a reserved one', (_, failureAt, protocol) => {
  expect(failureAt(1023)).toMatchObject({ code: 'E_ADDRESS_DENIED', text: expect.stringContaining('a port above 1023') });
  const { code, text } = failureAt(1024);
  expect(code).toBe('E_ADDRESS_DENIED');
  expect(text).toContain(`"netsh interface ipv4 show excludedportrange protocol=${protocol}"`);
  expect(text).not.toContain('1023');
});
