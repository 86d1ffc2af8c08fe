import type { FlagValue } from '@quorate/server/service';
import { memberProgram } from '../../systems/cluster/quorate-cluster.ts';
import { hasProgram } from '../../systems/processes/etcdctl.ts';
import { runCheckPerf } from '../../studies/versus/check-perf.ts';
import { runVersus } from '../../studies/versus/run-versus.ts';
import { runCommand } from '../run-command.ts';
import { runSettings } from '../run-settings.ts';
import type { CommandIo } from '../command-io.ts';
import { unavailableExit } from '../exit-codes.ts';

const packages = { etcd: 'etcd-server', etcdctl: 'etcd-client' } as const;

/** Runs `quorate-bench versus`. Returns the exit code. */
export function versusCommand(argv: readonly string[], values: ReadonlyMap<string, FlagValue>, io: CommandIo): Promise<number> {
  const load = String(values.get('check-perf'));
  const needed = load === 'none' ? (['etcd'] as const) : (['etcd', 'etcdctl'] as const);
  const missing = needed.filter((name) => !hasProgram(name));
  for (const name of missing)
    io.stderr(`E_PROGRAM: there is no ${name} in the PATH. Install it (Debian: apt-get install ${packages[name]}).\n`);
  if (missing.length > 0) return Promise.resolve(unavailableExit);
  const settings = runSettings(values);
  const options = {
    protocol: String(values.get('protocol')),
    transport: String(values.get('transport')),
    inFlight: Number(values.get('in-flight')),
    program: memberProgram(),
    version: io.version,
  };
  return runCommand(
    {
      command: 'versus',
      argv,
      values,
      settings,
      calibrateMs: settings.quick ? 500 : 2000,
      measure: (run) => (load === 'none' ? runVersus(run, options) : runCheckPerf(run, { ...options, load })),
    },
    io,
  );
}
