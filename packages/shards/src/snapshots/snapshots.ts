import type { ConsensusError } from '@quorate/interface';
import type { NodeId, Until } from '@quorate/groups/assembly';
import { notApplied, stopped } from '../errors.ts';
import type { Done } from '../errors.ts';
import { nameOf } from '../format/fields.ts';
import type { HostedPartitions } from '../hosting/hosted-partitions.ts';
import { newId } from '../routing/routing-context.ts';
import type { RoutingContext } from '../routing/routing-context.ts';
import { PinStore } from './pin-store.ts';
import { PinnedSnapshot } from './pinned-snapshot.ts';
import { askNode, serveRelay } from './relay.ts';
import { Rounds } from './rounds.ts';
import { SnapshotSearch } from './snapshot-search.ts';
import type { SpaceChoice } from './snapshot-search.ts';
import type { SpaceImages } from './space-image.ts';

const maxOpen = 64;
const defaultIdleTimeoutMs = 300_000;

/** Takes snapshots of spaces, in callback form, and holds pins for those of all nodes. */
export class Snapshots {
  readonly pins: PinStore;
  /** How this node's calls of `take` have ended. */
  readonly totals: { taken: number; failed: number } = { taken: 0, failed: 0 };
  /** This node's snapshots that are open or being taken. */
  readonly open: Map<string, { end(why: ConsensusError): void }> = new Map();
  private readonly context: RoutingContext;
  private readonly rounds: Rounds;
  private isStopped = false;

  constructor(context: RoutingContext, partitions: HostedPartitions) {
    this.context = context;
    this.pins = new PinStore(context.node, partitions);
    this.rounds = new Rounds(context.node);
    serveRelay(context.node);
  }

  /**
   * Passes on the spaces as they all were at one moment during the call, with their records in the directory. The snapshot expires once
   * no page has been read for `idleTimeoutMs`, which is five minutes by default.
   */
  take(choice: SpaceChoice, until: Until & { readonly idleTimeoutMs?: number | undefined }, done: Done<SpaceImages>): void {
    const { context, open, totals } = this;
    const { node } = context;
    if (this.isStopped) return done(stopped());
    if (open.size >= maxOpen)
      return done(notApplied('E_OVERLOADED', `this node has ${maxOpen} open snapshots. Close some, and try again.`));
    const snapshot = nameOf(newId(context));
    const asked = new Set<NodeId>();
    const release = (): void => {
      open.delete(snapshot);
      // If this is lost, the pins expire.
      for (const to of asked) askNode(node, { to, name: 'close', body: snapshot, timeoutMs: node.electionTimeoutMs });
    };
    const search = new SnapshotSearch(context, this.rounds, { snapshot, choice, until, asked }, (error, pinned) => {
      const taken = pinned && new PinnedSnapshot(node, pinned, until.idleTimeoutMs ?? defaultIdleTimeoutMs, release);
      totals[taken === undefined ? 'failed' : 'taken'] += 1;
      if (taken === undefined) release();
      else open.set(snapshot, taken);
      done(error, taken);
    });
    open.set(snapshot, search);
    return search.start();
  }

  stop(): void {
    this.isStopped = true;
    for (const one of this.open.values()) one.end(stopped());
    this.pins.stop();
  }
}
