import { ownSize, slotSize } from '../../memory/plain-size.ts';
import { isContainer, type Properties } from '../patches/store.ts';
import { draftBehind } from './draft.ts';

/** A value that a mutation stores is not checked yet, so it may contain itself, or have billions of holes. */
const maxVisits = 1000;
/** A text is built in pieces, joined, and joined again with the rest of its patch. */
const bytesPerCharacter = 3;
/** The assumed length of a number or a pair of brackets, with its punctuation. */
const valueLength = 4;

/** Estimates the heap of a value that a mutation stores, from its first parts. The drafts in it have been counted already. */
export function storedSize(value: unknown): number {
  return isContainer(value) ? sizeIn(value, { visits: 0 }) : ownSize(value);
}

function sizeIn(value: unknown, walk: { visits: number }): number {
  walk.visits += 1;
  if (!isContainer(value)) return ownSize(value);
  if (draftBehind(value) !== undefined) return 0;
  let bytes = ownSize(value);
  if (Array.isArray(value)) {
    for (let i = 0; i < value.length && walk.visits < maxVisits; i++) bytes += sizeIn(value[i], walk);
    return bytes + value.length * slotSize(value, '');
  }
  for (const key in value)
    bytes += slotSize(value, key) + (walk.visits < maxVisits ? sizeIn((value as Properties)[key], walk) : 0);
  return bytes;
}

/** Estimates what encoding plain data takes. A text or an object that is on the heap once may occur in the JSON any number of times. */
export function encodingSize(value: unknown): number {
  return bytesPerCharacter * jsonLength(value);
}

/** Like {@link encodingSize}, for one text or key, or for another value without its contents. */
export function ownEncodingSize(value: unknown): number {
  return bytesPerCharacter * ownLength(value);
}

function ownLength(value: unknown): number {
  return valueLength + (typeof value === 'string' ? value.length : 0);
}

function jsonLength(value: unknown): number {
  if (!isContainer(value)) return ownLength(value);
  const draft = draftBehind(value);
  // An unchanged draft is measured without its proxies.
  const plain = draft === undefined || draft.changed !== undefined ? value : draft.original;
  let length = valueLength;
  if (Array.isArray(plain)) for (const item of plain) length += jsonLength(item);
  else for (const key in plain) length += key.length + jsonLength((plain as Properties)[key]);
  return length;
}
