import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ConsensusError } from '@quorate/interface';
import { isRecord } from '@quorate/runtime/internal';
import type { Scenario } from '@quorate/playground';
import { createProtocol, importParts, PartError } from '@quorate/server/internal';
import type { Parts } from '@quorate/server/service';
import type { SimulatedProtocol } from '@quorate/testing/seeds';

/** Returns the systems of a module if it is a config of `quorate-bench`, so that the cells of its heat map can be opened. */
export async function benchSystems(path: string): Promise<Readonly<Record<string, Parts>> | undefined> {
  // `loadConfig` reports a module that cannot be imported.
  const loaded = (await import(pathToFileURL(resolve(path)).href).catch(() => undefined)) as
    | { readonly default?: { readonly systems?: unknown } | null }
    | undefined;
  const systems = loaded?.default?.systems;
  return isRecord(systems) ? (systems as Record<string, Parts>) : undefined;
}

/** Returns the names of the systems with a core, a codec or limits of their own. The others run like one of the built-in lanes. */
export function ownSystems(systems: Readonly<Record<string, Parts>>): readonly string[] {
  const isOwn = (parts: Parts | null | undefined): boolean =>
    typeof (parts?.core ?? '') !== 'string' || parts?.codec !== undefined || parts?.limits !== undefined;
  return Object.entries(systems).flatMap(([name, parts]) => (isOwn(parts) ? [name] : []));
}

/** Imports a module of parts, which gets a lane like one system. Rejects with `E_USAGE` if it is invalid. */
export async function partsAt(path: string): Promise<Parts> {
  const parts = await importParts(path);
  if (Array.isArray(parts)) throw new ConsensusError('E_USAGE', parts.join(' '), 'not-applied');
  return parts;
}

/** Creates the protocol of a system. All members get the core of the first. Rejects with `E_USAGE` if a part cannot be created. */
export async function systemProtocol(name: string, parts: Parts, scenario: Scenario): Promise<SimulatedProtocol> {
  const members = Array.from({ length: scenario.members }, (_, i) => `n${i + 1}`);
  const timers = { electionTimeoutMs: scenario.timeout, heartbeatMs: scenario.heartbeat };
  try {
    const { core, codec } = await createProtocol(parts, { name: 'n1', members, timers });
    return { name, core: () => core, codec };
  } catch (error) {
    if (!(error instanceof PartError)) throw error;
    const cause = error.cause instanceof Error ? `: ${error.cause.message}` : '';
    throw new ConsensusError('E_USAGE', `${error.message}${cause}`, 'not-applied');
  }
}
