import type { NodeContext } from '@quorate/groups/assembly';
import type { SpaceKey } from '../routing/range-table.ts';

const maxKeys = 1024;
/** A key is remembered for so many election timeouts after it was last contended. */
const memoryTimeouts = 2;

/** Returns a string that identifies a key in a space, as the key of a map. */
export function keyName({ space, key }: SpaceKey): string {
  return `${space}/${key}`;
}

/** The keys for which transactions have competed lately. */
export class HotKeys {
  private readonly node: NodeContext;
  /** In the order of these times. */
  private readonly untilMs = new Map<string, number>();

  constructor(node: NodeContext) {
    this.node = node;
  }

  add(key: SpaceKey): void {
    const { untilMs, node } = this;
    this.delete(key);
    untilMs.set(keyName(key), node.host.monotonicMs() + memoryTimeouts * node.electionTimeoutMs);
    if (untilMs.size > maxKeys) untilMs.delete(untilMs.keys().next().value as string);
  }

  delete(key: SpaceKey): void {
    this.untilMs.delete(keyName(key));
  }

  has(key: SpaceKey): boolean {
    const { untilMs } = this;
    if (untilMs.size === 0) return false;
    const now = this.node.host.monotonicMs();
    for (const [name, ms] of untilMs) {
      if (ms > now) break;
      untilMs.delete(name);
    }
    return untilMs.has(keyName(key));
  }
}
