import { fileURLToPath } from 'node:url';
import type { ServiceProgram } from '@quorate/bench/internal';

const listeners: Readonly<Record<string, readonly string[]>> = { lock: ['zk'], health: ['dns', 'redis'] };

/** The engine of the table service. Vitest's project `table-on-rocksdb` sets it, and so runs the same tests on RocksDB. */
export const tableEngine: string | undefined = process.env['TEST_ENGINE'];

/** Describes the service in `apps/NAME` to the launcher, with its default listeners followed by `more`. */
export function serviceProgram(name: string, more: readonly string[] = []): ServiceProgram {
  return {
    program: fileURLToPath(new URL(`../../../../apps/${name}/bin/quorate-${name}.mjs`, import.meta.url)),
    listeners: [...(listeners[name] ?? []), ...more],
    flags: name === 'table' && tableEngine !== undefined ? [`--engine=${tableEngine}`] : [],
  };
}
