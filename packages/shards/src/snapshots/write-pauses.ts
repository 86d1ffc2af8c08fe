import type { ConsensusError } from '@quorate/interface';
import type { NodeContext, NodeId, SpaceId, Until } from '@quorate/groups/assembly';
import { notApplied } from '../errors.ts';
import { askNode } from './relay.ts';

/** A node resumes by itself if it has not been asked to pause for so many election timeouts. */
export const pauseTimeouts = 2;

type Steps = readonly { readonly space: SpaceId; readonly command: Uint8Array | undefined }[];

interface Pause {
  readonly spaces: ReadonlySet<SpaceId>;
  readonly startMs: number;
  timer: { cancel(): void };
  /** Lets the calls go on that wait for this pause to end. */
  readonly parked: Set<() => void>;
}

/**
 * Holds back this node's new writes and slices in some spaces, so that a snapshot finds them at rest. No result depends on it: a pause that
 * is missed or ends early only makes the snapshot try again.
 */
export class WritePauses {
  /** The pauses that have ended here, and their total length. */
  readonly totals: { count: number; ms: number } = { count: 0, ms: 0 };
  private readonly node: NodeContext;
  private readonly active = new Map<string, Pause>();
  private readonly watchers = new Set<{ readonly steps: Steps; readonly onPause: () => void }>();
  private isStopped = false;

  constructor(node: NodeContext) {
    this.node = node;
    node.requests.serve<{ id: string; spaces: SpaceId[] }, boolean>('snapshot-pause', ({ id, spaces }, reply) => {
      this.begin(id, spaces);
      reply(true);
    });
    node.requests.serve<string, boolean>('snapshot-resume', (id, reply) => {
      this.end(id);
      reply(true);
    });
  }

  /**
   * Asks all nodes to pause, without waiting for them, and repeats that as often as they need to stay paused until `endMs`. The loss of this
   * node therefore ends a long pause as soon as a short one. Returns the function that lets them resume.
   */
  pauseAll(id: string, spaces: readonly SpaceId[], endMs = 0): () => void {
    const { node } = this;
    const { host, electionTimeoutMs } = node;
    const timeoutMs = pauseTimeouts * electionTimeoutMs;
    const nodes = [...node.directory.nodes.keys()];
    let timer: { cancel(): void } | undefined;
    let isOver = false;
    const resume = (to: NodeId): void => askNode(node, { to, name: 'resume', body: id, timeoutMs });
    const ask = (): void => {
      // A relay could let the end of a pause overtake its beginning, so a late reply is followed by another end.
      for (const to of nodes) askNode(node, { to, name: 'pause', body: { id, spaces }, timeoutMs }, () => isOver && resume(to));
      if (host.monotonicMs() + timeoutMs < endMs) timer = host.at(host.monotonicMs() + electionTimeoutMs / 2, ask);
    };
    ask();
    return () => {
      isOver = true;
      timer?.cancel();
      for (const to of nodes) resume(to);
    };
  }

  isPaused(space: SpaceId): boolean {
    return [...this.active.values()].some(({ spaces }) => spaces.has(space));
  }

  /** Returns false if the steps may run now. Otherwise it calls `done` when their pause has ended, or with an error at the deadline. */
  park(steps: Steps, { deadlineMs }: Until, done: (error?: ConsensusError) => void): boolean {
    const parked = this.pauseOf(steps)?.parked;
    if (parked === undefined) return false;
    const resume = (): void => {
      timer.cancel();
      done();
    };
    const timer = this.node.host.at(deadlineMs, () => {
      parked.delete(resume);
      done(notApplied('E_TIMEOUT', 'writes were paused for a snapshot until the timeout. Try again.'));
    });
    parked.add(resume);
    return true;
  }

  /** Calls `onPause` once the steps are paused, which may be at once. Returns a function that ends the watch. */
  watch(steps: Steps, onPause: () => void): () => void {
    const watcher = { steps, onPause };
    if (this.pauseOf(steps) === undefined) this.watchers.add(watcher);
    else onPause();
    return () => void this.watchers.delete(watcher);
  }

  stop(): void {
    this.isStopped = true;
    for (const id of this.active.keys()) this.end(id);
  }

  private pauseOf(steps: Steps): Pause | undefined {
    if (this.active.size === 0) return undefined;
    return [...this.active.values()].findLast(({ spaces }) =>
      steps.some(({ space, command }) => command !== undefined && spaces.has(space)),
    );
  }

  private begin(id: string, spaces: readonly SpaceId[]): void {
    const { host, electionTimeoutMs } = this.node;
    if (this.isStopped) return;
    const startMs = host.monotonicMs();
    const timer = host.at(startMs + pauseTimeouts * electionTimeoutMs, () => this.end(id));
    const renewed = this.active.get(id);
    renewed?.timer.cancel();
    if (renewed !== undefined) return void (renewed.timer = timer);
    this.active.set(id, { spaces: new Set(spaces), startMs, timer, parked: new Set() });
    for (const watcher of this.watchers)
      if (this.pauseOf(watcher.steps) !== undefined && this.watchers.delete(watcher)) watcher.onPause();
  }

  private end(id: string): void {
    const pause = this.active.get(id);
    if (pause === undefined) return;
    this.active.delete(id);
    pause.timer.cancel();
    this.totals.count += 1;
    this.totals.ms += this.node.host.monotonicMs() - pause.startMs;
    for (const resume of pause.parked) resume();
  }
}
