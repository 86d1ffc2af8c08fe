import type { FlagValue } from '@quorate/server/service';
import { buildPeers, quorateLibrary } from '../../studies/versus/embedded/libraries.ts';
import { runEmbedded } from '../../studies/versus/embedded/run-embedded.ts';
import { hasGo } from '../../studies/versus/go-build.ts';
import { runCommand } from '../run-command.ts';
import { runSettings } from '../run-settings.ts';
import type { CommandIo } from '../command-io.ts';
import { unavailableExit } from '../exit-codes.ts';

/** Runs `quorate-bench versus --embedded`. Returns the exit code. */
export function embeddedCommand(
  argv: readonly string[],
  { values, given }: { readonly values: ReadonlyMap<string, FlagValue>; readonly given: ReadonlySet<string> },
  io: CommandIo,
): Promise<number> {
  const problem = unavailable();
  if (problem !== undefined) {
    io.stderr(`E_PROGRAM: ${problem}\n`);
    return Promise.resolve(unavailableExit);
  }
  const settings = runSettings(values);
  const number = (name: string): number => Number(values.get(name));
  const options = {
    depths: given.has('in-flight') ? [number('in-flight')] : [1, 64, 1024],
    rounds: number('rounds'),
    starts: number('starts'),
    sliceMs: number('slice-ms'),
    warmUpMs: 60_000,
    warmUpCommands: settings.quick ? 500 : 10_000,
  };
  return runCommand(
    {
      command: 'versus',
      argv,
      values,
      settings,
      calibrateMs: 150,
      measure: (run) =>
        runEmbedded(run, {
          ...options,
          libraries: async () => {
            run.progress.note(
              'building hashicorp/raft and Dragonboat: a minute or two the first time, then from the cache of Go',
            );
            return [quorateLibrary(String(values.get('protocol'))), ...(await buildPeers(run))];
          },
        }),
    },
    io,
  );
}

function unavailable(): string | undefined {
  if (!['linux', 'darwin'].includes(process.platform))
    return '--embedded needs the CPU time of other processes, which is unavailable here. Run it on Linux or macOS.';
  return hasGo()
    ? undefined
    : 'there is no go in the PATH, which builds hashicorp/raft and Dragonboat. Install Go 1.27 or newer (https://go.dev/dl).';
}
