// The process of one member of `faults --real`.
import { setTimeout as sleep } from 'node:timers/promises';
import { isFailure } from '@quorate/interface';
import type { Disk, Transport } from '@quorate/interface';
import { attemptMs, burst, checksumService, commandOf, slowSyncMs } from '@quorate/playground/internal';
import { openMember } from '@quorate/server';
import type { Member } from '@quorate/server';
import { loadTransport } from '@quorate/server/service';
import { fileStorage, nodeDisk } from '@quorate/storage-file';
import type { System } from '../../../config/bench-config.ts';
import { createProtocol } from '../../../config/create-parts.ts';
import { loadSystem } from '../../../config/load-config.ts';
import { reportFatal, serveRequests } from '../../../measure/child/serve-requests.ts';
import type { MemberRequests, MemberStart } from './real-cluster.ts';

let member: Member | undefined;
let isLeading = false;
let hasSlowDisk = false;
let onRole: (() => void) | undefined;

serveRequests<MemberRequests>({
  start,
  untilLeading: (wanted) =>
    new Promise<void>((resolve) => {
      onRole = () => void (isLeading === wanted && resolve());
      onRole();
    }),
  async findLeader(withinMs) {
    const untilMs = performance.now() + withinMs;
    while (member?.status().role?.leader === undefined && performance.now() < untilMs) await sleep(5);
  },
  write: (number) => write(commandOf(number)),
  slowDisk: (isSlow) => void (hasSlowDisk = isSlow),
  burst: () => {
    for (let i = 0; i < burst.writes; i++) void write(new Uint8Array(burst.bytes));
  },
});

async function write(command: Uint8Array): Promise<boolean> {
  const [{ status }] = await Promise.allSettled([(member as Member).execute(command, { timeoutMs: attemptMs })]);
  return status === 'fulfilled';
}

async function start(plan: MemberStart): Promise<void> {
  const { name, members, timers, directory, system } = plan;
  const parts =
    system.config === undefined ? ({ core: system.builtIn.protocol } as System) : await loadSystem(system.config, system.name);
  member = await openMember({
    ...(await createProtocol(parts, { name, members: Object.keys(members), timers })),
    ...(parts.limits && { limits: parts.limits }),
    name,
    members,
    directory,
    storage: fileStorage({ directory, disk: slowableDisk() }),
    stateMachine: checksumService.stateMachine(),
    transport: await relayedTransport(plan),
    onFailure: ({ code, text }) => reportFatal(new Error(`${code}: ${text}`)),
    onEvent(event) {
      if (event.type !== 'role') return;
      isLeading = event.role.role === 'leader' && event.role.ready;
      onRole?.();
    },
  });
}

/** Returns the real disk, whose syncs end late while `hasSlowDisk` is set. As in virtual time, they do not block the event loop. */
function slowableDisk(): Disk {
  const disk = nodeDisk();
  const sync = disk.sync.bind(disk);
  disk.sync = (file, done) => sync(file, hasSlowDisk ? (...result) => void setTimeout(done, slowSyncMs, ...result) : done);
  return disk;
}

/** All members must list the same URLs, but each dials relays of its own. */
async function relayedTransport({ transport: kind, name, members, relays }: MemberStart): Promise<Transport> {
  const transport = await loadTransport(kind, { listen: [members[name] as string], maxFrameBytes: 4 * 1_048_576 });
  if (isFailure(transport)) throw new Error(`${transport.code}: ${transport.text}`);
  const setPeers = transport.setPeers.bind(transport);
  transport.setPeers = (peers) => setPeers(peers.map((peer) => ({ ...peer, urls: peer.urls.map((url) => relays[url] ?? url) })));
  return transport;
}
