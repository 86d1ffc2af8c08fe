import type { StateMachine } from '@quorate/interface';
import type { FlagDefinition } from '../cli/flag-table.ts';
import type { FlagValues } from '../cli/flag-values.ts';
import type { MemberFlags } from '../flags/member-flags.ts';
import type { Seed } from '../offline/seed-directory.ts';
import type { BackupFormat, BackupInfo } from './backup-format.ts';

/** The fields that `inspect` prints, one per line. */
export type BackupFacts = Readonly<Record<string, string | number | boolean | readonly string[]>>;

/** A backup that has passed all checks. */
export interface LoadedBackup<Machine extends StateMachine = StateMachine> {
  /** The state machine into which the backup's state was loaded. */
  readonly machine: Machine;
  readonly info: BackupInfo;
  /** The SHA-256 checksum of the file, in hexadecimal. */
  readonly sha256: string;
  /** Returns the bytes of the state machine's snapshot, in chunks. */
  readonly state: () => Iterable<Uint8Array>;
  /** Returns the ids of the commands, for `InitialState.commandIds`. Absent if no command had an id. */
  readonly commandIds?: () => readonly Uint8Array[];
  /** The word for the file in the output of `verify` and `inspect`. Default `backup`. */
  readonly kind?: string;
  /**
   * True if the restore must skip the state machine's `recoveryCommand`, because the state does not come from a Quorate cluster.
   */
  readonly recovered?: boolean;
}

/** A service's adjustments to a restore. */
export interface RestorePlan {
  /**
   * Overrides fields of the new cluster's initial state. If `state` is changed, `fingerprint` must reflect that change, and must
   * be equal on all members.
   */
  readonly seed?: Partial<Seed>;
  /** Returns the lines to print after the restore. `where` has the form `DIRECTORY: NAME of cluster ID (PROTOCOL)`. */
  readonly messages?: (where: string) => readonly string[];
}

/** Customises the subcommands `backup`, `verify`, `inspect` and `restore` for a service. Every field is optional. */
export interface BackupDefinition<Machine extends StateMachine = StateMachine> {
  /**
   * Creates an empty state machine for these subcommands. Default: the service's `createStateMachine`. Except in a restore,
   * `flags` holds the default values. `dataDir` is the directory that is read, or a temporary one if an engine is to hold a backup.
   */
  createStateMachine?(flags: MemberFlags): Machine;
  /** Returns additional fields about the state for `inspect` to print. */
  describe?(machine: Machine): BackupFacts;
  /** The names of the fields that `verify` prints. Default `clusterId`. */
  readonly summaryFacts?: readonly string[];
  /** Flags that `restore` accepts in addition to a member's flags. Their values are in `flags.extra`. */
  readonly restoreFlags?: readonly FlagDefinition[];
  restore?(backup: LoadedBackup<Machine>, flags: MemberFlags): RestorePlan;
  /** The header format of the service's backup files. Files in the common format can be read too. Default: the common format. */
  readonly format?: BackupFormat;
  /**
   * Loads a file with a different layout into `machine`. Resolves with undefined if `firstBytes` show that the file is not of
   * that kind.
   */
  readOtherFormat?(path: string, firstBytes: Uint8Array, machine: Machine): Promise<LoadedBackup<Machine> | undefined>;
  /**
   * The commands that produce valid backups, for the error about a file that is not a backup. It completes "Name a file written by …".
   */
  readonly sources?: string;
  /**
   * How `backup` downloads the file from a running member. Without it, `backup` can only read the directory of a stopped member.
   */
  readonly download?: {
    readonly flags: readonly FlagDefinition[];
    open(flags: FlagValues['values']): Promise<AsyncIterable<Uint8Array>>;
  };
}
