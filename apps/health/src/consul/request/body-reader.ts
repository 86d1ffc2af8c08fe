import type { HttpRequest } from '@quorate/server/service';
import { HttpError } from '../http-error.ts';

/** The same limit as Consul's for a value and for a transaction. */
const maxBodyBytes = 512 * 1024;
const maxBufferedBytes = 64 * 1024 * 1024;

/** Reads the bodies of requests, and bounds the memory of those that are still arriving. */
export class BodyReader {
  #bufferedBytes = 0;

  /** Calls `done` with the body, or with an error as soon as a limit is passed. If the client leaves early, it is never called. */
  read(request: HttpRequest, done: (body: Buffer | HttpError) => void): void {
    let chunks: Buffer[] | undefined = [];
    let bytes = 0;
    const finish = (result?: Buffer | HttpError): void => {
      if (chunks === undefined) return;
      chunks = undefined;
      this.#bufferedBytes -= bytes;
      if (result !== undefined) done(result);
    };
    request.on('data', (chunk: Buffer) => {
      if (chunks === undefined) return;
      // A chunk keeps all the bytes alive that were read from the socket with it, which may be many more than its own.
      const length = chunks.push(chunks.length === 0 ? chunk : Buffer.from(chunk));
      if (length > 1024) chunks = [Buffer.concat(chunks)];
      bytes += chunk.length;
      this.#bufferedBytes += chunk.length;
      if (bytes > maxBodyBytes) finish(new HttpError(413, `Request body too large: the limit is ${maxBodyBytes} bytes.`));
      else if (this.#bufferedBytes > maxBufferedBytes)
        finish(new HttpError(429, 'Too many large requests are arriving at once. Try again later.'));
    });
    request.on('end', () => finish(chunks?.length === 1 ? chunks[0] : Buffer.concat(chunks ?? [])));
    request.on('close', () => finish());
  }
}
