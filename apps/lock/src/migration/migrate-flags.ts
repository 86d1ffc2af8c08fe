import { connectionFlags, fileFlag } from '@quorate/server/internal';
import type { FlagDefinition } from '@quorate/server/service';

export const migrateFlags: readonly FlagDefinition[] = connectionFlags(
  {
    placeholder: 'HOST:PORT,HOST:PORT',
    help: "ZooKeeper's connect string; a path at its end limits the copy; zks://HOST:PORT for TLS",
  },
  [
    { name: 'now', kind: 'switch', default: 'false', help: 'take a consistent copy at once, without waiting for writes to stop' },
    {
      name: 'drop-ephemerals',
      kind: 'switch',
      default: 'false',
      help: 'finish although ephemeral znodes or named locks exist; the copy lacks them, so those locks are free in it',
    },
    duration('quiet-time', 1000, 'milliseconds without a change that the cut-over waits for'),
    duration(
      'patience',
      60_000,
      'milliseconds for which to retry a lost ZooKeeper, and for which --now tries to get a consistent copy',
    ),
    ...loginFlags("a user for digest authentication, preferably ZooKeeper's superuser"),
  ],
  ["the CA certificate that verifies ZooKeeper's certificates"],
);

/** Defines the flags of a login, which `readSourceAccess` reads. */
export function loginFlags(userHelp: string): readonly FlagDefinition[] {
  return [
    { name: 'user', kind: 'text', default: '', placeholder: 'NAME', help: userHelp },
    fileFlag('password-file', "this user's password"),
  ];
}

function duration(name: string, defaultMs: number, help: string): FlagDefinition {
  return { name, kind: 'integer', default: String(defaultMs), min: 1, max: 3_600_000, help };
}
