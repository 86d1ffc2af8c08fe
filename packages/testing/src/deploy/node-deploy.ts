import { at, isBytes, resolveOptions } from '@quorate/interface';
import type { ConsensusError, OptionTable } from '@quorate/interface';
import type { ClusterControls } from '../cluster/cluster-controls.ts';
import { usage } from '../cluster/options.ts';
import { valueText } from '../fuzz/failure/value-text.ts';
import type { Random } from '../fuzz/random.ts';
import type { NodeMachine, NodeSetup } from '../nodes/node-machine.ts';
import { advice, DeployClients, failed, isFinding } from './deploy-clients.ts';
import type { DeployLoad } from './deploy-options.ts';
import { stateDifference } from './state-difference.ts';

/** What a deploy uses of a node. This package does not depend on `@quorate/groups`. */
interface DeployedNode {
  ready(): Promise<void>;
  close(): Promise<void>;
  status(): {
    readonly divergence?: readonly { readonly group: string; readonly sides: readonly (readonly string[])[] }[];
    readonly pendingUpgrade?: readonly object[];
    readonly failedUpgrade?: readonly { readonly group: string; readonly version: number; readonly problem: string }[];
  };
  listGroups(): Promise<readonly { readonly name: string; readonly replicas: readonly { node?: string; state: string }[] }[]>;
}

interface Options extends Required<DeployLoad<unknown, unknown>>, Pick<NodeSetup, 'open'> {
  readonly group: (node: DeployedNode) => {
    execute(command: unknown): Promise<unknown>;
    read(request: unknown, options: { timeoutMs: number }): Promise<unknown>;
  };
  readonly query: Uint8Array | undefined;
}

const table: OptionTable<Options> = {
  of: 'deploy',
  error: usage,
  defaults: { commandsPerStep: 60, query: undefined },
  rules: {
    open: { type: 'function' },
    group: { type: 'function' },
    query: { words: 'the bytes of a read request', accepts: isBytes },
    command: { type: 'function' },
    commandsPerStep: { wholeFrom: 1 },
  },
};
const maxReadRounds = 500;
const nodeOf = (machine: NodeMachine): DeployedNode => machine.handle() as unknown as DeployedNode;

/** Implements `deploy` of `testNodes`. */
export async function deployNodes(controls: ClusterControls<NodeMachine>, given: object, random: Random): Promise<void> {
  controls.checkOpen();
  const { all, failures } = controls;
  const options = resolveOptions(table, given);
  if (all.length < 2) throw usage('deploy compares nodes, and this cluster has only one. Raise the option "size".');
  const down = all.find(({ isUp }) => !isUp);
  if (down !== undefined) throw usage(`deploy needs all nodes up. Call cluster.restart('${down.name}') first.`);
  const clients = new DeployClients(controls.calls(), options, random, (command) =>
    options.group(nodeOf(random.pick(all.filter(({ isUp }) => isUp)))).execute(command),
  );
  const earlier = failures.length;
  try {
    await clients.serve('before the deploy');
    await compare(controls, options, 'before the deploy');
    // A crash makes the new code replay the log. No command runs meanwhile, because it could overwrite a difference.
    await at(all, 0).restart(options.open);
    await compare(controls, options, `after ${at(all, 0).name} has crashed and replayed its log through the new code`, true);
    for (const machine of all.slice(1)) {
      await clients.load();
      await compare(controls, options, 'while old and new code run side by side', true);
      const closed = nodeOf(machine).close();
      await clients.load(closed.then(() => machine.restart(options.open)));
    }
    await controls.until(() => haveUpgraded(all), 'the new versions did not become active');
    await compare(controls, options, 'once all run the new code');
    clients.isDeployed = true;
    await clients.serve('after the deploy');
    await compare(controls, options, 'after the deploy');
  } catch (error) {
    // A node's failure explains what followed it. Once it is reported here, `close` need not reject with it.
    throw failures.splice(earlier)[0] ?? (isFinding(error) ? error : (knownDifference(all, 'during the deploy') ?? error));
  }
}

function haveUpgraded(all: readonly NodeMachine[]): boolean {
  const statuses = all.map((machine) => nodeOf(machine).status());
  const [failure] = statuses.flatMap(({ failedUpgrade = [] }) => failedUpgrade);
  if (failure !== undefined)
    throw failed(`version ${failure.version} of the group ${failure.group} did not become active: ${failure.problem}`);
  return statuses.every(({ pendingUpgrade }) => pendingUpgrade === undefined);
}

/** Throws unless all nodes give the same answer. Leader tasks may go on writing, so a round counts only if its first answer still holds. */
async function compare(
  controls: ClusterControls<NodeMachine>,
  { group, query }: Options,
  when: string,
  isMixed = false,
): Promise<void> {
  const read = async (machine: NodeMachine): Promise<string> => {
    const answer = await group(nodeOf(machine)).read(query ?? ((state: object) => state), { timeoutMs: 60_000 });
    return JSON.stringify(query === undefined ? answer : valueText(answer, Infinity));
  };
  await Promise.all(controls.all.map((machine) => nodeOf(machine).ready()));
  // A program refuses to read until its `minVersion` is active.
  const refuses = (error: unknown): boolean => query === undefined && (error as ConsensusError).code === 'E_VERSION';
  const refusals = await Promise.all(
    controls.all.map((machine) => (isMixed ? read(machine).then(() => false, refuses) : Promise.resolve(false))),
  );
  const all = controls.all.filter((_, i) => refusals[i] !== true);
  const [first] = all;
  if (first === undefined) return undefined;
  for (let round = 0; round < maxReadRounds; round++) {
    const answers: string[] = [];
    for (const machine of [...all, first]) answers.push(await read(machine));
    if (answers.at(-1) !== answers[0]) continue;
    const differences = answers.map((json) => stateDifference(at(answers, 0), json, query ? 'the answer' : 'state', isMixed));
    const other = differences.findIndex((difference) => difference !== undefined);
    if (other < 0) return checkReplicas(controls.all, nodeOf(first), when);
    throw failed(`${first.name} and ${at(all, other).name} differ ${when}: ${differences[other]}. ${advice}`);
  }
  throw usage(`the group never stood still ${when}. Let the test's own commands pause now and then.`);
}

function knownDifference(all: readonly NodeMachine[], when: string): Error | undefined {
  const [found] = all.filter(({ isUp }) => isUp).flatMap((machine) => nodeOf(machine).status().divergence ?? []);
  if (found === undefined) return undefined;
  const names = found.sides.map(([name]) => name);
  const what = names.length > 1 ? `${names.join(' and ')} differ` : `${names.join()} has a wrong state`;
  return failed(`${what} ${when}, in the group ${found.group}. ${advice}`);
}

/** A node outlives a replica that fails or is wrong, and then answers with the state of another replica. */
async function checkReplicas(all: readonly NodeMachine[], node: DeployedNode, when: string): Promise<void> {
  const groups = await node.listGroups();
  const difference = knownDifference(all, when);
  if (difference !== undefined) throw difference;
  for (const { name, replicas } of groups) {
    const stopped = replicas.find(({ state }) => state === 'failed');
    if (stopped !== undefined)
      throw failed(`the replica of the group ${name} on ${stopped.node} has failed ${when}. Its log says why.`);
  }
}
