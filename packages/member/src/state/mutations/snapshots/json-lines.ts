import { at } from '@quorate/interface';
import { plainSize, slotSize } from '../../memory/plain-size.ts';
import { isContainer, type Properties, type View } from '../patches/store.ts';
import type { FrozenView } from './frozen-view.ts';
import { maxNarrowKeys, WideKeys } from './wide-keys.ts';

/** A line ends once it has this length, and a longer value gets lines of its own. A value counts as `valueLength` at least. */
const lineLength = 16_384;
const valueLength = 16;

type LineView = View & Pick<FrozenView, 'hasChanged'>;

/**
 * Yields the JSON of a state in lines that can be parsed one by one. A line opens an object or a list, has whole members of it, or closes
 * it. The comma between members begins a line. Each line is complete without the state, which may change between two lines.
 */
export function* jsonLines(container: object, view: LineView, prefix = ''): Generator<string, undefined> {
  const keys = Array.isArray(container) ? undefined : view.keys(container);
  const { length } = keys ?? view.items(container as unknown[]);
  yield prefix + (keys === undefined ? '[' : '{');
  let line = '';
  for (let i = 0; i < length; i++) {
    const value = view.get(container, keys?.[i] ?? i);
    const name = `${i === 0 ? '' : ','}${keys === undefined ? '' : `${JSON.stringify(keys[i])}:`}`;
    const isWhole = !isContainer(value) || roomAfter(value, view, lineLength) >= 0;
    if (isWhole) line += name + JSON.stringify(value);
    if (isWhole && line.length < lineLength && i < length - 1) continue;
    if (line !== '') yield line;
    line = '';
    if (!isWhole) yield* jsonLines(value, view, name);
  }
  yield keys === undefined ? ']' : '}';
}

/** Returns a negative number if a value does not fit, or if any part of the value has changed. */
function roomAfter(value: unknown, view: LineView, room: number): number {
  let left = room - valueLength - (typeof value === 'string' ? value.length : 0);
  if (!isContainer(value)) return left;
  if (view.hasChanged(value)) return -1;
  const keys = Array.isArray(value) ? undefined : view.keys(value);
  const { length } = keys ?? (value as unknown[]);
  for (let i = 0; i < length && left >= 0; i++)
    left = roomAfter((value as Properties)[keys?.[i] ?? i], view, left - (keys?.[i]?.length ?? 0));
  return left;
}

/** Builds a state from the result of {@link jsonLines}. */
export class LineParser {
  /** The `plainSize` of what was parsed. */
  bytes = 0;
  readonly wideKeys: WideKeys = new WideKeys();
  readonly #top: unknown[] = [];
  readonly #open: { readonly owner: object; count: number }[] = [{ owner: this.#top, count: 0 }];

  take(line: string): void {
    const open = at(this.#open, this.#open.length - 1);
    const { owner } = open;
    const isList = Array.isArray(owner);
    if (line === (isList ? ']' : '}') && owner !== this.#top) return void this.#open.pop();
    const end = line.endsWith('{') ? '}' : line.endsWith('[') ? ']' : '';
    const members = line.slice(line.startsWith(',') ? 1 : 0) + end;
    for (const [key, value] of Object.entries(JSON.parse(isList ? `[${members}]` : `{${members}}`) as Properties)) {
      (owner as Properties)[isList ? owner.length : key] = value;
      this.wideKeys.written(owner, key, value);
      if (!isList && open.count++ === maxNarrowKeys) this.wideKeys.list(owner);
      this.bytes += plainSize(value) + (owner === this.#top ? 0 : slotSize(owner, key));
      if (end !== '') this.#open.push({ owner: value as object, count: 0 });
    }
  }

  finish(): object {
    const [state, ...more] = this.#top;
    if (this.#open.length > 1 || more.length > 0 || !isContainer(state)) throw new SyntaxError('the snapshot is incomplete');
    return state;
  }
}
