import { serveRequests } from '../child/serve-requests.ts';
import { largeBytes, listen } from './pipe.ts';

/** The requests of the echo process of the loopback calibration. */
export interface EchoProcess {
  /** Echoes small frames from now on, and acknowledges large ones with a single byte. */
  readonly listen: { readonly plan: { readonly kind: string; readonly port: number }; readonly answer: null };
}

const received = Uint8Array.of(1);

serveRequests<EchoProcess>({
  async listen({ kind, port }) {
    const pipe = await listen(kind, port, (frame) => {
      pipe.send(frame.length < largeBytes ? Uint8Array.from(frame) : received);
      pipe.flush();
    });
  },
});
