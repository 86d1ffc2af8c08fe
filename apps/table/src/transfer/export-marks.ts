// The first line of an export has the field `ExportStart`, and the last has `ExportCount`, the number of items. They are fields beside
// `Item` and no lines of their own, so that a program which reads an item from each line needs no change.
import { CommandError } from '@quorate/server/service';
import type { Lines } from './snapshot-lines.ts';

/** Yields the lines with their marks. The last page is held back until `pages` has ended without an error. */
export async function* withMarks(pages: AsyncIterable<Lines>): AsyncIterable<Uint8Array> {
  let held: Buffer | undefined;
  let total = 0;
  for await (const { text, count } of pages) {
    if (count === 0) continue;
    if (held !== undefined) yield held;
    held = total === 0 ? withField(text, text.indexOf('\n'), '"ExportStart":true') : text;
    total += count;
  }
  yield held === undefined
    ? Buffer.from('{"ExportStart":true,"ExportCount":0}\n')
    : withField(held, held.length - 1, `"ExportCount":${total}`);
}

function withField(text: Buffer, newline: number, field: string): Buffer {
  const brace = newline - 1;
  return Buffer.concat([text.subarray(0, brace), Buffer.from(`,${field}`), text.subarray(brace)]);
}

/** Checks the marks of one input, which may join several exports. Input without marks passes, unless it is empty. */
export class MarkCheck {
  #starts = 0;
  #ends = 0;
  #items = 0;
  #promised = 0;

  get hasMarks(): boolean {
    return this.#starts + this.#ends > 0;
  }

  /** Takes the next line. Returns false for that of an empty table, which has no item. */
  take(json: unknown): boolean {
    const { ExportStart, ExportCount, Item } = (json ?? {}) as Readonly<Record<string, unknown>>;
    if (ExportStart === true) this.#starts++;
    if (typeof ExportCount === 'number') {
      this.#ends++;
      this.#promised += ExportCount;
    }
    if (ExportCount === 0 && Item === undefined) return false;
    this.#items++;
    return true;
  }

  /** Throws `E_BACKUP_DAMAGED` if lines are missing. */
  finish(name: string, mayBeEmpty: boolean): void {
    if (this.#items === 0 && !this.hasMarks && !mayBeEmpty)
      throw new CommandError('E_BACKUP_DAMAGED', `${name} is empty, as after a failed export. Export the table again.`, 65);
    if (this.#starts === this.#ends && this.#items >= this.#promised) return;
    const problem = this.#starts > this.#ends ? 'its last line is missing' : `it has ${this.#items} of ${this.#promised} items`;
    const advice = "Export or copy it again. To import a part on purpose, remove the marks with jq -c '{Item}'.";
    throw new CommandError('E_BACKUP_DAMAGED', `${name} is an incomplete export: ${problem}. ${advice}`, 65);
  }
}
