import {
  encodeBackup,
  listenForCutOver,
  readCommandFlags,
  readRestoreMember,
  restoreService,
  withNewFile,
} from '@quorate/server/internal';
import { storeFormat, storeInfo } from '../backup/backup-format.ts';
import { usersWithoutPassword } from '../backup/content.ts';
import { copySource } from '../backup/migrate/copy-source.ts';
import type { Copy } from '../backup/migrate/copy-source.ts';
import { readSourceOptions } from '../backup/migrate/source-options.ts';
import { contentVersion, writeContent } from '../backup/write-content.ts';
import { kvService } from '../kv-service.ts';
import { migrateFlags } from './command-flags.ts';

export async function migrate(path: string, argv: readonly string[], print: (line: string) => void): Promise<void> {
  const service = kvService();
  const cut = argv.indexOf('--');
  const flags = readCommandFlags(migrateFlags, cut < 0 ? argv : argv.slice(0, cut));
  if (flags.get('now') === true && argv.some((word) => word.startsWith('--quiet-time')))
    print('ignored: --quiet-time, because --now is set');
  const source = await readSourceOptions(flags);
  // Validate the member's flags now, so that a mistake shows before the operator has stopped etcd's clients.
  if (cut >= 0) await readRestoreMember(service, { argv: argv.slice(cut + 1), env: process.env }, service.backup?.restoreFlags);
  const { copy, isFinal } = await withNewFile(path, async (save) =>
    copySource({ source, cutOver: await listenForCutOver(flags), print, save: (made) => save(encodeCopy(made)) }),
  );
  const { revision, keyCount, leases, roles, users } = copy;
  const counts = `keys: ${keyCount}, leases: ${leases.length}, roles: ${roles.length}, users: ${users.length}`;
  print(`Copied every write up to revision ${revision} into ${path} (${counts}).`);
  print(isFinal ? 'etcd has not changed since.' : 'etcd has changed since: later writes are NOT in the copy.');
  reportMissingPasswords(copy, print);
  if (cut >= 0) await restoreService(service, path, argv.slice(cut + 1), print);
  else print(`Next, run "quorate-kv restore ${path}" for each member, with that member's flags.`);
}

function encodeCopy(copy: Copy): Iterable<Uint8Array> {
  return encodeBackup(storeInfo(copy.clusterId, Date.now(), contentVersion), writeContent(copy, copy.revision + 1), storeFormat);
}

function reportMissingPasswords(copy: Copy, print: (line: string) => void): void {
  const names = usersWithoutPassword(copy);
  if (names.length === 0) return;
  print(`These users cannot log in with a password until you set one with "etcdctl user passwd NAME": ${names.join(', ')}`);
  if (copy.authEnabled && names.length === copy.users.length)
    print(
      'Until then only client certificates can log in: start the members with --cert-file, --key-file and --trusted-ca-file.',
    );
}
