import { listenForCutOver, readCommandFlags, readRestoreMember, restoreService, withNewFile } from '@quorate/server/internal';
import { lockService } from '../lock-service.ts';
import { migrationFileChunks } from './copy-file.ts';
import { copySource } from './copy-source.ts';
import { migrateFlags } from './migrate-flags.ts';
import { readSourceOptions } from './source-options.ts';
import { stateOfCopy } from './state-of-copy.ts';
import { zxidText } from './zxids.ts';

export async function migrate(path: string, argv: readonly string[], say: (line: string) => void): Promise<void> {
  const cut = argv.indexOf('--');
  const flags = readCommandFlags(migrateFlags, cut < 0 ? argv : argv.slice(0, cut));
  if (flags.get('now') === true && argv.some((word) => word.startsWith('--quiet-time')))
    say('ignored: --quiet-time, because --now is set');
  const source = await readSourceOptions(flags);
  // Validate the member flags now, so that a mistake does not show up only after the operator has stopped the clients.
  if (cut >= 0) await readRestoreMember(lockService(), { argv: argv.slice(cut + 1), env: process.env });
  const { zxid, isFinal, hasLifetimes, counts } = await withNewFile(path, async (save) => {
    const cutOver = await listenForCutOver(flags);
    const dropsEphemerals = flags.get('drop-ephemerals') === true;
    const copy = await copySource({ source, cutOver, dropsEphemerals, timeoutMs: Number(flags.get('patience')), say });
    const { state, ephemeralCount } = stateOfCopy(copy);
    await save(migrationFileChunks(state.snapshot()));
    return { ...copy, counts: `znodes: ${state.tree.size}, ephemeral znodes left out: ${ephemeralCount}` };
  });
  say(`Copied the tree as it was at zxid ${zxidText(zxid)} into ${path} (${counts}).`);
  say(
    isFinal ? 'A second pass over all znodes found no change.' : 'The tree has changed since: later writes are NOT in the copy.',
  );
  if (!hasLifetimes)
    say('Containers and TTL znodes are persistent znodes in the copy, because ZooKeeper does not report which ones they are.');
  if (cut >= 0) await restoreService(lockService(), path, argv.slice(cut + 1), say);
  else say(`Next, run "quorate-lock restore ${path}" for each member, with that member's flags.`);
}
