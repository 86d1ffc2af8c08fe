import type { Lane, LinkId, Transport, TransportHandlers } from '@quorate/interface';
import type { Ledger, MemberRecord } from './ledger.ts';

const lanes: readonly Lane[] = ['control', 'log', 'bulk'];
/** The header holds the lane (1 byte) and the frame's sequence number in that link and lane (4 bytes). */
export const headBytes = 5;

/** The number of frames on one link so far, by lane. */
interface Counts {
  readonly sent: Uint32Array;
  readonly received: Uint32Array;
}

/**
 * Wraps a transport so that each frame carries a sequence number, which the receiver checks. A missing, reordered or duplicated
 * frame on a `fifo` link violates the `Transport.delivery` contract, even if the layers above happen to tolerate it.
 */
export function numberedTransport(transport: Transport, ledger: Ledger, record: MemberRecord): Transport {
  if (transport.delivery !== 'fifo') return transport;
  const links = new Map<LinkId, Counts>();
  // The simulated network copies a frame inside `send`, so the header and the array of chunks can be reused.
  const head = new Uint8Array(headBytes);
  const parts: Uint8Array[] = [];
  const countsOf = (link: LinkId): Counts => {
    let counts = links.get(link);
    if (counts === undefined)
      links.set(link, (counts = { sent: new Uint32Array(lanes.length), received: new Uint32Array(lanes.length) }));
    return counts;
  };
  const arrived = (link: LinkId, frame: Uint8Array): void => {
    const lane = frame[0] ?? 0;
    const sequence = readSequence(frame);
    const { received } = countsOf(link);
    const expected = received[lane] ?? 0;
    if (sequence !== expected)
      ledger.violate(
        'ordered-links',
        `member ${record.id} received frame ${sequence} of lane ${lanes[lane]} on link ${link}, but expected frame ${expected}`,
      );
    received[lane] = sequence + 1;
  };
  const seen = (handlers: TransportHandlers): TransportHandlers => ({
    get hello() {
      return handlers.hello;
    },
    self: handlers.self,
    admit: (hello, credentials) => handlers.admit(hello, credentials),
    linkUp: (peer, link, kind) => handlers.linkUp(peer, link, kind),
    linkDown: (peer, link, reason) => {
      links.delete(link);
      handlers.linkDown(peer, link, reason);
    },
    frame: (link, frame) => {
      arrived(link, frame);
      handlers.frame(link, frame.subarray(headBytes));
    },
    unreachable: (peer) => handlers.unreachable?.(peer),
    progress: (link, progress) => handlers.progress?.(link, progress),
    drained: (link) => handlers.drained(link),
    trouble: (peer, text) => handlers.trouble(peer, text),
  });
  return {
    delivery: transport.delivery,
    start: (handlers, done) => transport.start(seen(handlers), done),
    setPeers: (peers) => transport.setPeers(peers),
    send: (link, lane, chunks) => {
      const number = lanes.indexOf(lane);
      const { sent } = countsOf(link);
      const sequence = sent[number] ?? 0;
      head[0] = number;
      writeSequence(head, sequence);
      parts.length = 0;
      parts.push(head);
      for (const chunk of chunks) parts.push(chunk);
      const taken = transport.send(link, lane, parts);
      // A failed send does not remove the link's counters: frames in flight may still arrive until `linkDown`.
      if (taken) sent[number] = sequence + 1;
      return taken;
    },
    flush: () => transport.flush(),
    queuedBytes: (link) => transport.queuedBytes(link),
    closeLink: (link, reason) => transport.closeLink(link, reason),
    close: (done) => transport.close(done),
  };
}

// The bytes are written one by one, because creating a DataView for each frame is too slow.
function writeSequence(head: Uint8Array, sequence: number): void {
  for (let byte = 0; byte < 4; byte++) head[byte + 1] = (sequence >>> (8 * byte)) & 0xff;
}

function readSequence(frame: Uint8Array): number {
  let sequence = 0;
  for (let byte = 3; byte >= 0; byte--) sequence = sequence * 256 + (frame[byte + 1] ?? 0);
  return sequence;
}
