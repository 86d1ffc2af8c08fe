import { readdirSync, readFileSync, statSync } from 'node:fs';
import type { MetricSample } from '@quorate/server';
import { gauge } from './samples.ts';

/** The open files of the process and their limit, where the system tells them. */
export function descriptorSamples(): readonly MetricSample[] {
  try {
    // Since Linux 6.2 the size is their number, which saves listing thousands of connections.
    const { size } = statSync('/proc/self/fd');
    const limit = /^Max open files +(\d+)/mu.exec(readFileSync('/proc/self/limits', 'latin1'))?.[1];
    return [
      gauge('process_open_fds', 'Open files and connections.', size > 0 ? size : readdirSync('/proc/self/fd').length),
      gauge('process_max_fds', 'The limit on open files and connections.', Number(limit)),
    ];
  } catch {
    // There is no /proc, or no descriptor left to read it with. The other metrics are still of use.
    return [];
  }
}
