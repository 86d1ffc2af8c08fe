// One embedded member of `versus --embedded`, with the load inside its process. It uses the library as any program would.
import { createInterface } from 'node:readline';
import { setTimeout as pause } from 'node:timers/promises';
import type { StateMachine } from '@quorate/interface';
import { openMember } from '@quorate/server';
import { builtInCore } from '@quorate/server/internal';
import type { LoadReply, MemberRequest, MemberSettings, MemberStatus } from './member-requests.ts';

const settings = JSON.parse(process.argv[2] ?? '') as MemberSettings;
const nothing = new Uint8Array(0);
const command = Uint8Array.from({ length: settings.commandBytes }, (_, i) => i * 131);
/** The replicated state: the number of commands that arrived at their full length. */
const applied = new Float64Array(1);

const stateMachine: StateMachine = {
  name: 'counter',
  version: 1,
  apply(bytes, _stamp, out) {
    if (bytes.length === command.length) applied[0] = (applied[0] ?? 0) + 1;
    out.reply(nothing);
  },
  query: () => nothing,
  snapshot() {
    const chunks = [new Uint8Array(applied.slice().buffer)];
    return { next: () => chunks.pop(), close() {} };
  },
  restore() {
    const bytes: number[] = [];
    return { write: (chunk) => void bytes.push(...chunk), finish: () => new Uint8Array(applied.buffer).set(bytes) };
  },
};

const member = await openMember({
  name: `n${settings.position}`,
  members: Object.fromEntries(settings.addresses.map((address, i) => [`n${i}`, `tcp://${address}`])),
  directory: settings.directory,
  core: await builtInCore(settings.library, { electionTimeoutMs: 1000, heartbeatMs: 100 }),
  snapshotCount: settings.snapshotEntries,
  stateMachine,
});

async function load({ inFlight, ms, count = Infinity }: MemberRequest): Promise<LoadReply> {
  const run = { left: count, done: 0, failed: 0 };
  const began = performance.now();
  const timer = setTimeout(() => (run.left = 0), ms);
  await Promise.all(Array.from({ length: inFlight }, () => call(run)));
  clearTimeout(timer);
  return { done: run.done, failed: run.failed, seconds: (performance.now() - began) / 1000 };
}

async function call(run: { left: number; done: number; failed: number }): Promise<void> {
  while (run.left > 0) {
    run.left -= 1;
    try {
      await member.execute(command);
      run.done += 1;
    } catch {
      run.failed += 1;
      await pause(10);
    }
  }
}

function status(): MemberStatus {
  return { leads: member.status().ready, applied: applied[0] ?? 0, version: `Node ${process.versions.node}` };
}

for await (const line of createInterface({ input: process.stdin })) {
  const request = JSON.parse(line) as MemberRequest;
  process.stdout.write(`${JSON.stringify(request.inFlight === 0 ? status() : await load(request))}\n`);
}
// The bench has ended without stopping this process.
process.exit(0);
