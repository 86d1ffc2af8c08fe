import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { freePorts, startMember, type MemberPlan, type MemberProcess } from '@quorate/bench/processes';

/** The options of {@link startTableCluster}. */
export interface TableClusterOptions {
  /** Default 3. */
  readonly size?: number;
  /** Default `raft`. */
  readonly protocol?: string;
  /** Default `tcp`. */
  readonly transport?: string;
  /** Further flags for every node. */
  readonly flags?: readonly string[];
  /** Returns further flags for one node, such as its `--region`. `index` counts from 0. */
  readonly flagsOf?: (index: number) => readonly string[];
}

/** One node of `quorate-table`. Its ports are on 127.0.0.1. */
export interface TableClusterNode {
  readonly name: string;
  /** The endpoint for clients. */
  readonly url: string;
  readonly peerUrl: string;
  readonly process: MemberProcess;
  /** Sends a signal, and waits until the process has exited. */
  end(signal: NodeJS.Signals): Promise<string>;
  /** Starts a node that has exited, with any further flags, and waits until it is healthy. */
  restart(flags?: readonly string[]): Promise<void>;
}

/** A cluster of `quorate-table` processes. */
export interface TableCluster {
  readonly nodes: readonly TableClusterNode[];
  /** The directory with each node's data and `NAME.log`. */
  readonly directory: string;
  /** Starts one more node, which joins once `add` has made it known to the cluster. Waits until it is healthy. */
  join(
    add: (node: { readonly name: string; readonly peerUrls: readonly string[] }) => Promise<unknown>,
  ): Promise<TableClusterNode>;
  /** Kills all nodes and removes the directory. */
  close(): Promise<void>;
}

const program = fileURLToPath(new URL('../../../../apps/table/bin/quorate-table.mjs', import.meta.url));
const timeoutMs = 60_000;

/** Starts a cluster with the nodes n1, n2 and so on, and waits until all are healthy. */
export async function startTableCluster(options: TableClusterOptions = {}): Promise<TableCluster> {
  const { size = 3, protocol = 'raft', transport = 'tcp', flags = [], flagsOf } = options;
  const directory = mkdtempSync(join(tmpdir(), 'quorate-table-'));
  const plans: MemberPlan[] = [];
  const nodes: TableClusterNode[] = [];
  const addPlan = ([clientPort = 0, peerPort = 0]: readonly number[]): MemberPlan => {
    const name = `n${plans.length + 1}`;
    const plan = {
      name,
      clientPort,
      peerPort,
      directory: join(directory, name),
      nativePort: undefined,
      zooKeeperPort: undefined,
    };
    plans.push(plan);
    return plan;
  };
  const start = async (plan: MemberPlan, ownFlags: readonly string[]): Promise<TableClusterNode> => {
    const extraFlags = [...flags, ...(flagsOf?.(plans.indexOf(plan)) ?? []), ...ownFlags];
    const settings = { program, members: [...plans], protocol, transport, storage: 'file' };
    const node = nodeOf(plan, (more) => startMember({ ...settings, extraFlags: [...extraFlags, ...more] }, plan));
    nodes.push(node);
    await node.process.untilHealthy(timeoutMs);
    return node;
  };
  const close = async (): Promise<void> => {
    await Promise.all(nodes.map((node) => node.end('SIGKILL')));
    rmSync(directory, { recursive: true, force: true });
  };
  const ports = await freePorts(2 * size);
  while (ports.length > 0) addPlan(ports.splice(0, 2));
  await Promise.all(plans.map((plan) => start(plan, []))).catch(async (error: unknown) => {
    await close();
    throw error;
  });
  return {
    nodes,
    directory,
    async join(add) {
      const plan = addPlan(await freePorts(2));
      await add({ name: plan.name, peerUrls: [peerUrlOf(plan)] });
      return start(plan, ['--initial-cluster-state', 'existing']);
    },
    close,
  };
}

function nodeOf(plan: MemberPlan, spawn: (flags: readonly string[]) => MemberProcess): TableClusterNode {
  let process = spawn([]);
  return {
    name: plan.name,
    url: `http://127.0.0.1:${plan.clientPort}`,
    peerUrl: peerUrlOf(plan),
    get process() {
      return process;
    },
    end: (signal) => (process.kill(signal), process.ended),
    restart: (flags = []) => (process = spawn(flags)).untilHealthy(timeoutMs),
  };
}

function peerUrlOf({ peerPort }: MemberPlan): string {
  return `tcp://127.0.0.1:${peerPort}`;
}
