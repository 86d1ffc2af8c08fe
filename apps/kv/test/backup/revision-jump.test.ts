import { PutRequest } from '@quorate/codec-protobuf/etcd';
import type { Stamp } from '@quorate/interface';
import { snapshotChunks } from '@quorate/server/internal';
import { expect, test, vi } from 'vitest';
import { kvStateMachine, Method, withMethod } from '../../src/store/index.ts';
import { memberAttributesCommand } from '../../src/store/operations/member-attributes.ts';
import { realMember } from '../fixtures/real-member.ts';

const wallMs = 1_800_000_000_000;
const put = withMethod(Method.put, PutRequest.encode(PutRequest.create({ key: Buffer.from('a') })));
const announcement = memberAttributesCommand(1, { name: 'n1', clientUrls: [] });
const recovery = (cause) => kvStateMachine().recoveryCommand({ cause, wallMs: 0 }).command;

/** Returns the revision after each command. The state passes through a snapshot each time. */
function revisionsAfter(commands: Uint8Array[], stamp = {}): number[] {
  let machine = kvStateMachine();
  return commands.map((command) => {
    machine.apply(command, { version: 4, wallMs, clusterMs: 0, ...stamp } as Stamp, { awaited: false, emit: () => undefined });
    const copy = kvStateMachine();
    const sink = copy.restore();
    for (const chunk of snapshotChunks(machine.snapshot())) sink.write(chunk);
    sink.finish();
    expect(copy.stateHash()).toBe(machine.stateHash());
    machine = copy;
    return machine.store.revision;
  });
}

test('the revision jumps to the clock once: after a restore at the next command, and in a forced cluster at the next write', () => {
  const clock = wallMs * 1000;
  expect(revisionsAfter([put, recovery('restore'), announcement, put, put])).toEqual([2, 2, clock, clock + 1, clock + 2]);
  expect(revisionsAfter([put, recovery('force'), announcement, put, put])).toEqual([2, 2, 2, clock + 1, clock + 2]);
});

test('the revision rises by a billion if the clock is behind it', () => {
  expect(revisionsAfter([recovery('restore'), put], { wallMs: 0 })).toEqual([1, 1_000_000_002]);
});

test('an entry of version 3 with the bytes of a recovery changes nothing', () => {
  expect(revisionsAfter([recovery('restore'), put], { version: 3 })).toEqual([1, 2]);
});

test('the jump cancels a watcher that has seen lost revisions, and a new one gets the next write', async () => {
  const member = await realMember();
  await member.put('a');
  await vi.waitFor(() => expect(member.replica.status().machine.versionInForce).toBe(4));
  await member.replica.execute(recovery('force'));
  const stale = member.watch('a', { startRevision: 50 });
  await vi.waitFor(() => expect(stale.messages).toMatchObject([{ created: true }]));
  const { revision } = (await member.put('a')).header;
  await vi.waitFor(() => expect(stale.messages[1]).toMatchObject({ canceled: true, compactRevision: revision - 1 }));
  const fresh = member.watch('a', { startRevision: revision + 1 });
  await member.put('a');
  await vi.waitFor(() => expect(fresh.messages[1]?.events).toMatchObject([{ kv: { modRevision: revision + 1 } }]));
});
