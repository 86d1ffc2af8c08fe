import type { Failure } from '@quorate/interface';

/** Checks before a start that need the file system or sockets. `@quorate/server` supplies them; without them they are skipped. */
export interface MachineChecks {
  /** Returns a failure if a directory that holds no member yet must not be used, as when it has another program's data. */
  readonly checkNewDirectory?: (directory: string) => Failure | undefined;
  /** Returns a warning about a directory that holds a member, if there is one. */
  readonly checkUsedDirectory?: (directory: string) => string | undefined;
  /** Returns a failure if the URL cannot be listened at. It is called before a step that cannot be undone. */
  readonly tryToListen?: (url: string) => Promise<Failure | undefined>;
}
