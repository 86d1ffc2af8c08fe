import { crc32 } from 'node:zlib';
import { runtimeCodec } from '@quorate/codec-protobuf';
import { durableStateMachine } from '@quorate/interface';
import type { DurableState } from '@quorate/interface';
import type { RuntimeMessage } from '@quorate/runtime';
import { openMember } from '@quorate/member';
import { createMachines } from '@quorate/simulator';
import { TimeDriver } from '@quorate/simulator/internal';
import { memoryMedium, memoryStorage } from '@quorate/storage-memory';
import { expect, onTestFinished, test, vi } from 'vitest';
import { protocols } from '../fixtures/virtual-members.ts';

const chunks = 32;
const [stateBytes, bytesPerMs, roundTripMs] = [chunks * 2 ** 20, 37_500, 150];
const names = ['n1', 'n2', 'n3'];

/** A state machine that does nothing, and has a large snapshot. */
const blank = () => ({
  name: 'blank',
  version: 1,
  apply() {},
  query: () => new Uint8Array(1),
  snapshot() {
    let left = stateBytes;
    const next = (most: number, size = Math.min(most, left)) => (size > 0 ? ((left -= size), new Uint8Array(size)) : undefined);
    return { next, close() {} };
  },
  restore: () => ({ write() {}, finish() {} }),
});

/** The same with a state on disk. Its engine forgets everything when it closes, except for the head of its last checkpoint. */
function blankOnDisk(disk: { head?: Uint8Array }) {
  const { snapshot, ...machine } = blank();
  const durable: DurableState = {
    open: (_context, done) => done(disk.head ?? 'empty'),
    pressure: () => 0,
    checkpoint(head, done) {
      disk.head = Uint8Array.from(head);
      done({ bytes: stateBytes });
    },
    export: (done) => done({ snapshot, close() {} }),
    close: (done) => done(),
    clear(_key, done) {
      delete disk.head;
      done();
    },
  };
  return durableStateMachine({ ...machine, durable });
}

/** Lets n3 download a snapshot over a long, wide link. Returns the duration, and the number of chunks that were sent. */
function download(
  core: (typeof protocols)[number][1],
  options: { isOlderSource?: boolean; cutsAtMs?: number; isOnDisk?: boolean } = {},
) {
  const machines = createMachines(1, crc32, { distancesMs: names.map((a) => names.map((b) => (a === b ? 0 : roundTripMs / 2))) });
  const driver = new TimeDriver(machines.time, { limitMs: 120_000 });
  const media = names.map(() => memoryMedium());
  const disks = names.map(() => ({}));
  const { encode } = runtimeCodec;
  let sent = 0;
  const spy = vi.spyOn(runtimeCodec, 'encode').mockImplementation((message: RuntimeMessage) => {
    if (message.kind === 'snapshot-chunk') sent += 1;
    if (message.kind !== 'snapshot-read' || options.isOlderSource !== true) return encode(message);
    const { aheadBytes: _, ...older } = message;
    return encode(older);
  });
  onTestFinished(() => spy.mockRestore());
  const open = async (i: number) => {
    const boot = machines.boot(i + 1, (error) => expect.unreachable(String(error)));
    const member = await openMember({
      name: names[i]!,
      members: Object.fromEntries(names.map((name) => [name, `sim://${name}`])),
      core: core(),
      stateMachine: options.isOnDisk === true ? blankOnDisk(disks[i]!) : blank(),
      transport: boot.transport(`sim://${names[i]}`),
      storage: memoryStorage({ medium: media[i]!, host: boot.host }),
      host: boot.host,
      onEvent() {},
    });
    return { member, boot };
  };
  const run = async () => {
    const [n1, n2, n3] = await Promise.all([open(0), open(1), open(2)]);
    await n3.member.execute(new Uint8Array(1), { timeoutMs: 30_000 });
    await n3.member.close();
    await driver.pause(7000);
    for (const { member } of [n1, n2]) await member.execute(new Uint8Array(1), { timeoutMs: 30_000 });
    for (const { member } of [n1, n2]) await member.snapshot();
    machines.throttle({ bytesPerMs });
    const { member } = await open(2);
    let ms = 0;
    while (member.status().counters.snapshotsReceived === 0) {
      await driver.pause(10);
      if (member.status().snapshot.doing === 'pulling') ms += 10;
      if (ms !== options.cutsAtMs) continue;
      machines.partition((from, to) => from === 3 || to === 3);
      await driver.pause(8000);
      machines.partition(undefined);
      ms += 10;
    }
    return { ms, sent };
  };
  return driver.run(run());
}

test.each(protocols)('with %s, a snapshot fills a long link, and no chunk is sent twice', async (_, core) => {
  const { ms, sent } = await download(core);
  expect(ms).toBeLessThan((1.5 * stateBytes) / bytesPerMs + 10 * roundTripMs);
  expect(sent).toBe(chunks + 1);
});

test("the export of an engine's checkpoint fills a long link", async () => {
  const { ms } = await download(protocols[0]![1], { isOnDisk: true });
  expect(ms).toBeLessThan((1.5 * stateBytes) / bytesPerMs + 10 * roundTripMs);
});

test('a source of an earlier release sends a chunk for each request', async () => {
  const { ms, sent } = await download(protocols[0]![1], { isOlderSource: true });
  expect(ms).toBeGreaterThan(chunks * roundTripMs);
  expect(sent).toBe(chunks + 1);
});

test('a download that loses its link repeats only the chunks that were sent ahead', async () => {
  const { sent } = await download(protocols[0]![1], { cutsAtMs: 1200 });
  expect(sent - chunks).toBeGreaterThan(2);
  expect(sent - chunks).toBeLessThan(12);
});
