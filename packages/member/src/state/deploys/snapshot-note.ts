import { decodeText, encodeText, invariant } from '@quorate/interface';
import type { Path } from '../mutations/patches/writes.ts';
import type { Fields } from '../shape/fields.ts';
import type { Traits } from './object-traits.ts';

/** An `undefined` property: the number of its object among those that are not arrays, its position among the keys, and its key. */
export type Hole = readonly [object: number, position: number, key: string];

/**
 * What a snapshot of a plain state holds besides the JSON. The note is written as whitespace, which every reader of JSON skips. It precedes
 * the JSON, so that a snapshot which is cut off anywhere does not parse.
 */
export interface Note extends ShapeNote {
  /** The ordinal from which the next sweep of `undefined` properties is due. */
  readonly due: number;
  readonly holes: readonly Hole[];
  /** The version of the rules that the log has named, or 0. */
  readonly rules: number;
  readonly traits: Traits;
  /** The id of the last patch. With it, the JSON has the lines of `jsonLines`. */
  readonly head?: string | undefined;
  /** True if the JSON has those lines, although commands have changed the state last. A reader that ignores this parses it as one text. */
  readonly isInLines?: true | undefined;
  /** The version of the state. Only the answer to a read has it. */
  readonly version?: number | undefined;
}

/** What a note says of the state's shape. Preview 7 reads only `fields` and `isBlank`. */
export interface ShapeNote {
  /** The known fields. The answer to a read has only those that the state lacks. */
  readonly fields?: Fields | undefined;
  readonly unattended?: readonly string[] | undefined;
  /** The known fields that were missing before `upgrade`, if that was the last change of the state. */
  readonly deleted?: readonly Path[] | undefined;
  /** True if `fields` goes back to a snapshot of Preview 6, which has none. */
  readonly isGuess?: boolean | undefined;
  /** True if no command has run, so that each program takes its own `initial` instead. */
  readonly isBlank?: boolean | undefined;
}

/** The whitespace of JSON. Each byte stands for two bits. */
const digits = [0x20, 0x09, 0x0a, 0x0d];

export function writeNote({ due, holes, rules, traits, head, ...others }: Note): string {
  const shape = (others.fields ?? others.isBlank ?? others.version ?? others.isInLines) === undefined ? [] : [[others]];
  if (due + holes.length + rules + traits.length + shape.length === 0) return '';
  const optional = head === undefined && shape.length === 0 ? [] : [head === undefined ? [] : [head], ...shape];
  // Preview 5 reads the first two items and Preview 6 five, provided that the last item is a list.
  const bytes = encodeText(JSON.stringify([due, holes, rules, traits, ...optional]));
  const digitAt = (i: number): number => digits[((bytes[i >> 2] as number) >> (2 * (i & 3))) & 3] as number;
  const text = decodeText(Uint8Array.from({ length: 4 * bytes.length }, (_, i) => digitAt(i)));
  invariant(text !== undefined, 'the note of a snapshot must fit into a string');
  return text;
}

/** Takes the whole text of a snapshot. */
export function readNote(text: string): Note {
  const bytes = new Uint8Array((text.length - text.trimStart().length) >> 2);
  for (let i = 0; i < 4 * bytes.length; i++)
    bytes[i >> 2] = (bytes[i >> 2] as number) | (digits.indexOf(text.codePointAt(i) ?? 0) << (2 * (i & 3)));
  const json = decodeText(bytes) ?? '';
  // An imported text may begin with ordinary whitespace.
  const items =
    json.startsWith('[') && json.endsWith(']]')
      ? (JSON.parse(json) as [number, Hole[], number?, Traits?, string[]?, object[]?])
      : [];
  const [due = 0, holes = [], rules = 0, traits = [], [head] = [], [shape] = []] = items;
  return { due, holes, rules, traits, head, ...shape };
}
