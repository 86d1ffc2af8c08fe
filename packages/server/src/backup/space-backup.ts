import { setImmediate as nextTurn } from 'node:timers/promises';
import { toPromise } from '@quorate/replica';
import { definitionFrames, sliceFrame, sliceQuery } from '@quorate/shards/internal';
import type { Page, SpaceImage } from '@quorate/shards/internal';
import { backupEncoder, frameLengthBytes, spacesMachine } from './backup-format.ts';
import type { BackupInfo } from './backup-format.ts';
import type { BackupStream } from './backup-stream.ts';

/** Returns the chunks of a backup file of spaces. It holds one slice at a time, and calls `close` when it is done with the images. */
export function spaceBackup(
  source: { readonly images: readonly SpaceImage[]; close(): void },
  { service, clusterId }: Pick<BackupInfo, 'service' | 'clusterId'>,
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
        for await (const frame of framesOf(source.images)) {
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

async function* framesOf(images: readonly SpaceImage[]): AsyncGenerator<Uint8Array, void> {
  yield* definitionFrames(images);
  for (const range of images.flatMap(({ ranges }) => ranges))
    for (let { end } = range; end > range.start;) {
      const query = sliceQuery(range, end);
      const page = await toPromise<Page>((done) => range.readPage(query, done), false, undefined);
      yield sliceFrame(page);
      end = page.next;
    }
}
