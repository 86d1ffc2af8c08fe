import { tuneHeapHeadroom } from '../service/heap-headroom.ts';

/**
 * Makes V8 collect garbage less often while this process is busy, as the services do. That saves CPU time at high rates of commands, and
 * costs 64 to 192 MiB of memory. It sets `--heap-growing-percent` for the whole process, so
 * call it once, from the program and not from a library. It does nothing for a heap above 64 MiB, or on Deno and Bun.
 *
 * @returns A function that ends the tuning.
 */
export function tuneHeap(): () => void {
  return 'deno' in process.versions || 'bun' in process.versions ? () => {} : tuneHeapHeadroom(undefined);
}
