import { Resolver } from 'node:dns/promises';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { startHealthCluster, type HealthMember } from '@quorate/processes';
import { expect, it, onTestFinished } from 'vitest';

const size = 5000;
const patiently = { timeout: 90_000, interval: 100 };

it('with 5 000 hanging instances, a failed instance leaves DNS within three intervals, and no healthy one does', async () => {
  const codes: Record<string, number | undefined> = { '/api': 200, '/web': 200, '/db': 200 };
  const target = createServer(({ url = '' }, response) => void (codes[url] && response.writeHead(codes[url]).end()));
  await once(target.listen({ port: 0, host: '127.0.0.1', backlog: 4096 }), 'listening');
  const cluster = await startHealthCluster({ size: 3 });
  onTestFinished(() => cluster.close().then(() => void target.close()));
  const [member, other] = cluster.members as [HealthMember, HealthMember];
  const register = async (Name: string, ID: string, Interval: string) => {
    const HTTP = `http://127.0.0.1:${(target.address() as AddressInfo).port}/${Name}`;
    const body = JSON.stringify({ Name, ID, Check: { HTTP, Interval } });
    expect((await fetch(`${member.url}/v1/agent/service/register`, { method: 'PUT', body })).status).toBe(200);
  };
  const resolver = new Resolver();
  resolver.setServers([`127.0.0.1:${other.dnsPort}`]);
  const isOffered = (name: string) =>
    resolver.resolve4(`${name}.service.consul`).then(
      () => true,
      (error) => (error.code === 'ENOTFOUND' ? false : Promise.reject(error)),
    );
  const metric = async (name: string) => {
    const lines = (await (await fetch(`${member.url}/metrics`)).text()).split('\n');
    return Number(lines.find((line) => line.startsWith(`quorate_health_${name} `))?.split(' ')[1]);
  };
  const critical = (count: number) =>
    expect.poll(() => metric('checks{status="critical"}'), { ...patiently, interval: 500 }).toBe(count);
  const healthyCheck = async () => (await fetch(`${other.url}/v1/health/checks/db`)).json();
  const delaysMs: number[] = [];
  const failWeb = async () => {
    codes['/web'] = 200;
    await expect.poll(() => isOffered('web'), patiently).toBe(true);
    codes['/web'] = 500;
    const beganMs = performance.now();
    await expect.poll(() => isOffered('web'), patiently).toBe(false);
    delaysMs.push(Math.round(performance.now() - beganMs));
    expect(await isOffered('db')).toBe(true);
  };

  for (let from = 0; from < size; from += 50)
    await Promise.all(Array.from({ length: 50 }, (_, i) => register('api', `api${from + i}`, '10s')));
  for (const name of ['web', 'db']) await register(name, name, '1s');
  await critical(0);
  const before = await healthyCheck();
  // A load balancer watches the large service on the member that probes it.
  const watch = async (index: string | null): Promise<void> => {
    const response = await fetch(`${member.url}/v1/health/service/api?passing&index=${index}`);
    if ((await response.text()).length > 10) await watch(response.headers.get('x-consul-index'));
  };
  const watching = watch('1');
  codes['/api'] = undefined;
  while (await isOffered('api')) await failWeb();
  await watching;
  await expect.poll(() => metric('open_probes'), patiently).toBeGreaterThan(1000);
  await failWeb();

  // The second time, the instances begin to hang while their member is down.
  Object.assign(codes, { '/api': 200, '/web': 200 });
  await critical(0);
  await member.end('SIGKILL');
  codes['/api'] = undefined;
  await member.serve();
  await critical(size);
  await failWeb();
  // Any change of the healthy check would have raised its index.
  expect(await healthyCheck()).toEqual(before);
  expect(Math.max(...delaysMs)).toBeLessThan(3000);
}, 400_000);
