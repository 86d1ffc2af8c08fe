import { at } from '@quorate/interface';
import type { Host } from '@quorate/interface';
import type { Step, Versioned } from '@quorate/shards';
import type { Table } from '../tables/definition.ts';
import { mapKey } from './bytes.ts';
import { tokenKey } from './keys.ts';
import { planHere, tokenStep } from './plans.ts';
import type { Plan, Token, Write, Written } from './plans.ts';

/** The writes of one call, which take effect together. */
export interface WriteCall {
  readonly writes: readonly Write[];
  readonly token: Token | undefined;
}

/** One transaction that has the effect of several calls, one after the other. */
export interface Batch<Call> {
  readonly steps: readonly Step[];
  /** The calls that it covers. */
  readonly results: ReadonlyMap<Call, readonly Written[]>;
  /** The calls that must run alone, because they are rejected or repeat a token of the batch. */
  readonly unfit: readonly Call[];
}

/** A batch takes no further call above this size of its items and entries, which bounds the work of planning it. */
const maxBytes = 256 * 1024;

/** Returns a string that identifies a record, as the key of a map. */
export function recordName({ table, key }: { readonly table: Table; readonly key: Uint8Array }): string {
  return `${table.name}/${mapKey(key)}`;
}

/**
 * Reads the items of the calls once, and evaluates each call on what the earlier ones have written. Only the last value of each item and entry
 * is stored, on the condition that every item still has the version that was read. All calls must use one definition of each table.
 */
export async function planBatch<Call extends WriteCall>(
  calls: readonly Call[],
  host: Host,
  timeoutMs: number,
): Promise<Batch<Call>> {
  const items = await readItems(calls, timeoutMs);
  const steps = new Map<string, Step>();
  const results = new Map<Call, readonly Written[]>();
  const unfit: Call[] = [];
  let bytes = 0;
  for (const call of calls) {
    if (bytes > maxBytes) break;
    const { writes, token } = call;
    const plans: Plan[] = [];
    for (const write of writes) plans.push(await planHere(host, write, items.get(recordName(write)) as Versioned<Uint8Array>));
    const written = plans.flatMap((plan) => plan.written ?? []);
    const tokenName = token && recordName({ table: at(writes, 0).table, key: tokenKey(token.text) });
    if (written.length < writes.length || steps.has(tokenName ?? '')) {
      unfit.push(call);
      continue;
    }
    if (token !== undefined) steps.set(tokenName as string, tokenStep(writes, token));
    for (const [i, write] of writes.entries()) {
      const [name, plan, { newRecord, newSize, entries }] = [recordName(write), at(plans, i), at(written, i)];
      // A check must not replace the step of an earlier write, which demands the same version.
      if (write.action !== 'check' || !steps.has(name)) steps.set(name, at(plan.steps, 0));
      for (const [k, { key }] of entries.entries()) steps.set(recordName({ table: write.table, key }), at(plan.steps, k + 1));
      items.set(name, { record: newRecord, version: (items.get(name) as Versioned<Uint8Array>).version });
      bytes += entries.reduce((sum, { size }) => sum + size, newSize);
    }
    results.set(call, written);
  }
  return { steps: [...steps.values()], results, unfit };
}

async function readItems(calls: readonly WriteCall[], timeoutMs: number): Promise<Map<string, Versioned<Uint8Array>>> {
  const distinct = new Map(calls.flatMap(({ writes }) => writes.map((write) => [recordName(write), write] as const)));
  const reads = [...distinct].map(async ([name, { table, key }]) => [name, await table.space.read(key, { timeoutMs })] as const);
  return new Map(await Promise.all(reads));
}
