import { pathToFileURL } from 'node:url';
import type { BenchConfig, GivenWorkload, System, Workload } from './bench-config.ts';

// Only child processes import a config, so that its code can neither block nor end the bench.

/** Imports a config and returns its default export, unchecked. */
export async function importConfig(path: string): Promise<unknown> {
  return ((await import(pathToFileURL(path).href)) as { readonly default?: unknown }).default;
}

/** Returns a system of a config that was checked before. */
export async function loadSystem(path: string, name: string): Promise<System> {
  return present(((await importConfig(path)) as BenchConfig).systems?.[name], path, name);
}

/** Returns a user's workload from a config that was checked before. */
export async function loadWorkload(path: string, name: string): Promise<GivenWorkload> {
  const { workloads = {} } = (await importConfig(path)) as { readonly workloads?: Readonly<Record<string, Workload>> };
  const workload = workloads[name];
  return present(typeof workload === 'string' ? undefined : workload, path, name);
}

function present<T>(entry: T | undefined, path: string, name: string): T {
  if (entry !== undefined) return entry;
  throw new Error(`${path} no longer has "${name}". Every process imports the config, so it must export the same each time.`);
}
