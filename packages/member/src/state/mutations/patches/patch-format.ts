import { decodeText, encodeText } from '@quorate/interface';
import type { Write } from './writes.ts';

/** What a mutation did. */
export interface Effects {
  readonly writes: readonly Write[];
  /** The JSON of each event. */
  readonly events: readonly string[];
  /** The JSON that the caller gets. */
  readonly answer: string;
}

interface Patch extends Effects {
  /** The id of the patch that this patch must follow. */
  readonly base: string;
  readonly id: string;
}

/** No JSON begins like this, so no command does. The digit is the version of the format. */
const tag = '\0P1';

export function isPatch(bytes: Uint8Array): boolean {
  return bytes[0] === 0 && bytes[1] === tag.codePointAt(1) && bytes[2] === tag.codePointAt(2);
}

/** A patch is lines of text: the tag, the base, the id, the writes, the answer, and one line for each event. */
export function encodePatch(base: string, id: string, { writes, events, answer }: Effects): Uint8Array {
  let text = `${tag}\n${base}\n${id}\n${JSON.stringify(writes)}\n${answer}`;
  for (const event of events) text += `\n${event}`;
  return encodeText(text);
}

/** Leaves the writes as JSON, because the leader has them already. */
export function decodePatch(bytes: Uint8Array): Omit<Patch, 'writes'> & { readonly writes: string } {
  const lines = (decodeText(bytes) ?? '').split('\n');
  return { base: lines[1] ?? '', id: lines[2] ?? '', writes: lines[3] ?? '', answer: lines[4] ?? '', events: lines.slice(5) };
}
