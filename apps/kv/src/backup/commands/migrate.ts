import { accessSync, constants, existsSync, renameSync, rmSync } from 'node:fs';
import { open, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { createInterface } from 'node:readline';
import { backupPieces } from '../backup-format.ts';
import { CommandError } from '../command-error.ts';
import { lackingPasswords } from '../content.ts';
import { copySource } from '../migrate/copy-source.ts';
import type { Copy } from '../migrate/copy-source.ts';
import { readSourceOptions } from '../migrate/source-options.ts';
import { writeContent } from '../write-content.ts';
import { migrateFlags, readFlags } from './command-flags.ts';
import { checkRestore, restore } from './restore.ts';

export async function migrate(path: string, argv: readonly string[], say: (line: string) => void): Promise<void> {
  const cut = argv.indexOf('--');
  const flags = readFlags(migrateFlags, cut < 0 ? argv : argv.slice(0, cut));
  const source = readSourceOptions(flags);
  // Mistakes must show now, and not when the clients are stopped already.
  if (cut >= 0) checkRestore(argv.slice(cut + 1));
  if (existsSync(path)) throw new CommandError('E_BACKUP_FILE', `${path} exists, and is not overwritten. Name a new file.`, 74);
  accessSync(dirname(path), constants.W_OK);
  const cutOver = flags.get('now') === true ? undefined : { isAsked: watchInput(), quietMs: Number(flags.get('quiet-time')) };
  const partial = `${path}.${process.pid}.part`;
  try {
    const { copy, isFinal } = await copySource({ source, cutOver, say, save: (made) => save(partial, made) });
    renameSync(partial, path);
    await syncDirectory(dirname(path));
    const { revision, keyCount, leases, roles, users } = copy;
    const counts = `keys: ${keyCount}, leases: ${leases.length}, roles: ${roles.length}, users: ${users.length}`;
    say(`Copied every write up to revision ${revision} into ${path} (${counts}).`);
    say(isFinal ? 'etcd has not changed since.' : 'etcd has changed since: later writes are NOT in the copy.');
    tellPasswords(copy, say);
  } finally {
    rmSync(partial, { force: true });
  }
  if (cut >= 0) await restore(path, argv.slice(cut + 1), say);
  else say(`Next, for each member: quorate-kv restore ${path} with the flags of that member.`);
}

/** The result tells whether a line was entered. */
function watchInput(): () => boolean {
  let heard: 'line' | 'end' | undefined;
  createInterface({ input: process.stdin })
    .on('line', () => (heard = 'line'))
    .on('close', () => (heard ??= 'end'));
  return () => {
    if (heard === 'end')
      throw new CommandError(
        'E_FLAG_MISSING',
        'the input ended before a line asked for the cut-over. Send one, or add --now.',
        64,
      );
    return heard === 'line';
  };
}

async function save(path: string, copy: Copy): Promise<void> {
  rmSync(path, { force: true });
  const pieces = backupPieces({ clusterId: copy.clusterId, wallMs: Date.now() }, writeContent(copy, copy.revision + 1));
  await writeFile(path, pieces, { flag: 'wx', mode: 0o600, flush: true });
}

async function syncDirectory(path: string): Promise<void> {
  if (process.platform === 'win32') return;
  const directory = await open(path);
  await directory.sync().finally(() => directory.close());
}

function tellPasswords(copy: Copy, say: (line: string) => void): void {
  const names = lackingPasswords(copy);
  if (names.length === 0) return;
  say(`No password works for these users until "etcdctl user passwd NAME" sets one: ${names.join(', ')}`);
  if (copy.authEnabled && names.length === copy.users.length)
    say('Only certificates can log in at first: start the members with --cert-file, --key-file and --trusted-ca-file.');
}
