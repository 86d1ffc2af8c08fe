import { failure } from '@quorate/interface';
import type { MemoryUse, SnapshotMeta, SnapshotSink } from '@quorate/interface';
import { MemberStop } from '../member-stop.ts';
import type { MemorySource } from './memory-source.ts';
import { addUse, lowerUse, noMemory, onHeap, usedShare } from './memory-use.ts';

const checkEveryBytes = 65_536;
/** A snapshot is not blamed for more memory than this multiple of its size. The rest belongs to the program around the member. */
const maxExpansion = 64;

/** What a member needs to know to tell that a received snapshot does not fit. */
export interface InstallLimit {
  readonly source: MemorySource;
  /** True if the state machine collects the snapshot, joins it, and parses it as one text. */
  readonly isOneText: () => boolean;
}

/**
 * Returns a sink that stops the member shortly before a received snapshot would exhaust the memory of its process. It measures,
 * because the size of a snapshot says little about that of its state.
 */
export function guardInstall(sink: SnapshotSink, meta: SnapshotMeta, { source, isOneText }: InstallLimit): SnapshotSink {
  const { capacity } = source;
  if (capacity === undefined) return sink;
  const check = (more: MemoryUse): void => {
    const needed = (): MemoryUse => lowerUse(addUse(source.allocated(), more), onHeap(maxExpansion * meta.bytes));
    if (usedShare(needed(), capacity) < 1) return;
    source.collectGarbage();
    const use = needed();
    if (usedShare(use, capacity) < 1) return;
    const remedy = use.totalBytes < capacity.totalBytes ? 'a heap (NODE_OPTIONS=--max-old-space-size=MIB)' : 'a memory limit';
    const text = `the received snapshot of ${meta.bytes} bytes does not fit into this member's memory. Its data is intact. Restart it with ${remedy} as large as that of the other members.`;
    throw new MemberStop(failure('E_MEMORY', text, 78));
  };
  let bytes = 0;
  let checkAtBytes = checkEveryBytes;
  return {
    write(chunk) {
      sink.write(chunk);
      bytes += chunk.length;
      if (bytes < checkAtBytes) return;
      checkAtBytes = bytes + checkEveryBytes;
      check(noMemory);
    },
    finish() {
      if (isOneText()) check({ heapBytes: bytes, totalBytes: 2 * bytes });
      sink.finish();
    },
  };
}
