import type { NodeId } from '../identifiers.ts';

/** A node that starts or fails is reached by only some others for a moment. A link counts as cut after so many election timeouts. */
const confirmTimeouts = 2;
/** A cut counts for so many election timeouts after it has ended, so that leaders do not follow a link that comes and goes. */
const holdTimeouts = 20;

/** Two running nodes without a connection, the lower id first. */
export type CutLink = readonly [NodeId, NodeId];

/** The cut links that the placer keeps leaders away from. */
export class CutLinks {
  private readonly timeoutMs: number;
  private readonly known = new Map<string, { readonly ends: CutLink; readonly fromMs: number; untilMs: number }>();

  constructor(electionTimeoutMs: number) {
    this.timeoutMs = electionTimeoutMs;
  }

  /** Takes the links that are cut now. Returns the time at which it must be called again, even if they stay the same. */
  update(cuts: readonly CutLink[], now: number): number {
    const { known, timeoutMs } = this;
    const current = new Map(cuts.map((ends) => [ends.join(), ends]));
    for (const [key, ends] of current)
      known.set(key, { ends, fromMs: known.get(key)?.fromMs ?? now + confirmTimeouts * timeoutMs, untilMs: Infinity });
    let nextMs = Number.POSITIVE_INFINITY;
    for (const [key, cut] of known) {
      if (!current.has(key)) cut.untilMs = Math.min(cut.untilMs, now < cut.fromMs ? now : now + holdTimeouts * timeoutMs);
      if (now >= cut.untilMs) known.delete(key);
      else nextMs = Math.min(nextMs, now < cut.fromMs ? cut.fromMs : cut.untilMs);
    }
    return nextMs;
  }

  /** Returns the nodes that a node cannot reach. */
  of(node: NodeId, now: number): NodeId[] {
    return [...this.known.values()].flatMap(({ ends, fromMs }) =>
      now >= fromMs && ends.includes(node) ? ends.filter((end) => end !== node) : [],
    );
  }

  /** True if a link of the node has just been found cut, and does not count yet. */
  isSuspected(node: NodeId, now: number): boolean {
    return [...this.known.values()].some(({ ends, fromMs }) => now < fromMs && ends.includes(node));
  }
}
