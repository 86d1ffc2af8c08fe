import type { Cluster, Machine } from './cluster.ts';

/** Appends numbers to the lists, and checks that every later answer has each acknowledged number in its place. */
export class Clients {
  operations = 0;
  private readonly cluster: Cluster;
  /** For each list, the acknowledged numbers by position. The others are holes. */
  private readonly acknowledged = new Map<string, number[]>();
  /** The numbers whose writes have failed with the outcome `not-applied`. */
  private readonly refused = new Set<number>();
  private lastItem = 0;

  constructor(cluster: Cluster) {
    this.cluster = cluster;
    for (const list of cluster.lists) this.acknowledged.set(list, []);
  }

  /** The number of commands that the lists are known to have. */
  get committed(): number {
    return [...this.acknowledged.values()].reduce((sum, { length }) => sum + length, 0);
  }

  /** Writes through all machines until the run ends, also through those that have the wrong data. */
  async keepWriting(list: string): Promise<void> {
    const { scene } = this.cluster;
    for (;;) {
      await scene.sleep(scene.next() * scene.timeouts(2));
      const machine = scene.pick(this.cluster.used.filter(({ program }) => program !== undefined));
      // The client waits a little for each answer, so that its writes do not pile up on distant nodes.
      if (machine !== undefined) await scene.attempt(this.append(machine, list), scene.timeouts(3));
    }
  }

  /** Keeps calls in flight at every member, until a task has ended or for a few rounds. Resolves with the reasons of those that failed. */
  async callDuring(task: Promise<unknown>, maxRounds = 12): Promise<string[]> {
    const { running, lists } = this.cluster;
    const problems: (string | undefined)[] = [];
    const state = { isOver: false };
    const keepCalling = async (machine: Machine): Promise<void> => {
      for (let round = 0; round < maxRounds && !state.isOver; round++)
        problems.push(...(await Promise.all([this.append(machine, lists[0] ?? ''), this.read(machine)])));
    };
    await Promise.all([task.finally(() => (state.isOver = true)), ...running.map(keepCalling)]);
    return problems.filter((problem) => problem !== undefined);
  }

  /** Resolves with the reason if the write is not acknowledged. */
  async append(machine: Machine, list: string): Promise<string | undefined> {
    const { scene, copies } = this.cluster;
    const { program, name } = machine;
    if (program === undefined) return `${name} is not open`;
    const known = this.acknowledged.get(list) ?? [];
    const [item, lengthBefore] = [++this.lastItem, known.length];
    const length = await scene.attempt(program.append(list, item));
    if (length instanceof Error && 'outcome' in length && length.outcome === 'not-applied') this.refused.add(item);
    if (length instanceof Error) return `${name} cannot write to the ${list}: ${length.message}`;
    if (!copies.isGenuine(machine)) return this.secondCluster(machine);
    this.operations += 1;
    scene.trace(name, 'written', `${item} at position ${length} of the ${list}`);
    if (length <= lengthBefore || known[length - 1] !== undefined)
      scene.violate('copies-kept', `${name} has acknowledged a write at position ${length} of the ${list}, which was taken`);
    known[length - 1] = item;
    return undefined;
  }

  /** Reads all lists through a machine. Resolves with the reason if that fails. */
  async read(machine: Machine): Promise<string | undefined> {
    for (const list of this.cluster.lists) {
      const problem = await this.check(machine, list, 'read', machine.program?.read(list));
      if (problem !== undefined) return problem;
    }
    return undefined;
  }

  /** Resolves with the reason if the backup fails. */
  async backUp(machine: Machine): Promise<string | undefined> {
    const { lists, scene } = this.cluster;
    const problem = await this.check(machine, lists[0] ?? '', 'backup', machine.program?.backUp());
    if (problem === undefined) scene.count('backup checked');
    return problem;
  }

  /** Checks that the longest local backup has every write from position `from` on, unless a member has ended or cannot take one. */
  async checkLocalBackups(from: number, isWhole: () => boolean): Promise<void> {
    const { running, lists, scene, setup } = this.cluster;
    if (setup.onNodes) return;
    const expected = this.acknowledged.get(lists[0] ?? '')?.slice() ?? [];
    const results = await Promise.all(running.map(({ program }) => scene.attempt(program.backUp('local'))));
    const backups = results.filter((items): items is readonly number[] => !(items instanceof Error));
    if (backups.length < results.length || !isWhole()) return;
    const longest = backups.reduce((a, b) => (a.length >= b.length ? a : b), []);
    const lost = expected.findIndex((item: number | undefined, i) => i >= from && item !== undefined && longest[i] !== item);
    if (lost >= 0) scene.violate('copies-kept', `no local backup has the write at position ${lost + 1}`);
    scene.count('local backups had every write');
  }

  private async check(
    machine: Machine,
    list: string,
    what: string,
    call: Promise<readonly number[]> | undefined,
  ): Promise<string | undefined> {
    const { scene, copies } = this.cluster;
    const { name } = machine;
    if (call === undefined) return `${name} is not open`;
    const expected = this.acknowledged.get(list)?.slice() ?? [];
    const items = await scene.attempt(call);
    if (items instanceof Error) return `a ${what} of the ${list} at ${name} fails with ${items.message}`;
    if (!copies.isGenuine(machine)) return this.secondCluster(machine);
    this.operations += 1;
    if (new Set(items).size < items.length || items.some((item) => this.refused.has(item)))
      scene.violate('copies-kept', `a ${what} of the ${list} at ${name} has a write twice, or one that was refused`);
    const lost = expected.findIndex((item: number | undefined, i) => item !== undefined && items[i] !== item);
    if (lost >= 0) scene.violate('copies-kept', `a ${what} of the ${list} at ${name} lacks the write at position ${lost + 1}`);
    return undefined;
  }

  /** Nothing can keep a majority of the founders from starting anew if they all have empty volumes. */
  private secondCluster({ name }: Machine): string {
    const { scene, mayFoundAgain } = this.cluster;
    if (mayFoundAgain) scene.count('empty volumes founded a second cluster');
    else scene.violate('copies-kept', `${name} serves clients without the data that its id had`);
    return `${name} belongs to a second cluster`;
  }
}
