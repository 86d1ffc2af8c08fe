import { crc32, encodeText, packPayloads, placeEntries } from '@quorate/interface';
import type { ApplySink, Stamp } from '@quorate/interface';
import { expect, test } from 'vitest';
import {
  envelopeBytes,
  envelopeKinds,
  EnvelopeStamper,
  principalOf,
  writeEnvelope,
} from '../../../replica/src/apply/envelope.ts';
import { VersionedRegister } from '../../../replica/test/fixtures/machines/versioned-register.ts';
import { ScriptedMember } from '../../../replica/test/fixtures/scripted-member.ts';
import { runCoroutine } from '../../src/recovery/coroutine.ts';
import { replayGroup } from '../../src/recovery/replay-group.ts';

/** Records all that a replica or a salvage tells it. */
class Recorder extends VersionedRegister {
  readonly calls: unknown[] = [];

  override apply(command: Uint8Array, stamp: Stamp, out: ApplySink): void {
    this.calls.push([Buffer.from(command).toString(), stamp]);
    super.apply(command, stamp, out);
  }

  versionActivated(version: number): void {
    if (version > 1) this.calls.push([`version ${version}`]);
  }
}

function entry(kind: keyof typeof envelopeKinds, text = '', fields: { number?: number; sequence?: number; id?: string } = {}) {
  const { number = 0, sequence, id } = fields;
  const principal = id === undefined ? undefined : principalOf({ text: id, checksum: 0 });
  const position = sequence === undefined ? undefined : { session: 2, sequence, lowestUnanswered: 1 };
  const head = envelopeBytes(envelopeKinds[kind]) + (principal?.length ?? 0);
  const bytes = new Uint8Array(head + text.length);
  const origin = { origin: 9, incarnation: 1, sequence: 1 };
  writeEnvelope(new DataView(bytes.buffer), 0, { ...origin, kind: envelopeKinds[kind], position, number, principal });
  bytes.set(encodeText(text), head);
  return bytes;
}

const payloads = [
  entry('beginTenure'),
  entry('openSession'),
  entry('command', 'set plain 1'),
  new Uint8Array(5),
  entry('sessionCommand', 'set session 1', { sequence: 1 }),
  entry('sessionCommand', 'set duplicate 1', { sequence: 1 }),
  entry('sessionCommand', 'set ahead 1', { sequence: 3 }),
  entry('sessionCommand', 'set session 2', { sequence: 2 }),
  entry('tenureCommand', 'set task 1', { number: 1 }),
  entry('useVersion', '', { number: 2 }),
  entry('useVersion', '', { number: 2 }),
  entry('idCommand', 'set id 1', { id: 'a' }),
  entry('idCommand', 'set repeated 1', { id: 'a' }),
  entry('beginTenure'),
  entry('tenureCommand', 'set deposed 1', { number: 1 }),
  entry('idCommand', 'set deposed 2', { id: 'b', number: 1 }),
  entry('seal', 'without effect', { number: 1 }),
  entry('idCommand', 'set id 2', { id: 'b' }),
  entry('keptIdCommand', 'set repeated 2', { id: 'b' }),
];
for (const [i, bytes] of payloads.entries())
  if (bytes.length > 5) new EnvelopeStamper().stamp(bytes, 100 - (i % 3) * 5 + i, 1000 + i);
const epoch = { round: 1, owner: 0 };
const log = placeEntries(
  packPayloads(payloads, (bytes) => crc32(bytes, 0)),
  1,
  epoch,
  'command',
);

function salvage(machine: Recorder): Promise<unknown> {
  const recovered = { commit: log.count, runs: [{ from: 1, to: log.count, epoch }] };
  const replica = { node: 'n1', recovered, journal: { read: (_range, _bytes, done) => done([log]) } };
  const options = { abilities: { outOfOrderChoice: false }, machine, warn: (text: string) => expect.unreachable(text) };
  return new Promise((resolve) => runCoroutine(replayGroup([replica as never], options), resolve));
}

test('a salvage and a replica reach the same state from a log with every kind of entry', async () => {
  expect(new Set(payloads.map((bytes) => bytes[1]))).toEqual(new Set([0, ...Object.values(envelopeKinds)]));
  const [running, salvaged] = [new Recorder(2), new Recorder(2)];
  const member = new ScriptedMember({ stateMachine: () => running });
  member.core.cache.push(log);
  member.give({ write: { entries: [log], commit: 0 }, commit: { index: log.count, gate: 1 } });
  expect(await salvage(salvaged)).toBeUndefined();
  expect(salvaged.calls).toEqual(running.calls);
  expect(salvaged.calls.map(([what]) => what).join()).toBe(
    'set plain 1,set session 1,set session 2,set task 1,version 2,set id 1,set id 2',
  );
});

test('a salvage refuses a log that activates a version which its state machine lacks', async () => {
  expect(await salvage(new Recorder(1))).toMatchObject({ code: 'E_VERSION' });
});
