import { crc32 } from 'node:zlib';
import { connect, openMember } from '@quorate/member';
import type { Output } from '@quorate/member';
import { createMachines } from '@quorate/simulator';
import { TimeDriver } from '@quorate/simulator/internal';
import { memoryMedium, memoryStorage } from '@quorate/storage-memory';
import { expect, test } from 'vitest';
import { protocols } from '../fixtures/virtual-members.ts';

const [mib, bytesPerMs, roundTripMs] = [2 ** 20, 37_500, 150];
const allowedMs = (bytes: number): number => (1.5 * bytes) / bytesPerMs + 10 * roundTripMs;
const names = ['n1', 'n2', 'n3'];
const patient = { timeoutMs: 30_000 };

/** Three members and a client, of which one machine is far from the others. */
function scene(core: (typeof protocols)[number][1], farMachine: number) {
  const all = [1, 2, 3, 4];
  const distancesMs = all.map((a) => all.map((b) => (a !== b && [a, b].includes(farMachine) ? roundTripMs / 2 : 0)));
  const machines = createMachines(1, crc32, { distancesMs });
  const media = names.map(() => memoryMedium());
  const boot = (machine: number) => machines.boot(machine, (error) => expect.unreachable(String(error)));
  const partsOf = (i: number) => {
    const own = boot(i + 1);
    return {
      name: names[i]!,
      members: Object.fromEntries(names.map((name) => [name, `sim://${name}`])),
      core: core(),
      transport: own.transport(`sim://${names[i]}`),
      clientTransport: own.transport(`sim://clients-${names[i]}`),
      advertiseClientUrl: `sim://clients-${names[i]}`,
      storage: memoryStorage({ medium: media[i]!, host: own.host }),
      host: own.host,
      onEvent() {},
    };
  };
  return { machines, driver: new TimeDriver(machines.time, { limitMs: 120_000 }), boot, partsOf };
}

test.each(protocols)('with %s, a member that catches up from the log fills a long link', async (_, core) => {
  const { machines, driver, partsOf } = scene(core, 3);
  const blank = { name: 'blank', version: 1, apply() {}, query: () => new Uint8Array(1) };
  const snapshots = { snapshot: () => ({ next: () => undefined, close() {} }), restore: () => ({ write() {}, finish() {} }) };
  const open = (i: number) => openMember({ ...partsOf(i), stateMachine: { ...blank, ...snapshots } });
  const run = async () => {
    const [n1, , n3] = await Promise.all([open(0), open(1), open(2)]);
    await n3.execute(new Uint8Array(1), patient);
    await n3.close();
    await driver.pause(7000);
    for (let i = 0; i < 48; i++) await n1.execute(new Uint8Array(mib / 2), patient);
    machines.throttle({ bytesPerMs });
    const [{ applied }, returned] = [n1.status(), await open(2)];
    while (returned.status().leader === undefined) await driver.pause(10);
    const beganMs = machines.time.nowMs;
    while (returned.status().applied < applied) await driver.pause(10);
    expect(returned.status().counters.snapshotsReceived).toBe(0);
    return machines.time.nowMs - beganMs;
  };
  expect(await driver.run(run())).toBeLessThan(allowedMs(24 * mib));
});

/** Returns how long a distant client needs for 12 MiB of events. */
function readEvents(limits: { clientBytes?: number }): Promise<number> {
  const { machines, driver, boot, partsOf } = scene(protocols[0]![1], 4);
  const [count, text] = [96, 'x'.repeat(mib / 8)];
  const state = {
    name: 'feed',
    initial: { sent: 0 },
    apply: (own: { sent: number }, _command: number, _stamp: unknown, out: Output<{ number: number; text: string }>) =>
      out.emit({ number: own.sent++, text }),
  };
  const run = async () => {
    const [n1] = await Promise.all(names.map((_, i) => openMember({ ...partsOf(i), state, limits })));
    const own = boot(4);
    const client = connect(['sim://clients-n1'], { state, transport: own.transport(), host: own.host });
    await client.execute(0, patient);
    const events = client.events();
    await driver.pause(1000);
    for (let i = 0; i < count; i++) await n1!.execute(0, patient);
    machines.throttle({ bytesPerMs });
    const beganMs = machines.time.nowMs;
    for (let number = 1; number <= count; number++) expect((await events.next()).value.event.number).toBe(number);
    return machines.time.nowMs - beganMs;
  };
  return driver.run(run());
}

test("a client's events fill a long link", async () => {
  expect(await readEvents({})).toBeLessThan(allowedMs(12 * mib));
});

test('a page of events stays within a low limit for responses', async () => {
  expect(await readEvents({ clientBytes: 2 * mib })).toBeGreaterThan(allowedMs(12 * mib));
});
