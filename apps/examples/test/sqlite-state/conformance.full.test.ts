import { cpSync, existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { plan } from '@quorate/conformance';
import { durableSuite, type DurableHarness } from '@quorate/conformance/durable';
import { encodeText } from '@quorate/interface';
import Sqlite from 'better-sqlite3';
import { test, vi } from 'vitest';
import { sqliteState, type Definition } from '../../sqlite-state/src/state.mjs';

const numbers = {
  name: 'numbers',
  migrations: [(sql) => sql.run('CREATE TABLE numbers (n INTEGER PRIMARY KEY, ordinal INTEGER)')],
  commands: {
    add: (sql, from: number, { ordinal }) =>
      sql.run('INSERT INTO numbers SELECT ? + key, ? FROM json_each(?)', from, ordinal, JSON.stringify(Array(200).fill(0))),
    drop: (sql, below: number) => sql.run('DELETE FROM numbers WHERE n < ?', below),
  },
  queries: { totals: (sql) => sql.get('SELECT count(*), sum(n), sum(ordinal) FROM numbers') },
} satisfies Definition;

const request = (type: string, input?: number): Uint8Array => encodeText(JSON.stringify({ type, input }));
// The fourth command fails halfway, on a duplicate key. The deletions leave free pages.
const commands = [1000, 1200, 1400, 900, -1300, 2000, 2200, -2100].map((n) => request(n < 0 ? 'drop' : 'add', Math.abs(n)));

type Harness = DurableHarness & { readonly directory: string };

function harness(): Harness {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-sqlite-'));
  return {
    directory,
    create: () => sqliteState(numbers, { directory }),
    writeUnknown(key) {
      mkdirSync(join(directory, key), { recursive: true });
      new Sqlite(join(directory, key, 'state-0.db')).exec('CREATE TABLE mine (x)').close();
    },
    until: (condition, what) =>
      vi.waitFor(() => (condition() ? undefined : Promise.reject(new Error(`expected that ${what}`))), {
        interval: 1,
        timeout: 30_000,
      }),
    close: async () => rmSync(directory, { recursive: true }),
  };
}

function crash(original: Harness): Harness {
  const copy = harness();
  try {
    cpSync(original.directory, copy.directory, { recursive: true });
    return copy;
  } catch (error) {
    // The engine deletes files and folders in the background. Node's error for a missing folder has no path.
    rmSync(copy.directory, { recursive: true });
    if ((error as { code?: string }).code !== 'ENOENT' || !existsSync(original.directory)) throw error;
    return crash(original);
  }
}

const cases = durableSuite({ open: async () => harness(), crash, commands, queries: [request('totals')] });
const manifest = { keys: true, pressure: true, unknownData: true } as const;
for (const { title, skipped, run } of plan(cases, manifest)) test.skipIf(skipped)(title, run);
