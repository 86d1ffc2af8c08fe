import { at } from '@quorate/interface';
import type { Failure } from '@quorate/interface';
import { loadBinding } from '../src/binding.ts';
import type { Binding, NativeDatabase } from '../src/binding.ts';
import { RocksDatabase } from '../src/rocks-database.ts';

/** Opens or creates a database, and exposes the binding's handle and what the node would be told. */
export function watchedDatabase(directory: string) {
  const real = loadBinding();
  const handles: NativeDatabase[] = [];
  const open: Binding['RocksDatabase']['open'] = (path, options) => (handles[0] = real.RocksDatabase.open(path, options));
  const [warnings, failures]: [string[], Failure[]] = [[], []];
  const listeners = { warn: (text: string) => warnings.push(text), onFailure: (failed: Failure) => failures.push(failed) };
  const binding = { Transaction: real.Transaction, RocksDatabase: { open, config() {} } };
  const database = new RocksDatabase(binding, directory, { directory, owner: 'a', mode: 'create', ...listeners });
  return { database, native: at(handles, 0), Transaction: real.Transaction, warnings, failures };
}
