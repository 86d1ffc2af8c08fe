import { expect, test } from 'vitest';
import { decodeLogEntry } from '../src/format/commands.ts';
import { keyAt, startBank } from './support/cluster.ts';

test('load shedding may refuse the start of a transaction, but not its end', async () => {
  const submitted = new Set<string>();
  const { cluster, node, accounts } = await startBank(8);
  for (const { replica, description } of [...cluster.running.values()].flatMap(({ context }) => [...context.replicas.all()])) {
    if (replica === undefined || !description.machine.includes('account')) continue;
    const submit = replica.submit.bind(replica);
    replica.submit = (command, deadlineMs, done, urgent) => {
      submitted.add(`${decodeLogEntry(command).command.do} ${urgent}`);
      submit(command, deadlineMs, done, urgent);
    };
  }
  await cluster.run(node.transact([accounts.step(keyAt(0), -1), accounts.step(keyAt(7), 1)]));
  await cluster.until(() => [...submitted].some((one) => one.startsWith('commit')));
  expect([...submitted].filter((one) => !one.startsWith('nothing'))).toEqual(['prepare false', 'commit true']);
});
