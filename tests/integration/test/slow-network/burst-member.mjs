// One of three members on the hosts of `openHosts`. The first to lead writes 2 MiB at once, and prints the outcome.
import { randomBytes } from 'node:crypto';
import { openMember } from '@quorate/server';

const [name = ''] = process.argv.slice(2);
const member = await openMember({
  name,
  members: Object.fromEntries([1, 2, 3].map((host) => [`n${host}`, `tcp://10.0.0.${host}:7001`])),
  state: { name: 'counter', initial: { total: 0 }, apply: (counter) => (counter.total += 1) },
  directory: name,
  insecure: true,
  onEvent: () => undefined,
});
process.stdin.on('end', () => process.exit()).resume();
const patiently = { timeoutMs: 60_000 };
const roundOf = () => member.status().role?.epoch.round ?? Number.NaN;

// Each member writes once, so a total of three shows that all are connected.
await member.execute('', patiently);
while ((await member.read(({ total }) => total, patiently)) < 3) await new Promise((resolve) => void setTimeout(resolve, 50));
if (member.status().ready) {
  const [round, beganMs] = [roundOf(), performance.now()];
  const writes = Array.from({ length: 2048 }, () => member.execute(randomBytes(768).toString('base64'), patiently));
  const failed = (await Promise.allSettled(writes)).filter(({ status }) => status === 'rejected').length;
  console.log(
    JSON.stringify({ failed, stillLeads: member.status().ready && roundOf() === round, tookMs: performance.now() - beganMs }),
  );
}
