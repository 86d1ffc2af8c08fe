import type { FlagValue } from '@quorate/server/service';
import type { Config } from '../config.ts';

/** The values of a command's flags, and the config that `--config` names. */
export interface CommandInput {
  readonly values: ReadonlyMap<string, FlagValue>;
  readonly config?: Config;
}

/** The output streams, signals and clocks that a command uses. Tests substitute their own. */
export interface CommandIo {
  /** The version of this program. */
  readonly version: string;
  readonly stdout: (text: string) => void;
  readonly stderr: (text: string) => void;
  /** True if stderr is a terminal, so that a progress line can overwrite the previous one. */
  readonly isTerminal: boolean;
  /** Calls `run` on Ctrl-C or another termination signal. Returns a function that removes the handler. */
  readonly onInterrupt: (run: () => void) => () => void;
  /** Real time, and CPU time of all threads of this process, in milliseconds. */
  readonly wallMs: () => number;
  readonly cpuMs: () => number;
  /** Days since 1970. */
  readonly today: () => number;
}
