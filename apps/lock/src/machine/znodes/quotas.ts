import { decodeText, encodeText } from '@quorate/interface';
import { parentOf, partEnd, specialPaths } from './znode-path.ts';
import type { ZnodeTree } from './znode-tree.ts';
import type { Znode } from './znode.ts';

const limitsName = '/zookeeper_limits';
const usageName = '/zookeeper_stats';
/** The names of the limits in the data of `zookeeper_limits`. */
const softLimits = { count: 'count', bytes: 'bytes' };
const hardLimits = { count: 'countHardLimit', bytes: 'byteHardLimit' };

/** The number of znodes in a subtree and the size of their data, or a change in both. */
export interface Usage {
  readonly count: number;
  readonly bytes: number;
}

interface Quota {
  readonly path: string;
  readonly limits: Znode;
  readonly usage: Znode;
}

/**
 * Enforces ZooKeeper's quotas, whose state is stored in znodes. A client writes the limits for `/a` to
 * `/zookeeper/quota/a/zookeeper_limits` and creates `zookeeper_stats` next to it. From then on this class keeps the usage in that
 * znode.
 */
export class Quotas {
  private readonly tree: ZnodeTree;

  constructor(tree: ZnodeTree) {
    this.tree = tree;
  }

  /**
   * Adds a change at a path to the usage of its quota. Returns false, and records nothing, if the change would exceed a hard
   * limit.
   */
  admit(path: string, change: Usage): boolean {
    const quota = this.above(path);
    if (quota === undefined) return true;
    const usage = usageAfter(quota, change);
    if (exceeds(quota, change, usage, hardLimits)) return false;
    if (exceeds(quota, change, usage, softLimits)) this.tree.emit({ type: 'quota-exceeded', path: quota.path, ...usage });
    this.note(quota, usage);
    return true;
  }

  /** True if a change at a path would exceed a hard limit. */
  refuses(path: string, change: Usage): boolean {
    const quota = this.above(path);
    return quota !== undefined && exceeds(quota, change, usageAfter(quota, change), hardLimits);
  }

  /**
   * Must be called for each new znode. If it is the second of a quota's two znodes, the usage is initialized from the subtree.
   */
  created({ path }: Znode): void {
    if (!path.startsWith(specialPaths.quota) || !(path.endsWith(limitsName) || path.endsWith(usageName))) return;
    const mirror = parentOf(path);
    const quota = quotaIn(this.tree.get(mirror), mirror.slice(specialPaths.quota.length));
    if (quota !== undefined) this.note(quota, this.tree.get(quota.path)?.usage ?? { count: 0, bytes: 0 });
  }

  private note({ usage }: Quota, { count, bytes }: Usage): void {
    this.tree.rewrite(usage, encodeText(`count=${count},bytes=${bytes}`));
  }

  /**
   * Returns the nearest quota at or above a valid path, by following the same path under `/zookeeper/quota` as far as it exists.
   */
  private above(path: string): Quota | undefined {
    let nearest: Quota | undefined;
    let mirror = this.tree.get(specialPaths.quota);
    for (let start = 1; mirror !== undefined && mirror.childCount > 0 && start < path.length;) {
      const end = partEnd(path, start);
      mirror = mirror.child(path, start, end);
      nearest = quotaIn(mirror, path.slice(0, end)) ?? nearest;
      start = end + 1;
    }
    return nearest;
  }
}

function quotaIn(mirror: Znode | undefined, path: string): Quota | undefined {
  const limits = mirror?.child(limitsName, 1);
  const usage = limits && mirror?.child(usageName, 1);
  return limits && usage && { path, limits, usage };
}

function usageAfter({ usage }: Quota, { count, bytes }: Usage): Usage {
  const parts = partsOf(usage);
  return { count: Math.max(numberIn(parts, 'count'), 0) + count, bytes: Math.max(numberIn(parts, 'bytes'), 0) + bytes };
}

/** True if a change grows the usage beyond a limit. Shrinking is always allowed, even for a subtree that is over its limit. */
function exceeds(quota: Quota, change: Usage, { count, bytes }: Usage, names: typeof softLimits): boolean {
  return (
    (change.count > 0 && isBeyond(count, numberIn(partsOf(quota.limits), names.count))) ||
    (change.bytes > 0 && isBeyond(bytes, numberIn(partsOf(quota.limits), names.bytes)))
  );
}

function isBeyond(value: number, limit: number): boolean {
  return limit >= 0 && value > limit;
}

/** Splits quota data such as `count=5,bytes=-1=;countHardLimit=9`. */
function partsOf({ data }: Znode): readonly string[] {
  return (data && decodeText(data.subarray(0, 256)))?.replaceAll(';', ',').split(',') ?? [];
}

/** Returns the number with this name, or -1 if it is missing. */
function numberIn(parts: readonly string[], name: string): number {
  const value = Number.parseInt(parts.find((part) => part.startsWith(`${name}=`))?.slice(name.length + 1) ?? '', 10);
  return Number.isSafeInteger(value) ? value : -1;
}
