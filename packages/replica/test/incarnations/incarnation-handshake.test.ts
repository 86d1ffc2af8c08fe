import { frameHead, frameTypes, parseFrame } from '@quorate/interface';
import type { IncarnationHistory, LinkId, MemberId, TransportHandlers } from '@quorate/interface';
import type { RuntimeMessage } from '@quorate/runtime';
import { expect, test } from 'vitest';
import type { PeerAdmission } from '../../src/peers/admission.ts';
import { durabilityMark } from '../../src/incarnations/durability-mark.ts';
import { IncarnationTracker } from '../../src/incarnations/incarnation-tracker.ts';
import { Links } from '../../src/peers/links.ts';
import type { ReplicaContext } from '../../src/replica-context.ts';
import { newCounters } from '../../src/replica-status.ts';
import { jsonCodec, runtimeCodec } from '../fixtures/json-codec.ts';

/** Builds a history in which each incarnation reached journal batch 5. Those with an id of 100 or more took part in commits. */
const historyOf = (member: MemberId, ...ids: readonly number[]): IncarnationHistory => ({
  member,
  since: 1,
  lives: ids.map((id, place) => ({ incarnation: place + 1, id, held: 5, worked: id >= 100 })),
});

interface Scenario {
  tracker: IncarnationTracker<never>;
  handlers: TransportHandlers;
  pass: (ms: number) => void;
  say: (link: LinkId, message: RuntimeMessage) => void;
  tell: (link: LinkId, ...known: readonly IncarnationHistory[]) => void;
  frame: (link: LinkId, bytes: Uint8Array) => void;
  closed: LinkId[];
  logged: string[];
  /** The kinds of the messages that were sent. */
  sent: unknown[];
  up: () => readonly MemberId[];
}

const storage = {
  readLives: (done: (lists: unknown) => void) => done([]),
  writeLives: (_lists: unknown, done: () => void) => done(),
  journal: { sequence: 0, met: [] },
};
const members = [1, 2, 3].map((id) => ({ id, name: `n${id}`, peerUrls: [], diskId: '' }));
const admission = {
  config: { members },
  hello: () => new Uint8Array(0),
  keepsLives: () => true,
  forgetRemoved: () => {},
  linked: () => undefined,
  remember: () => true,
  isMember: () => true,
} as unknown as PeerAdmission<never>;

/** Creates member 1 of three, with its real links; the tests send messages in the names of the others. */
function setUp(): Scenario {
  let nowMs = 0;
  const closed: LinkId[] = [];
  const logged: string[] = [];
  const sent: unknown[] = [];
  const transport = {
    delivery: 'fifo',
    setPeers: () => undefined,
    send: (_link: LinkId, _lane: string, chunks: Uint8Array[]) =>
      sent.push(runtimeCodec.decode(parseFrame(Buffer.concat(chunks))?.head ?? expect.unreachable())?.kind) > 0,
    closeLink: (link: LinkId) => closed.push(link),
    queuedBytes: () => 0,
  };
  const member = {
    options: {
      self: 1,
      storage,
      transport,
      newLifeId: 1,
      runtimeCodec,
      graceMs: 1000,
      limits: { gatedBytes: 1e6, heldBytes: 1e6 },
    },
    identity: { incarnation: 1, peerDisks: new Map() },
    counters: newCounters(),
    protocols: { core: {}, codec: jsonCodec('core'), eraNumber: 0 },
    wakeControl() {},
    roster: { config: { id: 1, members }, info: () => ({}), peers: () => [] },
    post: (task: () => void) => task(),
    now: () => nowMs,
    log: (_level: string, text: string) => logged.push(text),
    emit: () => undefined,
    step: () => undefined,
  } as unknown as ReplicaContext<never>;
  const tracker = new IncarnationTracker(member, {
    worked: () => links.handshakes.worked(),
    superseded: (peer) => links.endSuperseded(peer),
  });
  tracker.begin(0, () => undefined);
  const links = new Links({
    member,
    admission,
    tracker,
    features: { has: () => false },
    listener: () => ({ up() {}, down() {} }) as never,
  });
  links.begin();
  const say = (link: LinkId, message: RuntimeMessage): void =>
    links.frame(link, frameHead(frameTypes.runtime, 0, runtimeCodec.encode(message)));
  return {
    tracker,
    handlers: links.handlers(() => undefined),
    pass: (ms) => {
      nowMs += ms;
      links.proceed(nowMs);
    },
    say,
    tell: (link, ...known) => say(link, { kind: 'lives', known, leader: 0, round: 0 }),
    frame: (link, bytes) => links.frame(link, bytes),
    closed,
    logged,
    sent,
    up: () => links.peers(),
  };
}

test('a link to a stale member closes as soon as another member reports the newer directory', () => {
  const { tracker, handlers, pass, say, tell, closed, up } = setUp();
  handlers.linkUp(2, 20, 'member');
  tell(20, historyOf(2, 100, 21));
  pass(1000);
  say(20, { kind: 'lives-agreed' });
  handlers.linkUp(3, 30, 'member');
  tell(30, historyOf(3, 31));
  say(30, { kind: 'lives-agreed' });
  expect(up()).toEqual([2, 3]);
  tell(30, historyOf(3, 31), historyOf(2, 100, 200));
  expect(up()).toEqual([3]);
  expect(closed).toEqual([20]);
  expect(tracker.report().known).toContainEqual(historyOf(2, 100, 200));
});

test('the writes of a stale copy are not attributed to the newer directory, which would then be refused', () => {
  const { tracker, handlers, pass, say, tell, frame } = setUp();
  handlers.linkUp(2, 20, 'member');
  tell(20, historyOf(2, 100, 21));
  pass(1000);
  say(20, { kind: 'lives-agreed' });
  tracker.learn([historyOf(2, 100, 200)]);
  const vote = frameHead(frameTypes.core, 0, jsonCodec('core').encode({ kind: 'vote' }));
  frame(20, Uint8Array.of(...durabilityMark(6), ...vote));
  expect(tracker.report().known).toContainEqual(historyOf(2, 100, 200));
});

test('a stale copy that is waiting in the handshake is refused once another member reports the newer directory', () => {
  const { tracker, handlers, pass, say, tell, closed, up } = setUp();
  handlers.linkUp(2, 20, 'member');
  tell(20, historyOf(2, 100, 21));
  pass(1000);
  handlers.linkUp(3, 30, 'member');
  tell(30, historyOf(3, 31), historyOf(2, 100, 200));
  say(30, { kind: 'lives-agreed' });
  say(20, { kind: 'lives-agreed' });
  expect(up()).toEqual([3]);
  expect(closed).toEqual([20]);
  expect(tracker.report().known).toContainEqual(historyOf(2, 100, 200));
});

test('a member is admitted if others report progress that it made during the handshake', () => {
  const { handlers, pass, say, tell, up } = setUp();
  handlers.linkUp(2, 20, 'member');
  tell(20, historyOf(2, 100, 21));
  pass(1000);
  handlers.linkUp(3, 30, 'member');
  const grown = historyOf(2, 100, 21);
  tell(30, historyOf(3, 31), { ...grown, lives: grown.lives.map((life) => (life.id === 21 ? { ...life, held: 9 } : life)) });
  say(30, { kind: 'lives-agreed' });
  say(20, { kind: 'lives-agreed' });
  expect(up()).toEqual([2, 3]);
});

test('a member is called stale only if it lacks something, not if both copies took part', () => {
  const { tracker, handlers, tell, logged } = setUp();
  tracker.learn([historyOf(2, 100, 200)]);
  handlers.linkUp(2, 20, 'member');
  tell(20, historyOf(2, 100, 21));
  expect(logged.at(-1)).toMatch(/^E_DATA_OLD: the data directory of n2 is stale/u);
  handlers.linkUp(2, 22, 'member');
  tell(22, historyOf(2, 100, 300, 23));
  expect(logged.at(-1)).toMatch(
    /^E_HISTORY_SPLIT: two copies of the data directory of n2 were used, .+ start the other members\.$/u,
  );
});

test('an incarnation that a peer’s current directory lacks is reported once, before the link opens', () => {
  const { tracker, handlers, pass, say, tell, logged, up } = setUp();
  // Incarnations 20 and 21 took part in no commit. A majority that did not know of them has since committed with a stale copy.
  tracker.learn([historyOf(2, 100, 20, 21)]);
  handlers.linkUp(2, 22, 'member');
  tell(22, historyOf(2, 100, 200, 23));
  expect(logged).toEqual([]);
  pass(1000);
  expect(logged).toEqual(
    [2, 3].map((start) => expect.stringMatching(new RegExp(`^E_DATA_OLD: .+ of n2 .+ start ${start},`, 'u'))),
  );
  say(22, { kind: 'lives-agreed' });
  expect(up()).toEqual([2]);
  expect(logged).toHaveLength(2);
});

test('an unanswered handshake is repeated, because some links notice a lost frame only at the next one', () => {
  const { handlers, pass, tell, sent } = setUp();
  pass(1000);
  handlers.linkUp(2, 20, 'member');
  tell(20, historyOf(2, 21));
  const first = sent.splice(0);
  expect(first).toEqual(['lives', 'lives-agreed']);
  pass(999);
  expect(sent).toEqual([]);
  pass(1);
  expect(sent).toEqual(first);
});
