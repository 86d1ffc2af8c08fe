import { setImmediate as nextTurn } from 'node:timers/promises';
import { toPromise } from '@quorate/replica/internal';
import type { CallOptions } from '@quorate/replica';
import { definitionFrames, sliceFrame, sliceQuery, slicesOf } from '@quorate/shards/internal';
import type { Page, RangeImage, SpaceImage, SpaceImages, WidePageReader } from '@quorate/shards/internal';
import { backupEncoder, frameLengthBytes, spacesMachine } from './backup-format.ts';
import type { BackupInfo } from './backup-format.ts';
import type { BackupStream } from './backup-stream.ts';

/** Returns the chunks of a backup file of spaces. It holds one page at a time, and calls `close` when it is done with the images. */
export function spaceBackup(
  source: SpaceImages,
  { service, clusterId }: Pick<BackupInfo, 'service' | 'clusterId'>,
  options?: CallOptions,
): BackupStream {
  const { name: stateMachine, version } = spacesMachine;
  const info = {
    service,
    stateMachine,
    clusterId,
    wallMs: Date.now(),
    version,
    versionInForce: version,
    ordinal: 0,
    clusterMs: 0,
  };
  return {
    info,
    close: () => source.close(),
    async *[Symbol.asyncIterator]() {
      try {
        const encoder = backupEncoder(info);
        yield encoder.head;
        for await (const frame of framesOf(source.images, options)) {
          const length = Buffer.alloc(frameLengthBytes);
          length.writeUInt32BE(frame.length);
          yield encoder.add(Buffer.concat([length, frame]));
          // Yield to the event loop, so that a fast reader does not starve the node's other work.
          await nextTurn();
        }
        yield* encoder.end();
      } finally {
        source.close();
      }
    },
  };
}

async function* framesOf(images: readonly SpaceImage[], options: CallOptions | undefined): AsyncGenerator<Uint8Array, void> {
  yield* definitionFrames(images);
  for (const range of images.flatMap(({ ranges }) => ranges)) {
    const read = readerOf(range);
    for (let { end } = range; end > range.start;) {
      const query = sliceQuery(range, end);
      const page = await toPromise<Page>((done) => read(query, done), false, options);
      for (const slice of slicesOf(page)) yield sliceFrame(slice);
      end = page.next;
    }
  }
}

function readerOf(range: RangeImage): WidePageReader {
  return range.widePages?.() ?? ((query, done) => range.readPage(query, done));
}

/** Reads the records of an image whose keys are below `limit`, in their order. */
export async function* pagesOf({ ranges }: SpaceImage, limit: string): AsyncGenerator<Page, void> {
  for (const range of ranges) {
    const end = range.end < limit ? range.end : limit;
    const read = readerOf(range);
    for (let { start } = range; start < end;) {
      const query = { ...sliceQuery(range, end), start, isReverse: false };
      const page = await toPromise<Page>((done) => read(query, done), false, undefined);
      yield page;
      start = page.next;
      await nextTurn();
    }
  }
}
