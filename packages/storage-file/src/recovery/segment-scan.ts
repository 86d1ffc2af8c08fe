import { isFailure } from '@quorate/interface';
import type { Failure } from '@quorate/interface';
import { batchBytes, headerBytes, markBytes, readHeader, readMark } from '../format/batch-format.ts';
import type { BatchHeader, Mark } from '../format/batch-format.ts';
import { hasIntactStructure } from '../format/shared-batch.ts';
import type { FileWindow } from './file-window.ts';
import { corrupt, foreignSegment, newerFormat } from '../journal/journal-failures.ts';
import type { ChainState } from '../journal/journal-state.ts';
import { loop } from '../io/loop.ts';
import type { JournalContext, Segment } from '../journal/segment.ts';

/** Where and why the scan of a segment ended. */
export interface ScanEnd {
  /** The offset after the last valid batch. */
  readonly offset: number;
  /**
   * `clean` if zeros, data of an older generation or the end of the file follow. `invalid` if other bytes follow that do not form
   * a batch.
   */
  readonly why: 'clean' | 'invalid';
  /** Set if the last batch is intact but its end mark is not. Such a batch is accepted only if no other batch follows it. */
  readonly unmarked: { readonly offset: number; readonly mark: Mark } | undefined;
  /** Set if payloads of the last batch are damaged. Such a batch is accepted only if another one follows it. */
  readonly damage?: Failure | undefined;
}

/** The state from which a scan continues. */
export interface ScanStart {
  readonly state: ChainState;
  readonly window: FileWindow;
  /** The apparent end of the previous segment, or undefined for the first segment. */
  readonly previousEnd: { readonly path: string; readonly offset: number } | undefined;
  /** The number of the newest batch, if a clean-shutdown marker gives it. Data after that batch is ignored. */
  readonly newest: number | undefined;
}

/** Applies the valid batches of a segment to `state`, in order. Damage that is confined to payloads is noted in `segment.damage`. */
export function scanSegment(
  context: JournalContext,
  segment: Segment,
  scan: ScanStart,
  done: (end: ScanEnd | Failure) => void,
): void {
  const { state, window, previousEnd } = scan;
  let offset = segment.used;
  let isFirstBatch = previousEnd === undefined;
  let unmarked: ScanEnd['unmarked'];
  let damage: Failure | undefined;
  const stop = (why: ScanEnd['why']): void => done({ offset, why, unmarked, damage });

  loop((again) => {
    if (state.sequence === scan.newest) return stop('clean');
    if (offset + headerBytes + markBytes > segment.bytes) return stop('clean');
    window.at(segment.file, offset, headerBytes, (head) => {
      if (isFailure(head)) return done(head);
      if (head.length < headerBytes) return stop('clean');
      const header = readHeader(head, 0, context.disk.crc32, context.owner.version);
      if (header === 'zeros') return stop('clean');
      if (header === 'invalid') return stop('invalid');
      if (header === 'newer') return done(newerFormat(segment.path, offset, context.owner.version));
      if (header.generation < segment.generation) return stop('clean');
      const wrong = misplaced(context, segment, { header, offset, state, isFirstBatch, previousEnd });
      if (wrong !== undefined) return done(wrong);
      if (offset + batchBytes(header) > segment.bytes) return stop('invalid');
      window.at(segment.file, offset, batchBytes(header), (bytes) => {
        if (isFailure(bytes)) return done(bytes);
        const isIntact = bodyMatchesChecksum(context, header, bytes);
        if (!isIntact && !isConfined(context, header, bytes)) return stop('invalid');
        damage = isIntact
          ? undefined
          : corrupt({ path: segment.path, offset, after: undefined }, 'entries in a journal batch are damaged');
        segment.damage ??= damage;
        if (unmarked !== undefined) {
          const location = { path: segment.path, offset: unmarked.offset, after: state.lastIndex() };
          return done(corrupt(location, 'the end mark of a journal batch is damaged'));
        }
        const lastIndex = state.replay({ header, bytes });
        if (lastIndex === undefined) {
          const location = { path: segment.path, offset, after: state.lastIndex() };
          return done(corrupt(location, 'a journal batch contains malformed records'));
        }
        state.sequence = header.sequence;
        state.chain = header.hash;
        unmarked = checkMark(context, { header, offset, lastIndex }, bytes);
        offset += batchBytes(header);
        isFirstBatch = false;
        again();
      });
    });
  });
}

/** Returns why an intact batch header does not belong at this offset, or undefined if it does. */
function misplaced(
  context: JournalContext,
  segment: Segment,
  found: Pick<ScanStart, 'state' | 'previousEnd'> & { header: BatchHeader; offset: number; isFirstBatch: boolean },
): Failure | undefined {
  const { header, offset, state, isFirstBatch, previousEnd } = found;
  const { group, salt } = context.owner;
  if (header.group !== group || header.salt !== salt) return foreignSegment(segment.path, offset);
  const location = { path: segment.path, offset, after: state.lastIndex() };
  if (header.generation !== segment.generation || header.offset !== offset)
    return corrupt(
      location,
      `a journal batch is not where it was written (its header says generation ${header.generation}, offset ${header.offset})`,
    );
  if (!isFirstBatch && (header.sequence !== state.sequence + 1 || header.chain !== state.chain)) {
    // If the chain breaks at the start of a segment, the missing batches were at the end of the previous one, so the error points
    // there.
    const gap = offset === headerBytes && previousEnd !== undefined ? { ...previousEnd, after: state.lastIndex() } : location;
    return corrupt(
      gap,
      `the hash chain of journal batches is broken (found batch ${header.sequence}, expected ${state.sequence + 1})`,
    );
  }
  return undefined;
}

function bodyMatchesChecksum(context: JournalContext, header: BatchHeader, bytes: Uint8Array): boolean {
  const end = headerBytes + header.bodyBytes;
  return bytes.length === batchBytes(header) && context.disk.crc32(bytes.subarray(headerBytes, end), 0) === header.bodyCrc;
}

/** True if only payloads are damaged. Without its end mark the batch may be torn instead. */
function isConfined(context: JournalContext, header: BatchHeader, bytes: Uint8Array): boolean {
  const isMarked = checkMark(context, { header, offset: header.offset, lastIndex: 0 }, bytes) === undefined;
  return isMarked && hasIntactStructure(bytes, header, context.disk.crc32);
}

/** Checks a batch's end mark. Returns undefined if it is valid, or else the mark that should be there. */
function checkMark(
  context: JournalContext,
  batch: { header: BatchHeader; offset: number; lastIndex: number },
  bytes: Uint8Array,
): ScanEnd['unmarked'] {
  const { header, offset, lastIndex } = batch;
  const at = headerBytes + header.bodyBytes;
  const { generation, sequence, hash } = header;
  const found = readMark(bytes.subarray(at, at + markBytes), context.owner.salt, context.disk.crc32);
  if (found !== undefined && found.sequence === sequence && found.hash === hash && found.generation === generation >>> 0)
    return undefined;
  return { offset: offset + at, mark: { generation, sequence, lastIndex, hash } };
}
