import { deepEqual, equal, ok } from 'node:assert/strict';
import { vi } from 'vitest';
import type { Http2ServerOptions } from '../../src/index.ts';
import { pattern, windowUpdate } from '../harness/frames.ts';
import type { RawClient } from '../harness/raw-client.ts';
import { retainedBytes } from '../harness/retained-bytes.ts';
import { Rig } from '../harness/rig.ts';
import { Conversation, type Request } from './conversation.ts';
import { Dice } from './dice.ts';
import { mutate } from './mutate.ts';

type Options = Partial<Http2ServerOptions>;
type Play = (client: RawClient, rig: Rig) => Promise<void>;

const answering = ['/echo', '/echo', '/mirror', '/mirror/crumbs', '/bytes'];
const allPaths = [...answering, ...answering, ...answering, '/reset', '/hold', '/wait', '/wait', '/close', '/destroy'];
const pingDelayMs = 250;
const smallWindows = { streamWindowBytes: 65_535, connectionWindowBytes: 65_535 };
const tight = { maxConcurrentStreams: 6, maxHeaderListBytes: 1000, maxUnsentBytes: 30_000, maxResets: 3, maxPings: 5 };
/** The buffer for writes, an incomplete frame, twice the longest header block, the table and the memo. */
const fixedBytes = (256 + 16 + 128 + 16 + 16) << 10;

/**
 * Plays one conversation three times: in a few large reads; with these reads cut; and cut over many turns, at a client that reads
 * haltingly. Every third seed is a valid conversation, whose outcome is known. Returns how the connection ended.
 */
export async function runSeed(seed: number): Promise<string> {
  const dice = new Dice(seed);
  const isValid = seed % 3 === 0;
  const { frames, requests } = new Conversation(dice, isValid || dice.oneIn(2) ? answering : allPaths);
  const options = {
    ...smallWindows,
    pingDelayMs: dice.pick([0, pingDelayMs]),
    ...(!isValid && dice.oneIn(4) ? { ...tight, maxSettings: 5, maxEmptyFrames: 5 } : {}),
  };
  const reads = grouped(isValid ? frames : mutate(frames, dice), dice);
  try {
    const whole = await played(options, inTurns(reads.map((bytes) => [bytes])));
    const cut = await played(options, inTurns(reads.map((bytes) => dice.cut(bytes))));
    deepEqual(outcome(cut), outcome(whole), 'the cuts change nothing');
    const halting = await played(options, haltingly(Buffer.concat(reads), dice));
    if (isValid) for (const client of [whole, halting]) checkAnswers(client, requests);
    return whole.goAway?.text ?? '';
  } catch (error) {
    throw new Error(`seed ${seed} fails`, { cause: error });
  }
}

function grouped(frames: readonly Buffer[], dice: Dice): Buffer[] {
  const rest = [...frames];
  const reads: Buffer[] = [];
  while (rest.length > 0) reads.push(Buffer.concat(rest.splice(0, 1 + dice.size(60))));
  return reads;
}

async function played(options: Options, play: Play): Promise<RawClient> {
  const rig = new Rig(options);
  const client = rig.accept();
  await client.settle();
  await play(client, rig);
  vi.advanceTimersByTime(pingDelayMs);
  await client.settle();
  checkRest(client, rig);
  await rig.finish();
  return client;
}

function inTurns(turns: readonly (readonly Buffer[])[]): Play {
  return async (client) => {
    for (const chunks of turns) if (!client.isEnded) await client.send(...chunks);
  };
}

function haltingly(bytes: Buffer, dice: Dice): Play {
  return async (client, rig) => {
    const bystander = await rig.connect();
    for (const chunk of dice.cut(bytes)) {
      if (dice.oneIn(3)) client.socket.stall();
      await client.send(chunk);
      if (dice.oneIn(3)) {
        const body = pattern(2000, 99);
        await bystander.send(bystander.request('/echo', body), windowUpdate(0, body.length));
        ok(bystander.answer(2 * bystander.exchanges.length - 1).body.equals(body), 'another connection is served');
      }
      if (dice.oneIn(2)) client.socket.drain();
    }
    client.socket.drain();
    await client.settle();
  };
}

// What must hold whenever the server has nothing more to do.
function checkRest(client: RawClient, rig: Rig): void {
  const open = client.exchanges.filter(({ closings }) => closings === 0);
  ok(!client.isEnded || open.length === 0, 'no stream outlives its connection');
  ok(client.isEnded || client.goAway === undefined || (client.goAway.code === 0 && open.length > 0), 'GOAWAY leads to the end');
  for (const { id, stream, sentBytes } of client.exchanges) {
    ok(stream.unsentBytes === 0 || client.roomBytes(id) <= 0, 'only a window holds an answer back');
    // A socket that is destroyed loses the write that it holds.
    const lostBytes = sentBytes - client.answer(id).body.length;
    ok(lostBytes === 0 || (lostBytes > 0 && client.socket.destroyed), 'a listener hears of each byte that was sent');
  }
  const mostBytes = open.reduce((sum, { stream }) => sum + 1.25 * stream.unsentBytes + 2000, fixedBytes);
  ok(retainedBytes(rig.server) <= mostBytes, 'the memory is bounded');
}

function outcome({ frames, exchanges }: RawClient): unknown {
  return [
    frames,
    exchanges.map(({ head, fields, body, trailers, isComplete }) => [head.path, fields, body, trailers, isComplete]),
  ];
}

function checkAnswers(client: RawClient, requests: readonly Request[]): void {
  equal(client.goAway, undefined, 'a valid client keeps its connection');
  equal(client.unansweredPings.length + client.unansweredSettings.length, 0, 'each PING and SETTINGS has its reply');
  deepEqual(
    client.exchanges.map(({ head, fields }) => [head.path, fields]),
    requests.map(({ path, fields }) => [path, fields]),
  );
  for (const [place, { id, path, body, trailers, isCanceled }] of requests.entries()) {
    const answer = client.answer(id);
    const isEarly = path.startsWith('/bytes/');
    const expected = isEarly ? pattern(Number(path.slice(7))) : body;
    ok(answer.body.equals(isCanceled ? expected.subarray(0, answer.body.length) : expected), `stream ${id} has its answer`);
    ok(answer.isEnded || isCanceled, `stream ${id} ends`);
    ok(answer.resetCode === undefined || (isEarly && answer.resetCode === 0), `stream ${id} is not reset`);
    if (!isEarly && !isCanceled) deepEqual(client.exchanges[place]?.trailers, trailers);
  }
}
