import { decodeText } from '@quorate/interface';
import type { SimMedium } from '@quorate/simulator';
import { pick } from '../workloads/pick.ts';
import type { Cluster, Machine } from './cluster.ts';
import { hasOwnVolumes, hasTrouble } from './health.ts';

type Files = ReadonlyMap<string, Uint8Array | undefined>;

/** Returns the files whose paths begin with `prefix`. */
export function filesOf(medium: SimMedium, prefix: string): Files {
  const paths = medium.paths().filter((path) => path.startsWith(prefix) && path !== 'data/lock');
  return new Map(paths.map((path) => [path, medium.content(path)?.slice()]));
}

/** Makes `files` the only files whose paths begin with `prefix`. */
export function putFiles(medium: SimMedium, prefix: string, files: Files): void {
  for (const path of new Set([...filesOf(medium, prefix).keys(), ...files.keys()])) medium.replace(path, files.get(path));
}

/** Returns the paths that were added, removed or changed. */
export function changedPaths(before: Files, after: Files): string[] {
  const isSame = (a?: Uint8Array, b?: Uint8Array): boolean => a !== undefined && b !== undefined && Buffer.compare(a, b) === 0;
  return [...new Set([...before.keys(), ...after.keys()])].filter((path) => !isSame(before.get(path), after.get(path)));
}

/** Starts machines without their journal or identity, or with an older journal, and then puts the right files back. */
export class MisplacedFiles {
  /** The number of volumes that lack files now. Other faults must leave all volumes alone meanwhile. */
  count = 0;
  private readonly cluster: Cluster;

  constructor(cluster: Cluster) {
    this.cluster = cluster;
  }

  async strike(machine: Machine, next: () => number): Promise<void> {
    const machines = next() < 0.5 ? [machine] : this.cluster.used;
    const part = pick(['data/journal/', 'data/journal/', 'data/identity', 'older'], next());
    await Promise.all(
      machines.map((one) => (part === 'older' ? this.withOlderJournal(one) : this.startWith(one, part, new Map()))),
    );
  }

  private async withOlderJournal(machine: Machine): Promise<void> {
    const { cluster } = this;
    const { mounted, ownId } = machine;
    const { medium } = mounted.data;
    const recorded = (): unknown =>
      decodeText(medium.content('data/identity') ?? new Uint8Array(0))?.match(/"journalBatches":\d+/u)?.[0];
    if (!isSound(machine)) return;
    cluster.stop(machine, 'powerOff', 0);
    const [older, before] = [filesOf(medium, 'data/journal/'), recorded()];
    await cluster.scene.sleep(cluster.scene.timeouts(6));
    // The copy is stale only if the member has written since.
    const isStale = (): boolean => recorded() !== before;
    if (machine.mounted === mounted && machine.ownId === ownId) await this.startWith(machine, 'data/journal/', older, isStale);
  }

  private async startWith(machine: Machine, prefix: string, files: Files, isWrong = (): boolean => true): Promise<void> {
    const { cluster } = this;
    const { scene } = cluster;
    const { data } = machine.mounted;
    if (!isSound(machine)) return;
    cluster.stop(machine, 'powerOff', 0);
    if (!isWrong()) return;
    const original = filesOf(data.medium, prefix);
    putFiles(data.medium, prefix, files);
    const before = filesOf(data.medium, '');
    data.isIncomplete = true;
    this.count += 1;
    scene.count('started with misplaced files');
    await scene.sleep(scene.timeouts(1));
    if (machine.mounted.data === data && machine.boot !== undefined) cluster.stop(machine, 'kill', 0);
    const changed = changedPaths(before, filesOf(data.medium, ''));
    if (changed.length > 0)
      scene.violate('copies-kept', `${machine.name} has changed ${changed.join(', ')} without its own ${prefix}`);
    putFiles(data.medium, prefix, original);
    data.isIncomplete = false;
    this.count -= 1;
  }
}

function isSound(machine: Machine): boolean {
  return machine.program !== undefined && hasOwnVolumes(machine) && !hasTrouble(machine) && machine.isDamaged !== true;
}
