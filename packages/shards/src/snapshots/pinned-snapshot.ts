import { invariant } from '@quorate/interface';
import type { ConsensusError } from '@quorate/interface';
import { Alarm, textOf } from '@quorate/runtime/internal';
import type { NodeContext, Until } from '@quorate/groups/assembly';
import type { Page } from '../calls/reads.ts';
import { widePages } from '../calls/wide-pages.ts';
import { notApplied } from '../errors.ts';
import type { Done } from '../errors.ts';
import type { PageQuery } from '../format/queries.ts';
import { decodeReply } from '../format/replies.ts';
import { leaseTimeouts } from './pin-store.ts';
import { askNode } from './relay.ts';
import type { HeldPin, PinnedSpace } from './rounds.ts';
import type { RangeImage, SpaceImage, SpaceImages } from './space-image.ts';

/** A snapshot at the node that has taken it. It reads pins from their nodes, and renews them until it is closed or no longer read. */
export class PinnedSnapshot implements SpaceImages {
  readonly images: readonly SpaceImage[];
  private readonly node: NodeContext;
  /** One pin of each node that holds some. */
  private readonly pins: readonly HeldPin[];
  private readonly idleMs: number;
  private readonly onEnd: () => void;
  private readonly alarm: Alarm;
  private lastReadMs: number;
  /** Why it can no longer be read. */
  private ending: ConsensusError | undefined;

  constructor(node: NodeContext, pinned: readonly PinnedSpace[], idleMs: number, onEnd: () => void) {
    this.node = node;
    this.pins = [...new Map(pinned.flatMap(({ pins }) => pins.map((pin) => [pin.holder, pin] as const))).values()];
    this.idleMs = idleMs;
    this.onEnd = onEnd;
    this.images = pinned.map(({ space, pins }) => ({
      space,
      ranges: pins.map((pin) => {
        const byDefault = (): Until => ({ deadlineMs: node.host.monotonicMs() + leaseTimeouts * node.electionTimeoutMs });
        const readPage: RangeImage['readPage'] = (query, done, until = byDefault()) => this.readPage(pin, query, until, done);
        return { ...pin.mark, readPage, widePages: () => widePages(node, readPage) };
      }),
    }));
    this.lastReadMs = node.host.monotonicMs();
    this.alarm = new Alarm(node.host, () => this.renew());
    this.renewLater();
  }

  close(): void {
    this.end(notApplied('E_USAGE', 'the snapshot has been closed. Take a new one.'));
  }

  end(why: ConsensusError): void {
    if (this.ending !== undefined) return;
    this.ending = why;
    this.alarm.stop();
    this.onEnd();
  }

  /** Only the pin's own node can answer: a new pin of the partition would show a later moment than the others. */
  private readPage(pin: HeldPin, query: PageQuery, until: Until, done: Done<Page>): void {
    const { host, directory, electionTimeoutMs } = this.node;
    const { holder: to, snapshot, group, round, mark } = pin;
    invariant(mark.start <= query.start && query.start < query.end && query.end <= mark.end, 'a page must lie within its range');
    if (this.ending !== undefined) return host.endOfTurn(() => done(this.ending));
    this.lastReadMs = host.monotonicMs();
    const request = { to, body: { snapshot, group, round, query }, timeoutMs: until.deadlineMs - this.lastReadMs };
    return askNode<boolean>(this.node, { ...request, name: 'page' }, (error, isPinned, bytes) => {
      if (isPinned === true) return done(undefined, decodeReply(bytes) as Page);
      const name = directory.nodes.get(to)?.name ?? 'a removed node';
      if (error === undefined) {
        const text = `${name} has lost its part of the snapshot, because it was restarted, cut off, or short of memory.`;
        this.end(notApplied('E_COMPACTED', `${text} Take a new one.`));
        return done(this.ending);
      }
      const retryMs = host.monotonicMs() + electionTimeoutMs / 10;
      if (retryMs < until.deadlineMs && until.isCanceled?.() !== true)
        return void host.at(retryMs, () => this.readPage(pin, query, until, done));
      const text = `${name} holds a part of the snapshot, and did not answer in time. Try again, or take a new snapshot.`;
      return done(notApplied('E_UNAVAILABLE', `${text} The cause: ${textOf(error)}`));
    });
  }

  private renew(): void {
    const { node, idleMs } = this;
    if (node.host.monotonicMs() >= this.lastReadMs + idleMs)
      return this.end(
        notApplied('E_COMPACTED', `the snapshot has expired, because it was not read for ${idleMs} ms. Take a new one.`),
      );
    for (const { holder: to, snapshot } of this.pins)
      askNode(node, { to, name: 'renew', body: snapshot, timeoutMs: node.electionTimeoutMs });
    return this.renewLater();
  }

  private renewLater(): void {
    this.alarm.setIn((leaseTimeouts / 10) * this.node.electionTimeoutMs);
    this.alarm.set(this.lastReadMs + this.idleMs);
  }
}
