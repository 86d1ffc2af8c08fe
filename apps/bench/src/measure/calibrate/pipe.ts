import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import type { Server, Socket } from 'node:net';
import { isFailure } from '@quorate/interface';
import type { LinkId, Transport, TransportHandlers } from '@quorate/interface';
import { loadTransport } from '@quorate/server/service';

/** A two-way channel for frames to one other process. */
export interface Pipe {
  send(frame: Uint8Array): void;
  /** Writes the frames that `send` has buffered to the network. */
  flush(): void;
  close(): Promise<void>;
}

/** The size of the frames that measure bandwidth. The echo process acknowledges them instead of echoing them. */
export const largeBytes = 65_536;

/** The name for a plain TCP socket, the baseline for all transports. */
export const bareSocket = 'socket';

type OnFrame = (frame: Uint8Array) => void;

/** Listens on `port` for one peer. */
export async function listen(kind: string, port: number, onFrame: OnFrame): Promise<Pipe> {
  if (kind !== bareSocket) return (await overTransport(kind, { self: 1, port, dials: false }, onFrame)).pipe;
  let socket: Socket | undefined;
  const server = createServer((opened) => {
    socket = opened;
    readFrames(opened, onFrame);
  });
  await once(server.listen(port, '127.0.0.1'), 'listening');
  return {
    send: (frame) => void socket?.write(framed(frame)),
    flush: () => undefined,
    close: () => closeServer(server, socket),
  };
}

/** Connects to a pipe that listens. */
export async function dial(kind: string, port: number, onFrame: OnFrame): Promise<Pipe> {
  if (kind !== bareSocket) {
    const { pipe, up } = await overTransport(kind, { self: 2, port, dials: true }, onFrame);
    let timer: NodeJS.Timeout | undefined;
    const late = new Promise<boolean>((resolve) => (timer = setTimeout(resolve, linkWithinMs, false)));
    const isUp = await Promise.race([up.then(() => true), late]);
    clearTimeout(timer);
    if (isUp) return pipe;
    await pipe.close();
    throw new Error(`${kind} did not connect to the other process within ${linkWithinMs} ms`);
  }
  const socket = connect({ host: '127.0.0.1', port, noDelay: true });
  readFrames(socket, onFrame);
  await once(socket, 'connect');
  return {
    send: (frame) => void socket.write(framed(frame)),
    flush: () => undefined,
    close: () => {
      socket.destroy();
      return Promise.resolve();
    },
  };
}

const linkWithinMs = 5000;
const headBytes = 4;

function framed(frame: Uint8Array): Uint8Array {
  const bytes = Buffer.allocUnsafe(headBytes + frame.length);
  bytes.writeUInt32BE(frame.length, 0);
  bytes.set(frame, headBytes);
  return bytes;
}

function readFrames(socket: Socket, onFrame: OnFrame): void {
  let rest: Buffer = Buffer.alloc(0);
  socket.setNoDelay(true);
  socket.on('error', () => socket.destroy());
  socket.on('data', (chunk: Buffer) => {
    const bytes = rest.length === 0 ? chunk : Buffer.concat([rest, chunk]);
    let offset = 0;
    while (offset + headBytes <= bytes.length) {
      const end = offset + headBytes + bytes.readUInt32BE(offset);
      if (end > bytes.length) break;
      onFrame(bytes.subarray(offset + headBytes, end));
      offset = end;
    }
    rest = bytes.subarray(offset);
  });
}

function closeServer(server: Server, socket: Socket | undefined): Promise<void> {
  socket?.destroy();
  return new Promise((resolve) => server.close(() => resolve()));
}

const maxFrameBytes = 4 * 1_048_576;

/** Opens a pipe over one of the members' transports, without a replica on top. It admits every peer. */
async function overTransport(
  name: string,
  { self, port, dials }: { readonly self: number; readonly port: number; readonly dials: boolean },
  onFrame: OnFrame,
): Promise<{ readonly pipe: Pipe; readonly up: Promise<void> }> {
  const url = `tcp://127.0.0.1:${port}`;
  const transport = await loadTransport(name, { listen: dials ? [] : [url], maxFrameBytes });
  if (isFailure(transport)) throw new Error(`${transport.code}: ${transport.text}`);
  let link: LinkId = 0;
  let isUp: () => void = () => undefined;
  const up = new Promise<void>((resolve) => (isUp = resolve));
  const peer = 3 - self;
  await start(transport, {
    hello: Uint8Array.of(self),
    self,
    admit: () => ({ peer, kind: 'member', incarnation: 1 }),
    linkUp: (_peer, opened) => {
      link = opened;
      isUp();
    },
    linkDown: () => undefined,
    frame: (_link, frame) => onFrame(frame),
    drained: () => undefined,
    trouble: () => undefined,
  });
  transport.setPeers(dials ? [{ id: peer, urls: [url] }] : []);
  const pipe = {
    send: (frame: Uint8Array): void => void transport.send(link, 'log', [frame]),
    flush: () => transport.flush(),
    close: () => new Promise<void>((resolve) => transport.close(resolve)),
  };
  return { pipe, up };
}

function start(transport: Transport, handlers: TransportHandlers): Promise<void> {
  return new Promise((resolve, reject) => {
    transport.start(handlers, (failed) =>
      failed === undefined ? resolve() : reject(new Error(`${failed.code}: ${failed.text}`)),
    );
  });
}
