import type { StateMachine } from '@quorate/interface';
import { snapshotChunks } from '@quorate/server/internal';
import type {
  BackupDefinition,
  BackupFacts,
  FlagDefinition,
  LoadedBackup,
  MemberFlags,
  RestorePlan,
} from '@quorate/server/service';
import { downloadFlags } from '../cli/command-flags.ts';
import { storeFormat } from './backup-format.ts';
import { bumpRevisions, usersWithoutPassword } from './content.ts';
import { readContent } from './read-content.ts';
import { contentVersion, writeContent } from './write-content.ts';

/** The flags of `etcdutl snapshot restore` that change nothing here, with the reasons. */
const etcdutlFlags = [
  { name: 'mark-compacted', kind: 'switch', default: 'true', reason: 'the history before a restore always counts as compacted' },
  { name: 'skip-hash-check', kind: 'switch', default: 'false', reason: 'the checksum is always verified' },
  { name: 'initial-memory-map-size', kind: 'integer', default: '0', reason: "it tunes etcd's storage engine" },
] as const;

/** A watcher that had seen the whole backup resumes at the next revision, which must also count as compacted. */
const minBump = 2;

const restoreFlags: readonly FlagDefinition[] = [
  {
    name: 'bump-revision',
    kind: 'integer',
    default: '1000000000',
    min: minBump,
    max: 1_000_000_000_000,
    help: 'if given, the revision rises by this much instead of jumping to the clock; must exceed all revisions issued since the backup, and be equal on all members',
  },
  ...etcdutlFlags.map(({ reason, ...flag }) => ({ ...flag, help: `accepted for etcdutl compatibility; ${reason}` })),
];

/** The store's implementation of the `backup`, `verify`, `inspect` and `restore` subcommands. */
export const storeBackups: BackupDefinition = {
  format: storeFormat,
  sources: '"etcdctl snapshot save", "quorate-kv backup" or "quorate-kv migrate"',
  describe,
  summaryFacts: ['revision', 'keys'],
  restoreFlags,
  restore,
  download: { flags: downloadFlags, open: async (flags) => (await import('./download.ts')).download(flags) },
};

function restore({ state, sha256 }: LoadedBackup, flags: MemberFlags): RestorePlan {
  const isFixed = flags.given?.has('bump-revision') === true;
  // A larger bump could put the revision ahead of the clock, from where two restores would continue alike.
  const bump = isFixed ? Number(flags.extra.get('bump-revision')) : minBump;
  const content = bumpRevisions(readContent(state()[Symbol.iterator]()), bump);
  return {
    seed: {
      version: contentVersion,
      versionInForce: contentVersion,
      state: writeContent(content, content.revision),
      ordinal: 0,
      clusterMs: 0,
      fingerprint: `${sha256}+${isFixed ? bump : 'clock'}`,
      ...(isFixed && { recovery: undefined }),
    },
    messages: (where) => [
      ...etcdutlFlags
        .filter(({ name, default: usual }) => String(flags.extra.get(name)) !== usual)
        .map(({ name, reason }) => `ignored: --${name}, because ${reason}`),
      `Restored revision ${content.revision - bump} into ${where}.`,
      `The store continues at ${isFixed ? `revision ${content.revision}` : 'a revision that it takes from the clock'}. Start the members once all are restored with this cluster id.`,
    ],
  };
}

function describe(machine: StateMachine): BackupFacts {
  const reader = machine.snapshot();
  const content = readContent(snapshotChunks(reader));
  let keys = 0;
  let dataBytes = 0;
  for (const { key, value } of content.keys) {
    keys++;
    dataBytes += key.length + value.length;
  }
  reader.close();
  return {
    revision: content.revision,
    compactedRevision: Math.max(content.compacted, 0),
    keys,
    dataBytes,
    leases: content.leases.length,
    authEnabled: content.authEnabled,
    roles: content.roles.length,
    users: content.users.length,
    passwordsToSet: usersWithoutPassword(content),
  };
}
