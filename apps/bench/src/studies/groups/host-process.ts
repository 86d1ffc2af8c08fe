// One process of `quorate-bench groups` or `shards`, with the callers inside it. It uses the library as any program would.
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { at } from '@quorate/interface';
import type { Disk, Host } from '@quorate/interface';
import { nodeHost, openMember, openNode } from '@quorate/server';
import { fileSharedStorage, fileStorage, nodeDisk } from '@quorate/storage-file';
import { serveRequests } from '../../measure/child/serve-requests.ts';
import { seededRandom } from '../../measure/statistics/random.ts';
import { hostSpace } from '../shards/hosted-space.ts';
import { keepCalling } from './keep-calling.ts';
import { coreOf, counter } from './subjects.ts';
import type { Hosted, HostPlan, HostRequests } from './host-requests.ts';

const retryMs = 10;
const createTimeoutMs = 120_000;
const counts = { syncs: 0, writes: 0, failed: 0 };
const clock = {
  get nowMs(): number {
    return performance.now();
  },
  pause,
};
let hosted: Hosted;

function filesIn(directory: string, host: Host): { readonly directory: string; readonly disk: Disk; readonly host: Host } {
  const disk = nodeDisk({ crc32: host.crc32 });
  const sync = disk.sync.bind(disk);
  disk.sync = (file, done) => {
    counts.syncs += 1;
    sync(file, done);
  };
  return { directory, disk, host };
}

function membersAt(ports: readonly number[]): Record<string, string> {
  return Object.fromEntries(ports.map((port, i) => [`n${i}`, `tcp://127.0.0.1:${port}`]));
}

async function hostNode(plan: HostPlan): Promise<Hosted> {
  const { protocol, groups, position, ports, directory, commandBytes, space } = plan;
  const [name, host, command] = [`n${position}`, nodeHost(), new Uint8Array(commandBytes)];
  const options = {
    name,
    machine: name,
    members: membersAt(at(ports, 0)),
    core: await coreOf(protocol),
    host,
    storage: fileSharedStorage(filesIn(directory, host)),
  };
  if (space !== undefined) return hostSpace(options, plan, space);
  const node = await openNode({ ...options, machines: { counter } });
  const handles = Array.from({ length: groups }, (_, i) => node.group(`${i}`, { machine: 'counter' }));
  return {
    create: async () =>
      (
        await Promise.all(
          handles.map(({ name: group }) => node.createGroup(group, { machine: 'counter', timeoutMs: createTimeoutMs })),
        )
      ).length,
    write: (group) => at(handles, group).execute(command),
    leads: async () => ({
      groups: (await node.listGroups()).filter(({ leader }) => leader === name).map((group) => Number(group.name)),
      directory: (await node.listNodes()).some((info) => info.name === name && info.directoryRole === 'leader'),
    }),
  };
}

async function hostMembers({ protocol, position, ports, directory, commandBytes }: HostPlan): Promise<Hosted> {
  const [core, host, command] = [await coreOf(protocol), nodeHost(), new Uint8Array(commandBytes)];
  const members = await Promise.all(
    ports.map((own, i) => {
      const storage = fileStorage(filesIn(join(directory, `${i}`), host));
      return openMember({ name: `n${position}`, members: membersAt(own), core, stateMachine: counter(), host, storage });
    }),
  );
  return {
    create: () => Promise.resolve(members.length),
    write: (group) => at(members, group).execute(command),
    leads: () =>
      Promise.resolve({ groups: members.flatMap((member, i) => (member.status().ready ? [i] : [])), directory: false }),
  };
}

async function writeOnce(group: number, deadlineMs: number): Promise<number> {
  for (;;) {
    try {
      await hosted.write(group);
      return Date.now();
    } catch (error) {
      if (performance.now() >= deadlineMs) throw error;
      await pause(retryMs);
    }
  }
}

serveRequests<HostRequests>({
  open: async (plan) => void (hosted = await (plan.kind === 'nodes' ? hostNode(plan) : hostMembers(plan))),
  create: () => hosted.create(),
  leads: () => hosted.leads?.() ?? { groups: [], directory: false },
  writeOnce: ({ groups, withinMs }) => Promise.all(groups.map((group) => writeOnce(group, performance.now() + withinMs))),
  async load({ targets, isTransfer, inFlight, ms, seed }) {
    const random = seededRandom(seed);
    const next = (): number =>
      typeof targets === 'number' ? Math.floor(random() * targets) : at(targets, Math.floor(random() * targets.length));
    const calls = await keepCalling(clock, { callers: inFlight, ms }, () => hosted.write(next(), isTransfer));
    counts.writes += calls.succeeded;
    counts.failed += calls.failed;
    return calls;
  },
  usage() {
    const { user, system } = process.cpuUsage();
    return { ...counts, seconds: performance.now() / 1000, cpuSeconds: (user + system) / 1e6 };
  },
  footprint() {
    setFlagsFromString('--expose-gc');
    const collect = runInNewContext('gc') as () => void;
    // The second collection waits until the buffers that the first one found have been freed.
    collect();
    collect();
    const { heapUsed, arrayBuffers } = process.memoryUsage();
    return { bytes: heapUsed + arrayBuffers, ...(existsSync('/dev/fd') && { openFiles: readdirSync('/dev/fd').length }) };
  },
});
