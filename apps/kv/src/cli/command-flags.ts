import { connectionFlags, fileFlag } from '@quorate/server/internal';
import type { FlagDefinition } from '@quorate/server/service';

const loginFlags: readonly FlagDefinition[] = [
  { name: 'user', kind: 'text', default: '', placeholder: 'NAME', help: 'name of a user with the root role' },
  fileFlag('password-file', 'file that contains the password of --user'),
];
const tlsHelp = ['CA certificate that verifies the server', 'client certificate for TLS', 'private key of --cert'] as const;

export const downloadFlags: readonly FlagDefinition[] = connectionFlags(
  { default: 'http://127.0.0.1:2379', help: 'client URLs of the members' },
  [
    {
      name: 'serializable',
      kind: 'switch',
      default: 'false',
      help: "back up one member's local state without a quorum read; for use after losing the majority",
    },
    ...loginFlags,
  ],
  tlsHelp,
);

export const migrateFlags: readonly FlagDefinition[] = connectionFlags(
  { help: 'client URLs of the etcd cluster to copy' },
  [
    { name: 'now', kind: 'switch', default: 'false', help: 'stop at the current revision, even if etcd still receives writes' },
    {
      name: 'quiet-time',
      kind: 'integer',
      default: '1000',
      min: 1,
      max: 600_000,
      help: 'milliseconds that etcd must be without writes before the cut-over',
    },
    ...loginFlags,
  ],
  tlsHelp,
);
