import { httpBackupDownload } from '@quorate/server/service';
import type { BackupDefinition, BackupFacts, FlagDefinition } from '@quorate/server/service';
import type { HttpBackupOptions } from '@quorate/server/service';
import { decodeLockReply, lockQueries } from '../machine/lock-commands.ts';
import type { LockStateMachine } from '../machine/lock-state-machine.ts';
import { restoreMargins } from '../machine/timeline.ts';
import { loginFlags } from '../migration/migrate-flags.ts';
import { zxidText } from '../migration/zxids.ts';

/** Defined as a member flag, so that both `restore` and `--force-new-cluster` accept it. */
export const restoreMarginFlag: FlagDefinition = {
  name: 'restore-margin',
  kind: 'integer',
  default: String(restoreMargins.default),
  min: restoreMargins.min,
  max: restoreMargins.max,
  help: 'extra amount by which fencing tokens and zxids jump after a restore or --force-new-cluster, on top of 1000 per millisecond of wall-clock time',
};

/** How subcommands reach a member's HTTP API as the administrator. */
export const lockAccess: HttpBackupOptions = {
  defaultEndpoint: 'http://127.0.0.1:2281',
  flags: loginFlags('the user of --super-digest'),
  deniedAdvice:
    'Give --user and --password-file for the user in its --super-digest. If the member has no --super-digest, restart it with one.',
  otherPort: 'the ZooKeeper port',
};

/**
 * The lock service's part of the commands `backup`, `verify`, `inspect` and `restore`. Their code is imported lazily, so a
 * running member does not load it.
 */
export const lockBackup: BackupDefinition<LockStateMachine> = {
  describe,
  summaryFacts: ['znodes', 'sessions', 'locks'],
  sources: '"quorate-lock migrate" or "quorate-lock backup"',
  readOtherFormat: async (...file) => (await import('../migration/copy-file.ts')).readMigrationFile(...file),
  restore: ({ machine }) => ({
    messages: (where) => [
      `Restored ${machine.tree.size} znodes into ${where}.`,
      'All old sessions have ended. Fencing tokens and zxids continue above all earlier ones, provided that the clocks are correct.',
      'Start the members only after all of them are restored with this cluster id and the old cluster is stopped.',
    ],
  }),
  download: httpBackupDownload(lockAccess),
};

function describe(machine: LockStateMachine): BackupFacts {
  const { tree } = machine;
  const totals = decodeLockReply(machine.query(lockQueries.totals()));
  const { sessions, locks, token } = totals.kind === 'totals' ? totals : { sessions: 0, locks: 0, token: 0 };
  return {
    znodes: tree.size,
    ephemeralZnodes: tree.ephemeralCount,
    zxid: zxidText(tree.zxid),
    sessions,
    locks,
    newestToken: token,
  };
}
