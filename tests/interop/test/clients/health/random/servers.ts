import { freePorts, startHealthCluster } from '@quorate/processes';
import { afterAll, assert, beforeAll, vi } from 'vitest';
import { paths } from '../../matrix.ts';
import { start } from '../../running.ts';
import { memberAt } from '../health-members.ts';

/** Consul or the service: one node named `n1` in `dc1`, on 127.0.0.1. */
export interface Server {
  readonly isConsul: boolean;
  readonly url: string;
  /** For UDP and TCP. */
  readonly dnsPort: number;
  /** The ids of the sessions that the current sequence has created, including those that have ended. */
  readonly sessions: string[];
  /** The index that each key and session had when it was last seen. */
  readonly indexes: Map<string, number>;
}

export interface Both<Value> {
  readonly ours: Value;
  readonly theirs: Value;
}

/** Starts a member and Consul for the tests of the current suite. */
export function useServers(protocol: string): () => Both<Server> {
  let servers: Both<Server>;
  const stops: (() => Promise<void>)[] = [];
  beforeAll(async () => {
    const cluster = await startHealthCluster({ protocol, size: 1 });
    stops.push(() => cluster.close());
    const [http, dns = 0, server, serf] = await freePorts(4);
    const settings = [
      `ports { http = ${http}, dns = ${dns}, server = ${server}, serf_lan = ${serf}, serf_wan = -1, grpc = -1 }`,
      'disable_update_check = true',
      'connect { enabled = false }',
    ];
    const flags = 'agent -dev -node n1 -bind 127.0.0.1 -client 127.0.0.1 -log-level warn'.split(' ');
    const consul = start(paths.consul, [...flags, ...settings.flatMap((setting) => ['-hcl', setting])]);
    stops.push(consul.stop);
    const { url, dnsPort } = memberAt(cluster, 0);
    servers = {
      ours: { isConsul: false, url, dnsPort, sessions: [], indexes: new Map() },
      theirs: { isConsul: true, url: `http://127.0.0.1:${http}`, dnsPort: dns, sessions: [], indexes: new Map() },
    };
    // The leader registers the node, and the agent adds its tagged addresses later.
    const listed = (): Promise<string> =>
      fetch(`${servers.theirs.url}/v1/health/service/consul`).then((got) => got.text(), String);
    await vi.waitFor(async () => assert.include(await listed(), '"lan"', consul.stdout() + consul.stderr()), { timeout: 30_000 });
  });
  afterAll(() => Promise.all(stops.map((stop) => stop())));
  return () => servers;
}
