import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { devNull, tmpdir } from 'node:os';
import { join } from 'node:path';
import { startTableCluster, type TableCluster } from '@quorate/processes';
import { afterAll, afterEach, beforeAll, expect, vi } from 'vitest';
import { engine } from '../matrix.ts';

/** A dummy key, which only the nodes of these tests know. */
export const credentials = { accessKeyId: 'interop', secretAccessKey: 'not-a-secret' };

/** The smallest size that the service allows, so that a hundred items of 2 KB split a table. */
const partitionBytes = 65_536;

/** Three nodes of `quorate-table` that demand signatures. */
export interface TableNodes {
  readonly cluster: () => TableCluster;
  /** The client URL of the node at a position, which wraps around. */
  readonly url: (position: number) => string;
  /** The partitions of a table, as a running node knows them. */
  readonly partitions: (table: string) => Promise<{ readonly leader?: string }[]>;
  /**
   * Waits until a table has split, and kills the leader of its first partition. Resolves with the URL of another node, and does not
   * wait for an election: clients must get through it with their own retries.
   */
  readonly killAfterSplit: (table: string) => Promise<string>;
  /** The whole environment of a client. It has no way to the user's files, to a metadata service or to any other endpoint. */
  readonly environment: () => Record<string, string>;
}

/** Starts three nodes for the tests of the current suite. Nodes that a test kills are restarted before the next test. */
export function useTableNodes(protocol: string, { signed = true } = {}): TableNodes {
  let cluster: TableCluster;
  let home: string;
  beforeAll(async () => {
    home = mkdtempSync(join(tmpdir(), 'quorate-interop-'));
    const keysFile = join(home, 'access-keys');
    writeFileSync(keysFile, `${credentials.accessKeyId} ${credentials.secretAccessKey}\n`, { mode: 0o600 });
    const flags = ['--partition-bytes', String(partitionBytes), ...(signed ? ['--access-keys-file', keysFile] : [])];
    cluster = await startTableCluster({ protocol, flags: engine === undefined ? flags : [...flags, `--engine=${engine}`] });
  });
  // Unlike a function that `beforeAll` returns, this also runs when a later `beforeAll` fails.
  afterAll(async () => {
    rmSync(home, { recursive: true, force: true });
    await cluster.close();
  });
  afterEach(async () => {
    for (const node of cluster.nodes) {
      if (!node.process.hasEnded()) continue;
      expect(await node.process.ended, node.process.lastWords()).toBe('SIGKILL');
      await node.restart();
    }
  });
  const url = (position: number) => cluster.nodes[position % cluster.nodes.length]?.url ?? expect.unreachable();
  return {
    cluster: () => cluster,
    url,
    partitions: (table) => partitionsOf(cluster, table),
    killAfterSplit: (table) => killAfterSplit(cluster, table),
    environment: () => clientEnvironment(home, url(0)),
  };
}

function runningUrl({ nodes }: TableCluster): string {
  return nodes.find((node) => !node.process.hasEnded())?.url ?? expect.unreachable('no node is running');
}

async function partitionsOf(cluster: TableCluster, table: string): ReturnType<TableNodes['partitions']> {
  const response = await fetch(`${runningUrl(cluster)}/v1/partitions?table=${table}`);
  const body = await response.text();
  expect(response.status, body).toBe(200);
  return (JSON.parse(body) as { partitions: { leader?: string }[] }).partitions;
}

async function killAfterSplit(cluster: TableCluster, table: string): Promise<string> {
  const findVictim = async () => {
    const partitions = await partitionsOf(cluster, table);
    expect(partitions.length, `partitions of ${table}`).toBeGreaterThan(1);
    return cluster.nodes.find(({ name }) => name === partitions[0]?.leader) ?? expect.unreachable('the partition has no leader');
  };
  const victim = await vi.waitFor(findVictim, { timeout: 30_000, interval: 100 });
  await victim.end('SIGKILL');
  return runningUrl(cluster);
}

function clientEnvironment(home: string, endpoint: string): Record<string, string> {
  return {
    PATH: process.env['PATH'] ?? '',
    HOME: home,
    AWS_ENDPOINT_URL: endpoint,
    AWS_DEFAULT_REGION: 'us-east-1',
    AWS_ACCESS_KEY_ID: credentials.accessKeyId,
    AWS_SECRET_ACCESS_KEY: credentials.secretAccessKey,
    AWS_EC2_METADATA_DISABLED: 'true',
    AWS_CONFIG_FILE: devNull,
    AWS_SHARED_CREDENTIALS_FILE: devNull,
    BOTO_CONFIG: devNull,
    PYNAMODB_CONFIG: devNull,
  };
}
