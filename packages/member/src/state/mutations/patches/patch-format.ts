import { decodeText, encodeText } from '@quorate/interface';
import type { KnownFields } from '../../shape/known-fields.ts';
import type { Write } from './writes.ts';

/** What a mutation did. */
export interface Effects {
  readonly writes: readonly Write[];
  /** The JSON of each event. */
  readonly events: readonly string[];
  /** The JSON that the caller gets. */
  readonly answer: string;
}

/** The known fields from a patch on. Preview 6 ignores them, and applies the writes all the same. */
export interface ShapeChange extends KnownFields {
  /** True if the writes begin by replacing the whole state, so that they apply to any `initial`. */
  readonly isFirst?: boolean;
}

interface Patch extends Effects {
  readonly shape: ShapeChange | undefined;
  /** The id of the patch that this patch must follow. */
  readonly base: string;
  readonly id: string;
}

/** No JSON begins like this, so no command does. The digit is the version of the format. */
const tag = '\0P1';

export function isPatch(bytes: Uint8Array): boolean {
  return bytes[0] === 0 && bytes[1] === tag.codePointAt(1) && bytes[2] === tag.codePointAt(2);
}

/** A patch is lines of text: the tag and any change of shape, the base, the id, the writes, the answer, and one line for each event. */
export function encodePatch(base: string, id: string, { writes, events, answer }: Effects, shape?: ShapeChange): Uint8Array {
  let text = `${tag}${shape === undefined ? '' : JSON.stringify(shape)}\n${base}\n${id}\n${JSON.stringify(writes)}\n${answer}`;
  for (const event of events) text += `\n${event}`;
  return encodeText(text);
}

/** Leaves the writes as JSON, because the leader has them already. */
export function decodePatch(bytes: Uint8Array): Omit<Patch, 'writes'> & { readonly writes: string } {
  const lines = (decodeText(bytes) ?? '').split('\n');
  const shape =
    (lines[0] ?? '').length > tag.length ? (JSON.parse((lines[0] as string).slice(tag.length)) as ShapeChange) : undefined;
  return {
    shape,
    base: lines[1] ?? '',
    id: lines[2] ?? '',
    writes: lines[3] ?? '',
    answer: lines[4] ?? '',
    events: lines.slice(5),
  };
}
