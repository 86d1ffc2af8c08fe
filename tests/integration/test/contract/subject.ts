import type { LaunchedMember, ServiceProgram } from '@quorate/processes';

/** The reason why a row of the contract does not apply to a subject. */
export type Exemption = string;

type Call<Result = unknown, Rest extends unknown[] = []> = (member: LaunchedMember, ...rest: Rest) => Promise<Result>;

/** A record to write. The subject chooses the content of its value. */
export interface Entry {
  readonly key: string;
  readonly bytes: number;
}

/** Something that users run, described for the contract's rows. A call that is refused rejects with the text of the refusal. */
export interface Subject {
  readonly name: string;
  readonly launch: ServiceProgram;
  /** Creates what writes need, such as a table, once in a new cluster. */
  readonly prepare?: Call;
  /** Writes up to 25 new records in one request. */
  readonly write: Call<unknown, [entries: readonly Entry[]]>;
  /** Counts the records. A local count needs no quorum. */
  readonly count: Call<number, [consistency?: 'local']>;
  /** Adds a member that does not vote yet. */
  readonly addMember: Call<unknown, [added: { readonly name: string; readonly peerUrls: readonly string[] }]>;
  readonly growth: Growth | Exemption;
  readonly requestLimit: RequestLimit | Exemption;
  readonly backups: Backups | readonly Backups[] | Exemption;
  readonly login: Login | Exemption;
  /** The paths at which a POST changes something. */
  readonly postPaths: readonly string[] | Exemption;
  /** The subcommands that `--help` lists. */
  readonly subcommands: readonly string[];
}

interface Growth {
  /** The API's error when the state may not grow. */
  readonly refusal: RegExp;
  readonly remove: Call<unknown, [keys: readonly string[]]>;
  /** True if keys are stored in buffers, so that only their number fills the heap. */
  readonly hasKeysOffHeap?: boolean;
  /** True if the records are on disk, so that they fill no memory. */
  readonly isOnDisk?: boolean;
  /** What the manual tells an operator to do after deleting. */
  readonly reclaim?: Call;
}

interface RequestLimit {
  /** The flags with which a record may be that large. */
  readonly flags?: readonly string[];
  readonly flag: string;
  /** The size of a value that the API accepts if the limit is twice as high. 60 % of it must be a valid limit too. */
  readonly largeBytes: number;
  readonly refusal: RegExp;
}

export interface Backups {
  /** The flags with which the records are kept where a backup includes them. */
  readonly flags?: readonly string[];
  /** True if `restore` is a client of a running cluster, and does not create a member. */
  readonly restoresOnline?: boolean;
  /** Obtains a fencing token. It is called once after each start. */
  readonly token: Call<number> | Exemption;
}

interface Login {
  /** Returns the flags that turn authentication on. `file` writes a file, and returns its path. */
  readonly flags: (file: (name: string, text: string) => string) => readonly string[];
  readonly enable?: Call;
  readonly refusal: RegExp;
  /** For `http` and each other client listener, calls that need a login. */
  readonly calls: Readonly<Record<string, readonly Call<unknown, [isLoggedIn: boolean]>[] | Exemption>>;
}
