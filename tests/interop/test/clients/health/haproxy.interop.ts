import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { freePorts } from '@quorate/processes';
import { afterEach, beforeAll, describe, expect, test } from 'vitest';
import { noteVersion, paths, protocols } from '../matrix.ts';
import { outputOf, type Running, start } from '../running.ts';
import { memberAt, useFolder, useHealthMembers } from './health-members.ts';

const addresses = Array.from({ length: 200 }, (_, i) => `127.0.1.${i + 1}`);

/** `init-addr none` keeps HAProxy from asking the system's resolver. */
function configuration(dnsPort: number, ports: Readonly<Record<'A' | 'SRV' | 'web', number>>): string {
  return `
    global
      maxconn 100
      nbthread 1
    defaults
      mode http
      timeout connect 5s
      timeout client 5s
      timeout server 5s
    resolvers quorate
      nameserver member 127.0.0.1:${dnsPort}
      accepted_payload_size 65535
      hold obsolete 1s
    listen by-address
      bind 127.0.0.1:${ports.A}
      balance roundrobin
      server-template web 200 web.service.consul:${ports.web} resolvers quorate resolve-prefer ipv4 init-addr none
    listen by-service
      bind 127.0.0.1:${ports.SRV}
      balance roundrobin
      server-template web 200 _web._tcp.service.consul resolvers quorate resolve-prefer ipv4 init-addr none
`;
}

// The steps build on each other.
describe.each(protocols)('%s', (protocol) => {
  const folder = useFolder();
  const cluster = useHealthMembers(protocol);
  const ports = { A: 0, SRV: 0, web: 0 };
  let haproxy: Running;

  const agent = async (path: string, body = {}): Promise<void> => {
    const response = await fetch(`${memberAt(cluster(), 0).url}/v1/agent/${path}`, { method: 'PUT', body: JSON.stringify(body) });
    expect([response.status, await response.text()]).toEqual([200, '']);
  };
  /** Returns who answers two rounds of requests. */
  const reached = async (port: number): Promise<Set<string>> => {
    const answers = new Set<string>();
    for (let i = 0; i < 2 * addresses.length; i++) answers.add(await (await fetch(`http://127.0.0.1:${port}/`)).text());
    return answers;
  };

  beforeAll(async () => {
    [ports.A = 0, ports.SRV = 0, ports.web = 0] = await freePorts(3);
    const servers = addresses.map((address) =>
      createServer((_, response) => void response.end(address)).listen(ports.web, address),
    );
    await Promise.all(servers.map((server) => once(server, 'listening')));
    await Promise.all(
      addresses.map((Address) => agent('service/register', { Name: 'web', ID: Address, Address, Port: ports.web })),
    );
    const file = join(folder(), 'haproxy.cfg');
    writeFileSync(file, configuration(memberAt(cluster(), 1).dnsPort, ports));
    haproxy = start(paths.haproxy, ['-db', '-f', file]);
    return async () => {
      await haproxy.stop();
      await Promise.all(servers.map((server) => once(server.close(), 'close')));
    };
  });
  afterEach(({ task }) => {
    if (task.result?.state === 'fail') process.stderr.write(haproxy.stderr().slice(-3000));
  });

  test.for(['A', 'SRV'] as const)('uses all 200 instances by %s records', async (type, { task }) => {
    noteVersion({ task }, await outputOf(start(paths.haproxy, ['-v'])));
    await expect.poll(() => reached(ports[type])).toEqual(new Set(addresses));
  });

  test('drains an instance that is in maintenance', async () => {
    await agent(`service/maintenance/${addresses[0]}?enable=true`);
    for (const port of [ports.A, ports.SRV]) await expect.poll(() => reached(port)).toEqual(new Set(addresses.slice(1)));
  });
});
