import { readFileSync } from 'node:fs';
import { availableParallelism, cpus, loadavg, release, totalmem, type } from 'node:os';
import { resolve } from 'node:path';
import type { Machine } from '../../report/result/machine.ts';

/** Describes this machine and the file system that holds `directory`. */
export function machineInfo(directory: string): Machine {
  const info = textOf('/proc/cpuinfo');
  return {
    cpuModel: cpus()[0]?.model.trim() ?? 'unknown',
    cores: availableParallelism(),
    memoryBytes: totalmem(),
    system: `${type()} ${release()} ${process.arch}`,
    node: process.versions.node,
    cpuGovernor: textOf('/sys/devices/system/cpu/cpu0/cpufreq/scaling_governor')?.trim(),
    virtual: info === undefined ? undefined : /^flags\s*:.*\bhypervisor\b/mu.test(info),
    fileSystem: fileSystemOf(resolve(directory)),
    loadAverage: loadavg()[0] ?? 0,
  };
}

/** True if the file system is held in memory, so that syncs cost nothing and no data survives a reboot. */
export function isVolatile(fileSystem: string | undefined): boolean {
  return fileSystem === 'tmpfs' || fileSystem === 'ramfs';
}

/** Returns the file system type of the deepest mount that contains `directory`. Later mounts hide earlier ones. */
function fileSystemOf(directory: string): string | undefined {
  let found: { readonly path: string; readonly type: string | undefined } | undefined;
  for (const line of textOf('/proc/self/mounts')?.split('\n') ?? []) {
    const [, escaped = '', kind] = line.split(' ');
    // The table writes a space as \040.
    const path = escaped.replaceAll(/\\([0-7]{3})/gu, (_, octal: string) => String.fromCodePoint(Number.parseInt(octal, 8)));
    const isAbove = path === '/' || directory === path || directory.startsWith(`${path}/`);
    if (path !== '' && isAbove && path.length >= (found?.path.length ?? 0)) found = { path, type: kind };
  }
  return found?.type;
}

function textOf(path: string): string | undefined {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return undefined; // This system has no such file.
  }
}
