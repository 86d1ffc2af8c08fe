import { fileURLToPath } from 'node:url';
import type { ServiceProgram } from '@quorate/bench/internal';

const listeners: Readonly<Record<string, readonly string[]>> = { lock: ['zk'], health: ['dns', 'redis'] };

/** Describes the service in `apps/NAME` to the launcher, with its default listeners followed by `more`. */
export function serviceProgram(name: string, more: readonly string[] = []): ServiceProgram {
  return {
    program: fileURLToPath(new URL(`../../../../apps/${name}/bin/quorate-${name}.mjs`, import.meta.url)),
    listeners: [...(listeners[name] ?? []), ...more],
  };
}
