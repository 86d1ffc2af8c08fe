import { checkOptionNames } from '@quorate/interface';
import { connectionFlags } from '../cli/connection-flags.ts';
import type { FlagDefinition } from '../cli/flag-table.ts';
import type { FlagValues } from '../cli/flag-values.ts';
import type { BackupDefinition } from './backup-definition.ts';

/** The options of {@link httpBackupDownload}. */
export interface HttpBackupOptions {
  /** The default of `--endpoints`, such as `http://127.0.0.1:8080`. */
  readonly defaultEndpoint: string;
  /** The flags for the service's own credentials. Two named `user` and `password-file` are sent as a Basic login. Default: none. */
  readonly flags?: readonly FlagDefinition[];
  /** Returns the headers that carry the credentials. It may throw a `CommandError`. Default: none. */
  readonly headers?: (flags: FlagValues['values']) => Readonly<Record<string, string>>;
  /** Tells the operator what to do after a 401 or 403. Default: use a client certificate, or run on the member's machine. */
  readonly deniedAdvice?: string;
  /** Names a port that operators may mistake for the HTTP API, such as `the ZooKeeper port`. Default `the port for peers`. */
  readonly otherPort?: string;
}

/**
 * Returns the `download` of a {@link BackupDefinition} for a service that serves `/v1/backup`. It gives the subcommand `backup` the
 * flags `--endpoints`, `--serializable`, `--cacert`, `--cert` and `--key`, and tries the endpoints in order.
 */
export function httpBackupDownload(options: HttpBackupOptions): NonNullable<BackupDefinition['download']> {
  checkOptionNames('httpBackupDownload', options, ['defaultEndpoint', 'flags', 'headers', 'deniedAdvice', 'otherPort']);
  return {
    flags: connectionFlags(
      { default: options.defaultEndpoint, help: 'HTTP API URLs of members; the first one that can serve a backup is used' },
      [
        {
          name: 'serializable',
          kind: 'switch',
          default: 'false',
          help: "back up one member's local state without a quorum read; for use after losing the majority",
        },
        ...(options.flags ?? []),
      ],
      ["the CA certificate that verifies the members' certificates"],
    ),
    // Imported lazily, so that a running member does not load the HTTP clients.
    open: async (flags) => (await import('./download-backup.ts')).downloadBackup(flags, options),
  };
}
