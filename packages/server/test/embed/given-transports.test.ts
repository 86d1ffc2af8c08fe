import type { Transport, TransportExposure } from '@quorate/interface';
import type { ClientGuard } from '@quorate/replica';
import { memoryStorage } from '@quorate/storage-memory';
import { tcpTransport } from '@quorate/transport-tcp';
import { expect, onTestFinished, test, vi } from 'vitest';
import { nodeHost, openMember, openNode } from '../../src/index.ts';
import type { MemberOptions } from '../../src/index.ts';
import { register } from '../fixtures/register-service.ts';

/** A transport that claims an exposure, and listens nowhere. */
const claiming = (exposure: TransportExposure | undefined): Transport => Object.assign(tcpTransport(), { exposure });

/** Opens and closes a lone member, and returns the warnings of the process. */
async function warningsOf(url: string, more: Partial<MemberOptions<never>>): Promise<string> {
  const emitted = vi.spyOn(process, 'emitWarning').mockImplementation(() => undefined);
  onTestFinished(() => emitted.mockRestore());
  emitted.mockClear();
  const storage = memoryStorage({ host: nodeHost() });
  await (await openMember({ name: 'a', members: { a: url }, stateMachine: register(), storage, ...more })).close();
  return emitted.mock.calls.map(([text]) => String(text)).join();
}

const clientGuard: ClientGuard = () => ({ logIn: (_, done) => done(), identify: () => 'ann', check: (request) => request });
const [far, near] = ['tcp://a.invalid:7001', 'tcp://127.0.0.1:7001'];
const open = { listen: ['tcp://0.0.0.0:7001'], isAuthenticated: false };

test('only a transport that authenticates may be dialled beyond loopback', async () => {
  expect(await warningsOf(far, { transport: claiming({ ...open, isAuthenticated: true }) })).toBe('');
  for (const exposure of [open, undefined])
    await expect(warningsOf(far, { transport: claiming(exposure) })).rejects.toThrow('pass { insecure: true }');
});

test.each(['transport', 'clientTransport'] as const)('a plaintext %s beyond loopback is refused', async (option) => {
  const given = (exposure: TransportExposure) => ({ transport: claiming(undefined), [option]: claiming(exposure) });
  await expect(warningsOf(near, { clientTransport: claiming(undefined), ...given(open), clientGuard })).rejects.toMatchObject({
    code: 'E_USAGE',
    message: expect.stringContaining(`"${option}" listens at tcp://0.0.0.0:7001`),
  });
  expect(await warningsOf(near, { ...given(open), insecure: true })).toBe('');
  const listen = ['tcp://127.0.0.1:0', 'tcp://[::1]:7001', 'ws://localhost:7001/peers'];
  expect(await warningsOf(near, given({ ...open, listen }))).toBe('');
});

test('TLS without client certificates is enough for clients of a guard, and never for peers', async () => {
  const encrypted = () => claiming({ ...open, listCertificates: () => [] });
  const forClients = () => ({ transport: claiming(undefined), clientTransport: encrypted() });
  await expect(warningsOf(near, forClients())).rejects.toThrow('TLS with a "clientGuard"');
  expect(await warningsOf(near, { ...forClients(), clientGuard })).toBe('');
  await expect(warningsOf(near, { ...forClients(), transport: encrypted(), clientGuard })).rejects.toThrow('"transport" listens');
});

test('a node refuses a plaintext transport beyond loopback', async () => {
  const options = { name: 'a', members: { a: near }, machines: { register }, storage: 'memory' } as const;
  await expect(openNode({ ...options, transport: claiming(open) })).rejects.toThrow('"transport" listens at tcp://0.0.0.0:7001');
  await (await openNode({ ...options, transport: claiming(open), insecure: true })).close();
});

test('a TCP transport without TLS says so', () => {
  expect(tcpTransport({ listen: [near] }).exposure).toEqual({ listen: [near], isAuthenticated: false });
});
