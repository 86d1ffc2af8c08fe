import type { ServerHttp2Stream } from 'node:http2';
import type { ConsensusError } from '@quorate/interface';
import type { AnswerStream } from '@quorate/replica';

/**
 * The next piece is requested when the stream's queue has fallen below this size. With a smaller queue each piece would cost a turn of the
 * event loop.
 */
const shortQueueBytes = 131_072;

/**
 * Sends the pieces of an answer as fast as the client takes them, and ends the stream. `failed` is called before that where the answer
 * breaks off.
 */
export function pourAnswer(
  stream: ServerHttp2Stream,
  answer: Pick<AnswerStream, 'next'>,
  failed: (error: ConsensusError) => void,
): void {
  const ask = (): void => answer.next(take);
  const take = (error: ConsensusError | undefined, piece: Uint8Array | undefined): void => {
    if (stream.destroyed || stream.closed) return;
    if (error !== undefined) failed(error);
    if (piece === undefined) stream.end();
    else if (stream.write(piece) || stream.writableLength < shortQueueBytes) ask();
    else stream.once('drain', ask);
  };
  ask();
}
