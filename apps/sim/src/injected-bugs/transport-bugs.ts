import { runtimeCodec } from '@quorate/codec-protobuf';
import { frameHead, frameTypes, parseFrame } from '@quorate/interface';
import type { Lane, LinkId } from '@quorate/interface';
import { baselinePlan } from './baseline-plan.ts';
import { decorateSend } from './decorate.ts';
import type { KnownBug } from './injected-bug.ts';

const dropEvery = 500;

/** A `fifo` link that goes on after it has lost a frame: neither side learns of the loss, and the frame is not sent again. */
export const lostFrame: KnownBug = {
  name: 'lost-frame',
  text: 'a FIFO link drops a frame and stays open',
  plants: () => {
    let frames = 0;
    return {
      transport: (transport) =>
        decorateSend(transport, (link, lane, chunks) => {
          frames += 1;
          return frames % dropEvery === 0 || transport.send(link, lane, chunks);
        }),
    };
  },
  seconds: 5,
  change: (plan) => baselinePlan(plan),
};

const swapEvery = 200;

interface Held {
  readonly link: LinkId;
  readonly lane: Lane;
  readonly chunks: readonly Uint8Array[];
}

/** A `fifo` link that delivers a frame of the log lane after its successor. */
export const swappedFrames: KnownBug = {
  name: 'swapped-frames',
  text: 'a link delivers two frames of a lane in the wrong order',
  plants: () => {
    let frames = 0;
    return {
      transport: (transport) => {
        let held: Held | undefined;
        return decorateSend(transport, (link, lane, chunks) => {
          frames += 1;
          if (held === undefined && lane === 'log' && frames % swapEvery === 0) {
            held = { link, lane, chunks };
            return true;
          }
          const sent = transport.send(link, lane, chunks);
          if (held === undefined || held.link !== link || held.lane !== lane) return sent;
          const late = held;
          held = undefined;
          return transport.send(link, lane, late.chunks) && sent;
        });
      },
    };
  },
  seconds: 5,
  change: (plan) => baselinePlan(plan),
};

/**
 * Each member reports only its own latest incarnation, and claims that nobody knows better. A stale data directory is therefore
 * accepted.
 */
export const incarnationsNotCompared: KnownBug = {
  name: 'lives-not-compared',
  text: 'members do not compare their incarnation histories',
  plants: () => ({
    transport: (transport) =>
      decorateSend(transport, (link, lane, chunks) =>
        transport.send(link, lane, lane === 'control' ? chunks.map(withOwnIncarnationOnly) : chunks),
      ),
  }),
  seconds: 6,
  change: (plan) =>
    baselinePlan(plan, { actions: [{ atMs: 2000, kind: 'older-copy', member: 2, peer: 3, forMs: 2000, amount: 0.11 }] }),
};

function withOwnIncarnationOnly(chunk: Uint8Array): Uint8Array {
  const frame = parseFrame(chunk);
  const message = frame?.type === frameTypes.runtime ? runtimeCodec.decode(frame.head) : undefined;
  if (message?.kind !== 'lives') return chunk;
  const known = message.known.slice(0, 1).map((own) => ({ ...own, since: Number.MAX_SAFE_INTEGER, lives: own.lives.slice(-1) }));
  return frameHead(frameTypes.runtime, 0, runtimeCodec.encode({ ...message, known }));
}
