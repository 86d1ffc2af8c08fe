import { encodeText } from '@quorate/interface';
import { describe, expect, test } from 'vitest';
import type { EnvelopeKind } from '../../src/apply/envelope.ts';
import {
  envelopeBytes,
  envelopeKinds,
  EnvelopeReader,
  ownEntry,
  EnvelopeStamper,
  hasId,
  principalOf,
  setRetention,
  withoutRetention,
  writeEnvelope,
} from '../../src/apply/envelope.ts';

const id = { text: 'órder 7', checksum: 4_000_000_001, fingerprint: 2 ** 52 };

function wrap(
  kind: EnvelopeKind,
  command: Uint8Array,
  position?: { session: number; sequence: number; lowestUnanswered: number },
) {
  const principal = hasId(kind) ? principalOf(id) : undefined;
  const head = envelopeBytes(kind) + (principal?.length ?? 0);
  // At an odd offset of a larger buffer, as in a slab or a frame.
  const bytes = new Uint8Array(7 + head + command.length);
  const fields = {
    kind,
    origin: 2 ** 47 + 1,
    incarnation: 4_000_000_000,
    sequence: 2 ** 40,
    position,
    principal,
    fingerprint: id.fingerprint,
    number: kind > envelopeKinds.beginTenure ? 2 ** 44 : 0,
  };
  writeEnvelope(new DataView(bytes.buffer), 7, fields);
  bytes.set(command, 7 + head);
  return bytes.subarray(7);
}

const position = { session: 2 ** 45, sequence: 9, lowestUnanswered: 4 };

describe('the envelope of a command', () => {
  test('gives back what was written, stamps included', () => {
    const reader = new EnvelopeReader();
    for (const kind of Object.values(envelopeKinds)) {
      const inSession = kind === envelopeKinds.sessionCommand;
      const bytes = wrap(kind, new Uint8Array([1, 2, 3]), inSession ? position : undefined);
      new EnvelopeStamper().stamp(bytes, 123_456, 1_700_000_000_123);
      expect(reader.read(bytes)).toBe('ok');
      expect(reader).toMatchObject({
        kind,
        origin: 2 ** 47 + 1,
        incarnation: 4_000_000_000,
        sequence: 2 ** 40,
        clusterMs: 123_456,
        wallMs: 1_700_000_000_123,
        session: inSession ? position.session : 0,
        number: kind > envelopeKinds.beginTenure ? 2 ** 44 : 0,
      });
      if (inSession) expect(reader).toMatchObject({ sessionSequence: 9, lowestUnanswered: 4 });
      if (kind === envelopeKinds.keptIdCommand) expect(reader.id()).toEqual(id);
      expect([...bytes.subarray(reader.commandAt)]).toEqual([1, 2, 3]);
    }
  });

  test('with an id takes the retention of the leader, or the form that older members read', () => {
    const reader = new EnvelopeReader();
    const bytes = wrap(envelopeKinds.keptIdCommand, Uint8Array.of(1, 2));
    expect(withoutRetention(bytes)).toEqual(wrap(envelopeKinds.idCommand, Uint8Array.of(1, 2)));
    expect([reader.read(withoutRetention(bytes)), reader.id()]).toEqual(['ok', { ...id, fingerprint: 0 }]);
    setRetention(bytes, 600_000);
    expect([reader.read(bytes), reader.retentionMs]).toEqual(['ok', 600_000]);
    setRetention(bytes, -1);
    expect(reader.read(bytes)).toBe('malformed');
  });

  test('says in the versions 5 to 7 of a session command that sessions are kept', () => {
    const reader = new EnvelopeReader();
    const bytes = ownEntry({ kind: 2, origin: 1, incarnation: 1, sequence: 1, number: 0 }, new Uint8Array(0));
    const meanings = [1, 2, 3, 4, 5, 6, 7, 8].map((version) => {
      bytes[0] = version;
      return reader.read(bytes) === 'ok' ? [reader.isPatch, reader.isFiller, reader.keepsSessions].map(Number).join('') : 'newer';
    });
    expect(meanings).toEqual(['000', '100', '010', 'newer', '001', '101', '011', 'newer']);
    bytes.set([5, 1]);
    expect(reader.read(bytes)).toBe('version');
  });

  test('of a later version or an unknown kind is told apart from a malformed one', () => {
    const reader = new EnvelopeReader();
    const later = wrap(1, new Uint8Array(0));
    later[0] = 3;
    expect(reader.read(later)).toBe('version');
    const unknown = wrap(1, new Uint8Array(0));
    unknown[1] = 10;
    expect(reader.read(unknown)).toBe('version');
    expect(reader.read(new Uint8Array(39))).toBe('malformed');
  });

  // An earlier release overwrote the envelopes of other commands if it was given an ArrayBuffer as a command.
  test.each<[string, (bytes: Uint8Array) => void]>([
    ['a text that lies over the head', (bytes) => bytes.set(encodeText('{"add":1}'))],
    ['a short text', (bytes) => bytes.set(encodeText('add 9'))],
    ['bytes that look like a later version', (bytes) => bytes.set([2, 7, 0, 0, 0, 0, 0, 0])],
    ['no version', (bytes) => bytes.set([0])],
    ['no kind', (bytes) => bytes.set([1, 0])],
  ])('with %s is malformed, not of a later version', (_what, spoil) => {
    const bytes = wrap(1, new Uint8Array(5));
    spoil(bytes);
    expect(new EnvelopeReader().read(bytes)).toBe('malformed');
  });

  test('with numbers out of range is malformed', () => {
    const reader = new EnvelopeReader();
    for (const offset of [8, 16, 24, 32, 40, 48, 56]) {
      for (const value of [Number.NaN, -1, 2 ** 60, Number.POSITIVE_INFINITY]) {
        const bytes = wrap(2, new Uint8Array(0), position);
        new DataView(bytes.buffer, bytes.byteOffset).setFloat64(offset, value, true);
        expect(reader.read(bytes)).toBe('malformed');
      }
    }
    const early = wrap(envelopeKinds.tenureCommand, new Uint8Array(0));
    expect(reader.read(early.subarray(0, 47))).toBe('malformed');
    new DataView(early.buffer, early.byteOffset).setFloat64(40, 0.5, true);
    expect(reader.read(early)).toBe('malformed');
    const principal = wrap(1, new Uint8Array(3));
    principal[2] = 4;
    expect(reader.read(principal)).toBe('malformed');
  });
});
