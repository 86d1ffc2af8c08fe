import { spawnSync } from 'node:child_process';
import { createServer } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { openListenerPorts } from '../../src/http/listener-ports.ts';

const clients = 700;
const burst = `
  let connected = 0;
  for (let i = 0; i < ${clients}; i++)
    require('node:net').connect(process.argv[1], '127.0.0.1', () => ++connected === ${clients} && process.exit(0));
`;

test.skipIf(process.platform !== 'linux' /* other systems allow fewer waiting connections */)(
  "more clients than Node's default of 511 can connect while the event loop is blocked",
  async () => {
    const { urls, servers } = await openListenerPorts(['http://127.0.0.1:0'], {
      createServer: () => createServer((socket) => socket.destroy()),
    });
    onTestFinished(() => servers.forEach((server) => server.close()));
    // Nothing is accepted until the child has ended, so all its connections must fit into the queue.
    const { status } = spawnSync(process.execPath, ['-e', burst, new URL(urls[0] ?? '').port], { timeout: 60_000 });
    expect(status).toBe(0);
  },
);
