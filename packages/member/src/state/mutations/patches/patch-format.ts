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

export interface Patch extends Effects {
  /** The id of the patch that this patch must follow. */
  readonly base: string;
  readonly id: string;
}

/** No JSON begins like this, so no command does. The digit is the version of the format. */
const tag = '\0P1';

export function isPatch(bytes: Uint8Array): boolean {
  return bytes[0] === 0 && decodeText(bytes.subarray(0, tag.length)) === tag;
}

/** A patch is lines of text: the tag, the base, the id, the writes, the answer, and one line for each event. */
export function encodePatch({ base, id, writes, events, answer }: Patch): Uint8Array {
  return encodeText([tag, base, id, JSON.stringify(writes), answer, ...events].join('\n'));
}

/** Leaves the writes as JSON, because the leader has them already. */
export function decodePatch(bytes: Uint8Array): Omit<Patch, 'writes'> & { readonly writes: string } {
  const [, base = '', id = '', writes = '', answer = '', ...events] = (decodeText(bytes) ?? '').split('\n');
  return { base, id, writes, answer, events };
}
