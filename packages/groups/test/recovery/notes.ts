import { decodeText, encodeText } from '@quorate/interface';
import type { StateMachine } from '@quorate/interface';
import { openGroupBackup, prepareGroupRestore } from '../../src/api/recovery-calls.ts';
import type { CreateGroupOptions, GroupBackupOptions } from '../../src/index.ts';
import type { GroupBackupInfo } from '../../src/recovery/backups.ts';
import type { TestCluster } from '../support/cluster.ts';

/** Called when a new group's replica has been created, but its state has not been written yet. */
const seeding = { onBegin: (): void => undefined };

/** A list of texts, to which a recovery adds its cause. */
export function notes(): StateMachine {
  let list: string[] = [];
  return {
    name: 'notes',
    version: 1,
    apply: (command) => void list.push(decodeText(command) ?? ''),
    query: () => encodeText(list.join()),
    recoveryCommand({ cause }) {
      seeding.onBegin();
      return { command: encodeText(`(${cause})`), version: 1 };
    },
    snapshot() {
      const chunks = [encodeText(JSON.stringify(list))];
      return { version: 1, next: () => chunks.pop(), close: () => undefined };
    },
    restore() {
      let text = '';
      return { write: (chunk) => void (text += decodeText(chunk)), finish: () => void (list = JSON.parse(text) as string[]) };
    },
  };
}

export type Cluster = TestCluster<{ notes: typeof notes }>;

export interface Backup {
  readonly info: GroupBackupInfo;
  readonly state: Iterable<Uint8Array>;
}

export function write(cluster: Cluster, node: string, text: string, group = 'g'): Promise<unknown> {
  return cluster.run(cluster.node(node).group(group, { machine: 'notes' }).execute(encodeText(text)));
}

export async function read(cluster: Cluster, node: string, group = 'g'): Promise<string | undefined> {
  return decodeText(await cluster.run(cluster.node(node).group(group, { machine: 'notes' }).read(Uint8Array.of(1))));
}

export async function backUp(
  cluster: Cluster,
  node: string,
  options?: GroupBackupOptions,
): Promise<Backup & { state: Uint8Array[] }> {
  const backup = await cluster.run(openGroupBackup(cluster.get(node).context, 'g', options));
  const state: Uint8Array[] = [];
  const collect = async (): Promise<void> => {
    for await (const chunk of backup) state.push(chunk);
  };
  await cluster.run(collect().finally(() => backup.close()));
  return { info: backup.info, state };
}

export function restore(
  cluster: Cluster,
  node: string,
  name: string,
  backup: Backup,
  options?: Partial<CreateGroupOptions>,
): Promise<void> {
  return prepareGroupRestore(cluster.get(node).context, name, { machine: 'notes', ...options }).run(backup);
}

/** Crashes a node when it has created the replica of a new group, and is about to write its state. */
export async function crashWhileSeeding(cluster: Cluster, node: string): Promise<void> {
  seeding.onBegin = () => cluster.crash(node);
  await cluster.until(() => !cluster.running.has(node));
  seeding.onBegin = () => undefined;
}

/** The member ids of the replicas in a node's storage. */
export function stored(cluster: Cluster, node: string): number[] {
  return cluster
    .get(node)
    .context.storage.replicas()
    .map(({ member }) => member);
}

/** Waits until a group has this many voters, and no move in progress. */
export function grown(cluster: Cluster, node: string, name: string, voters: number): Promise<void> {
  return cluster.until(() => {
    const group = cluster.get(node).context.directory.named(name);
    return group?.replicas.length === voters && group.goal === undefined;
  });
}
