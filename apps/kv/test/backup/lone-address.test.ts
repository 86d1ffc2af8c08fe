import { once } from 'node:events';
import { connect, createServer, type AddressInfo } from 'node:net';
import { pipeline } from 'node:stream';
import { createSecureContext } from 'node:tls';
import { expect, onTestFinished, test } from 'vitest';
import { connectTo } from '../../src/backup/migrate/source-connection.ts';
import { realMember } from '../fixtures/real-member.ts';

test('a subcommand gets past a frozen member behind a lone address', async () => {
  const { server } = await realMember();
  let connections = 0;
  let isFrozenClosed = false;
  const balancer = createServer((near) => {
    onTestFinished(() => void near.destroy());
    if (++connections === 1)
      near
        .on('error', () => undefined)
        .on('close', () => (isFrozenClosed = true))
        .resume();
    else pipeline(near, connect(Number(new URL(server.urls[0]).port), '127.0.0.1'), near, () => undefined);
  });
  await once(balancer.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void balancer.close());
  const url = `http://127.0.0.1:${(balancer.address() as AddressInfo).port}`;
  const source = { endpoints: [url], secureContext: createSecureContext(), hasCertificates: false, login: undefined };
  const connection = await connectTo(url, source);
  onTestFinished(() => connection.close());
  expect(await connection.serves()).toBe(true);
  // An open connection would keep the subcommand from exiting until its silent call fails, after 30 s.
  await expect.poll(() => isFrozenClosed, { timeout: 20_000 }).toBe(true);
});
