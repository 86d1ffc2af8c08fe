import type { FlagDefinition } from '@quorate/server';

export const restoreFlags: readonly FlagDefinition[] = [
  {
    name: 'bump-revision',
    kind: 'integer',
    default: '1000000000',
    // A watcher that had seen all of the backup asks for the next revision, which must count as compacted too.
    min: 2,
    max: 1_000_000_000_000,
    help: 'added to the revision; more than the writes since the backup, and the same on all members',
  },
];

export const inspectFlags: readonly FlagDefinition[] = [{ name: 'json', kind: 'switch', default: 'false', help: 'print JSON' }];

export const migrateFlags: readonly FlagDefinition[] = [
  { name: 'endpoints', kind: 'list', default: '', placeholder: 'URL,URL', help: 'client URLs of etcd' },
  { name: 'now', kind: 'switch', default: 'false', help: 'end at the present revision, even if writes go on' },
  {
    name: 'quiet-time',
    kind: 'integer',
    default: '1000',
    min: 1,
    max: 600_000,
    help: 'milliseconds without a write that the cut-over waits for',
  },
  { name: 'user', kind: 'text', default: '', placeholder: 'NAME', help: 'a user of etcd with the role root' },
  file('password-file', "this user's password"),
  file('cacert', "the authority of etcd's certificate"),
  file('cert', 'a client certificate'),
  file('key', 'its private key'),
];

function file(name: string, help: string): FlagDefinition {
  return { name, kind: 'text', default: '', placeholder: 'FILE', help };
}
