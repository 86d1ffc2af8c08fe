import { decodeText } from '@quorate/interface';
import type { SnapshotSink } from '@quorate/interface';
import { type Note, readNote } from '../../deploys/snapshot-note.ts';
import { joined } from '../../joined.ts';
import { LineParser } from './json-lines.ts';

const [newline, space] = [0x0a, 0x20];

/** Parses a snapshot as it arrives if its note says that it is in lines, and passes any other snapshot to `whole`. */
export function slicedRestore(
  whole: SnapshotSink,
  install: (state: object, note: Note, parser: LineParser) => void,
): SnapshotSink {
  const parser = new LineParser();
  /** The note, or the beginning of a line. */
  const held: Uint8Array[] = [];
  let note: Note | undefined;
  const isWhole = (): boolean => !note?.head && note?.isInLines !== true;
  return {
    write(chunk) {
      let start = note === undefined ? chunk.findIndex((byte) => byte > space) : 0;
      if (start < 0) return void held.push(new Uint8Array(chunk));
      if (note === undefined) {
        const bytes = joined([...held.splice(0), chunk.subarray(0, start)]);
        note = readNote(decodeText(bytes) ?? '');
        if (isWhole()) whole.write(bytes);
      }
      if (isWhole()) return whole.write(chunk.subarray(start));
      for (let end = chunk.indexOf(newline, start); end >= 0; end = chunk.indexOf(newline, (start = end + 1))) {
        const line = decodeText(joined([...held.splice(0), chunk.subarray(start, end)]));
        if (line === undefined) throw new SyntaxError('the snapshot is not UTF-8');
        parser.take(line);
      }
      held.push(new Uint8Array(chunk.subarray(start)));
    },
    finish() {
      if (note === undefined || isWhole()) return whole.finish();
      if (held.some(({ length }) => length > 0)) throw new SyntaxError('the last line of the snapshot is incomplete');
      return install(parser.finish(), note, parser);
    },
  };
}
