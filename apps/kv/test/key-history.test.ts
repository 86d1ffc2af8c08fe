import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { KeyHistory } from '../src/store/key-history.ts';
import { RecordArena } from '../src/store/record-arena.ts';
import { Version } from '../src/store/version.ts';

const key = Uint8Array.of(1, 2, 3);
const revisionsOf = (versions: readonly Version[]): number[] => versions.map(({ modRevision }) => modRevision);

test('holds what a list holds while it grows and shrinks, and keeps its key without any version', () => {
  const round = fc.record({ added: fc.integer({ min: 1, max: 24 }), kept: fc.nat(30) });
  fc.assert(
    fc.property(fc.array(round, { maxLength: 8 }), (rounds) => {
      const arena = new RecordArena();
      const history = new KeyHistory(key.length, 0);
      const list: number[] = [];
      let modRevision = 1;
      for (const { added, kept } of rounds) {
        for (let i = 0; i < added; i++) {
          list.push(++modRevision);
          history.append(
            new Version(arena, history, { key, value: key, modRevision, sub: 0, createRevision: 2, version: 1, lease: 0n }),
          );
        }
        expect(revisionsOf(history.from(0))).toEqual(list);
        const count = Math.max(0, list.length - kept);
        expect(revisionsOf(history.drop(count))).toEqual(list.splice(0, count));
        expect(revisionsOf(history.from(0))).toEqual(list);
        expect([history.key, history.current()?.modRevision, history.asOf(modRevision)?.modRevision]).toEqual([
          key,
          list.at(-1),
          list.at(-1),
        ]);
      }
    }),
  );
});
