import type { Lane, Transport, TransportHandlers } from '@quorate/interface';
import { PacedTransport, type PacingOptions } from '../../src/pacing/paced-transport.ts';

/** Two paced ends of one ordered link with an unlimited buffer, in virtual time. */
export function pacedPair(options: Partial<PacingOptions> = {}, startMs = 0) {
  const path = { bytesPerMs: 1e6, delayMs: 0.5, readsEveryMs: 0 };
  let nowMs = startMs;
  const events: { atMs: number; run(): void }[] = [];
  const at = (atMs: number, run: () => void) =>
    void events.splice(events.findLastIndex((event) => event.atMs <= atMs) + 1, 0, { atMs, run });

  function end(other: () => { handlers: TransportHandlers }, readMs: (ms: number) => number) {
    let freeMs = 0;
    const unflushed: Uint8Array[] = [];
    const seen = newRecord();
    const inner: Transport = {
      delivery: 'fifo',
      start: (handlers) => (seen.handlers = handlers).linkUp(2, 1, 'member'),
      setPeers() {},
      send: (_link, _lane, chunks) => unflushed.push(Buffer.concat(chunks)) > 0,
      flush() {
        for (const frame of unflushed.splice(0)) {
          seen.wire.push(frame);
          freeMs = Math.max(freeMs, nowMs) + frame.length / path.bytesPerMs;
          at(readMs(freeMs + path.delayMs), () => other().handlers.frame(1, frame));
        }
      },
      queuedBytes: () => 0,
      closeLink: (_link, reason) => seen.closed.push(reason),
      close: () => inner.flush(),
    };
    const host = { monotonicMs: () => nowMs, endOfTurn: (run: () => void) => at(nowMs, run) };
    const transport = new PacedTransport(inner, {
      host,
      maxFrameBytes: 2 ** 25,
      queueBytes: 2 ** 26,
      understands: () => true,
      ...options,
    });
    transport.start(
      recorder(seen, () => nowMs),
      () => {},
    );
    function send(lane: Lane, ...chunks: Uint8Array[]): boolean {
      const isOpen = transport.send(1, lane, chunks);
      transport.flush();
      return isOpen;
    }
    return Object.assign(seen, { transport, send });
  }

  /** Runs for the given time, or until nothing is left, and returns the time that has passed. */
  function run(forMs?: number): number {
    const beganMs = nowMs;
    for (let next = events[0]; next !== undefined && next.atMs <= beganMs + (forMs ?? Infinity); next = events[0]) {
      events.shift();
      nowMs = next.atMs;
      next.run();
    }
    if (forMs !== undefined) nowMs = beganMs + forMs;
    return nowMs - beganMs;
  }
  const near: ReturnType<typeof end> = end(
    () => far,
    (ms) => (path.readsEveryMs === 0 ? ms : Math.ceil(ms / path.readsEveryMs) * path.readsEveryMs),
  );
  const far: ReturnType<typeof end> = end(
    () => near,
    (ms) => ms,
  );
  return { path, near, far, run, now: () => nowMs };
}

function newRecord() {
  return {
    handlers: undefined as unknown as TransportHandlers,
    wire: [] as Uint8Array[],
    frames: [] as { atMs: number; frame: Uint8Array }[],
    progress: [] as { atMs: number; kind: string }[],
    closed: [] as string[],
    warnings: [] as string[],
  };
}

function recorder(seen: ReturnType<typeof newRecord>, now: () => number) {
  const handlers: Partial<TransportHandlers> = {
    linkUp() {},
    drained() {},
    frame: (_link, frame) => seen.frames.push({ atMs: now(), frame }),
    progress: (_link, kind) => seen.progress.push({ atMs: now(), kind }),
    trouble: (_peer, text) => seen.warnings.push(text),
  };
  return handlers as TransportHandlers;
}
