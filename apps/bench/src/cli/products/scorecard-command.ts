import type { FlagValue } from '@quorate/server/service';
import { hasGo } from '../../studies/versus/go-build.ts';
import { findSoftware } from '../../studies/versus/scorecard/find-software.ts';
import { runScorecard } from '../../studies/versus/scorecard/run-scorecard.ts';
import { officialGoVersion } from '../../studies/versus/scorecard/stages.ts';
import { listOf } from '../command-line.ts';
import { runCommand } from '../run-command.ts';
import { runSettings } from '../run-settings.ts';
import type { CommandIo } from '../command-io.ts';
import { unavailableExit } from '../exit-codes.ts';

const noGo = `E_PROGRAM: there is no go in the PATH, which builds etcd's official client. Install Go ${officialGoVersion} or newer (https://go.dev/dl).`;

const placeholders: Readonly<Record<string, string>> = {
  '--etcd': 'PATH',
  '--etcdctl': 'PATH',
  '--zookeeper': 'JARS',
  '--directory': 'DIR',
  '--json': 'FILE',
  '--markdown': 'FILE',
  '--html': 'FILE',
  '--csv': 'FILE',
};

/** Runs `quorate-bench versus --all`. Returns the exit code. */
export function scorecardCommand(
  argv: readonly string[],
  { values, given }: { readonly values: ReadonlyMap<string, FlagValue>; readonly given: ReadonlySet<string> },
  io: CommandIo,
): Promise<number> {
  const parts = listOf(values, 'parts');
  const text = (name: string): string => String(values.get(name) ?? '');
  const software = findSoftware(parts, { etcd: text('etcd'), etcdctl: text('etcdctl'), zookeeper: text('zookeeper') });
  const arePartsNamed = given.has('parts');
  const problems = [...software.problems, ...(arePartsNamed && parts.includes('official') && !hasGo() ? [noGo] : [])];
  for (const problem of problems) io.stderr(`${problem}\n`);
  if (problems.length > 0) return Promise.resolve(unavailableExit);
  const settings = runSettings(values);
  const options = {
    parts,
    protocol: text('protocol'),
    rounds: Number(values.get('rounds')),
    starts: Number(values.get('starts')),
    sliceMs: Number(values.get('slice-ms')),
    checkPerfRounds: Number(values.get('check-perf-rounds')),
    arePartsNamed,
    software,
  };
  return runCommand(
    {
      command: 'versus',
      argv: withoutAbsolutePaths(argv),
      values,
      settings,
      calibrateMs: settings.quick || arePartsNamed ? 150 : 750,
      measure: (run) => runScorecard(run, options),
    },
    io,
  );
}

/** Replaces absolute paths by placeholders, because the report is meant to be published and prints the command line. */
function withoutAbsolutePaths(argv: readonly string[]): readonly string[] {
  const words = argv.flatMap((word) => /^(--[a-z]+)=(\/.*)$/su.exec(word)?.slice(1) ?? [word]);
  return words.map((word, i) => (word.startsWith('/') ? (placeholders[words[i - 1] ?? ''] ?? word) : word));
}
