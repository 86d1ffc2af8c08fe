import type { RangeRequest } from '@quorate/codec-protobuf/etcd';
import { KeyCursor } from '../mvcc/key-cursor.ts';
import type { KeyRange, MvccStore } from '../mvcc/mvcc-store.ts';
import type { Version } from '../mvcc/version.ts';

/** The key range, revision and filters of a scan. */
export interface ScanSpec {
  readonly keys: KeyRange;
  readonly revision: number;
  readonly request: RangeRequest;
}

/** Reads the versions that a range request selects, in key order and in batches. */
export class RangeScan {
  /** The number of keys scanned so far that existed at the revision, before filtering. */
  count = 0;
  readonly spec: ScanSpec;
  private readonly store: MvccStore;
  private readonly cursor: KeyCursor;
  private readonly isFiltered: boolean;

  constructor(store: MvccStore, spec: ScanSpec) {
    this.store = store;
    this.spec = spec;
    this.cursor = new KeyCursor(store, spec.keys);
    this.isFiltered = filters(spec.request);
  }

  /** Scans up to `maxCount` keys and returns the versions that match, possibly none. Returns undefined when no keys are left. */
  next(maxCount: number): Version[] | undefined {
    const { revision, request } = this.spec;
    const keys = this.cursor.next(maxCount);
    if (keys.length === 0) return undefined;
    const found: Version[] = [];
    for (const key of keys) {
      const version = this.store.histories.asOf(key, revision);
      if (version === undefined) continue;
      this.count++;
      if (!this.isFiltered || passes(version, request)) found.push(version);
    }
    return found;
  }

  /** Returns a new scan of the same range, from its start. */
  restart(): RangeScan {
    return new RangeScan(this.store, this.spec);
  }
}

function filters(request: RangeRequest): boolean {
  const { minModRevision, maxModRevision, minCreateRevision, maxCreateRevision } = request;
  return minModRevision !== 0 || maxModRevision !== 0 || minCreateRevision !== 0 || maxCreateRevision !== 0;
}

/** True if a version passes the revision filters of a request. */
export function passes(version: Version, request: RangeRequest): boolean {
  const { minModRevision, maxModRevision, minCreateRevision, maxCreateRevision } = request;
  if (maxModRevision !== 0 && version.modRevision > maxModRevision) return false;
  if (minModRevision !== 0 && version.modRevision < minModRevision) return false;
  if (maxCreateRevision !== 0 && version.createRevision > maxCreateRevision) return false;
  return minCreateRevision === 0 || version.createRevision >= minCreateRevision;
}
