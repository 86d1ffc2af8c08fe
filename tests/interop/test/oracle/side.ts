import { connect, constants, type ClientHttp2Session } from 'node:http2';
import { setTimeout as pause } from 'node:timers/promises';
import { methodOf } from './messages.ts';

const waitTimeoutMs = 30_000;

/** Polls `probe`, and resolves with its first truthy result. */
export async function until(what: string, probe: () => unknown, everyMs = 2) {
  for (const deadlineMs = performance.now() + waitTimeoutMs; performance.now() < deadlineMs; await pause(everyMs)) {
    const found = await probe();
    if (found !== undefined && found !== false) return found;
  }
  throw new Error(`timed out waiting for ${what}`);
}

/** Only `Unavailable` leaves open whether a call took effect. */
export const isUnknown = (answer): boolean => answer.error?.startsWith('14 ') === true;

/** A client of one of the two stores. An answer is a response, or `{ error: 'CODE TEXT' }`. */
export class Side {
  /** The last token of each user. A user without a token calls anonymously. */
  readonly tokens = new Map([['stranger', 'unknown']]);
  private session: ClientHttp2Session;

  constructor(endpoint: string) {
    this.moveTo(endpoint);
  }

  moveTo(endpoint: string): void {
    this.session?.destroy();
    // Errors are ignored here, because the calls on a broken connection report them.
    this.session = connect(endpoint).on('error', () => undefined);
  }

  close(): void {
    this.session.destroy();
  }

  open(method: string, user: string) {
    const { path, encode, decode } = methodOf(method);
    const token = this.tokens.get(user);
    const raw = this.session.request({
      ':path': path,
      ':method': 'POST',
      'content-type': 'application/grpc',
      te: 'trailers',
      token,
    });
    const messages = [];
    const seen = { 'grpc-status': '14', 'grpc-message': 'the connection broke' };
    let rest = Buffer.alloc(0);
    for (const event of ['response', 'trailers', 'error']) raw.on(event, (fields) => Object.assign(seen, fields));
    raw.on('data', (piece) => {
      rest = Buffer.concat([rest, piece]);
      for (; rest.length >= 5 && rest.length >= 5 + rest.readUInt32BE(1); rest = rest.subarray(5 + rest.readUInt32BE(1)))
        messages.push(decode(rest.subarray(5, 5 + rest.readUInt32BE(1))));
    });
    const result = () =>
      seen['grpc-status'] === '0'
        ? joined(messages)
        : { error: `${seen['grpc-status']} ${decodeURIComponent(seen['grpc-message'])}` };
    const closed = new Promise((resolve) => raw.on('close', resolve));
    const send = (request: object): void => {
      const frame = Buffer.concat([Buffer.alloc(5), encode(request)]);
      frame.writeUInt32BE(frame.length - 5, 1);
      raw.write(frame);
    };
    return {
      messages,
      send,
      /** The text of the status that has ended the stream. */
      endText: () => decodeURIComponent(seen['grpc-message']),
      /** Sends the only request, and resolves with the answer. */
      ask(request: object) {
        send(request);
        raw.end();
        return closed.then(result);
      },
      cancel: () => raw.close(constants.NGHTTP2_CANCEL),
    };
  }

  async call(method: string, request = {}, user = 'root') {
    const answer = await this.open(method, user).ask(request);
    if (answer.token !== undefined) this.tokens.set(request.name, answer.token);
    return answer;
  }

  /** Makes a read-only call with a root token that the random calls do not use. It retries through an election. */
  inspect(method: string, request = {}) {
    return until(`an answer to ${method}`, async () => {
      const answer = await this.call(method, request, 'inspector');
      if (!/invalid auth token|user name is empty/u.test(answer.error)) return !isUnknown(answer) && answer;
      const { token } = await this.open('Auth/Authenticate', 'nobody').ask({ name: 'root', password: 'secret' });
      this.tokens.set('inspector', token);
      return false;
    });
  }
}

// Each store splits a streamed range into chunks differently, so the chunks are joined.
function joined(messages) {
  const last = messages.at(-1)?.rangeResponse;
  if (last === undefined) return messages.length === 1 ? messages[0] : { messages };
  return { ...last, kvs: messages.flatMap(({ rangeResponse }) => rangeResponse.kvs) };
}
