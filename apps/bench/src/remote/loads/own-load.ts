import { resolve } from 'node:path';
import { CommandError } from '@quorate/server/service';
import type { BenchConfig } from '../../config/bench-config.ts';
import { configProblems } from '../../config/check-config.ts';
import { describeWorkloads } from '../../config/describe-config.ts';
import { importConfig, loadWorkload } from '../../config/load-config.ts';
import type { Random } from '../../measure/statistics/random.ts';
import { ownWorkload } from '../../measure/workload/own-workload.ts';
import type { Operation } from '../../measure/workload/workload.ts';
import { nativeConnection } from '../clients/native-connection.ts';
import { isNative, reasonOf } from '../remote-load.ts';
import type { ClusterAccess, RemoteLoad } from '../remote-load.ts';

/** Creates a load of a user's commands, from a config of `compare`, for the `clientUrl`s of embedded members. */
export async function ownLoad(access: ClusterAccess, file: string, name: string, random: Random): Promise<RemoteLoad> {
  if (!isNative(access))
    throw new CommandError(
      'E_FLAG_CONFLICT',
      '--config is for embedded members. Give their clientUrls, with tcp://, as --endpoints.',
      64,
    );
  const path = resolve(file);
  const config = await importConfig(path).catch((error: unknown) => {
    throw new CommandError('E_CONFIG', `${file} cannot be imported (${reasonOf(error)}). Correct the path or the module.`, 65);
  });
  const problems = configProblems(config);
  if (problems.length > 0) throw new CommandError('E_CONFIG', `${file}: ${problems.join(' ')}`, 65);
  const offered = describeWorkloads((config as BenchConfig).workloads ?? {}, path).filter(({ own }) => own !== undefined);
  const own = offered.find(({ workload }) => workload === name)?.own;
  if (own === undefined) {
    const advice =
      offered.length === 0
        ? 'Add one with a state and a command'
        : `Set --workload to ${offered.map(({ workload }) => workload).join(' or ')}`;
    throw new CommandError('E_FLAG_VALUE', `${file} has no workload of its own named ${JSON.stringify(name)}. ${advice}.`, 64);
  }
  const workload = await ownWorkload(name, own);
  const isPlain = 'state' in (await loadWorkload(path, name));
  const client = nativeConnection(access);
  const operation = async (): Promise<Operation> => {
    const sent = workload.operation(random);
    workload.decode(await (sent.isRead ? client.read(sent.body) : client.execute(sent.body)), sent);
    return sent;
  };
  return {
    text: own.text,
    async prepare() {
      // Only a plain-data state is known to answer an empty read with nothing.
      if (isPlain && (await client.read(new Uint8Array(0))).length > 0) throw new Error('the members have no plain-data state');
      await operation();
    },
    operation,
    isSpent: () => false,
    notes: () => (own.readShare < 1 ? ["The workload's commands changed the state, and are not undone."] : []),
    cleanUp: () => Promise.resolve(),
    close: () => client.close(),
  };
}
