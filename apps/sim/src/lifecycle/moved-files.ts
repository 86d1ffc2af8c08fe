import type { Disk, Failure } from '@quorate/interface';
import type { BootWithVolume } from '@quorate/simulator/internal';
import type { Clients } from './clients.ts';
import type { Cluster, Machine } from './cluster.ts';

/** A member has this long to notice that its directory is gone, in steps of its own process. */
const noticeSteps = 6;
const stepMs = 500;

/**
 * Returns the disk of a process whose data directory may be taken away. Its open files stay usable then, but no path leads anywhere.
 * The next process finds the directory in its place again.
 */
export function movableDisk(disk: Disk, isAway: () => boolean): Disk {
  const missing = (done: (failed: Failure) => void): void => disk.list('elsewhere', (failed) => done(failed as Failure));
  return {
    ...disk,
    open: (path, mode, done) => (isAway() ? missing(done) : disk.open(path, mode, done)),
    rename: (from, to, done) => (isAway() ? missing(done) : disk.rename(from, to, done)),
    remove: (path, done) => (isAway() ? missing(done) : disk.remove(path, done)),
    list: (path, done) => (isAway() ? missing(done) : disk.list(path, done)),
    makeDirectory: (path, done) => (isAway() ? missing(done) : disk.makeDirectory(path, done)),
    syncDirectory: (path, done) => (isAway() ? missing(done) : disk.syncDirectory(path, done)),
    checkName: (file, done) => (isAway() ? missing(done) : disk.size(file, () => done(true))),
  };
}

/**
 * Takes the data directories of running machines away for a while. Each must soon refuse writes without ending. If that hits all members,
 * one of their local backups must have every write that was acknowledged meanwhile.
 */
export async function moveFiles(cluster: Cluster, clients: Clients, machines: readonly Machine[], forMs: number): Promise<void> {
  const { scene } = cluster;
  const struck = machines.flatMap((machine) => {
    const { boot, program, bootWithoutFiles } = machine;
    return boot === undefined || program === undefined || bootWithoutFiles === boot ? [] : [{ machine, boot }];
  });
  const from = clients.committed;
  for (const { machine, boot } of struck) machine.bootWithoutFiles = boot;
  const withdrawn = await Promise.all(struck.map(({ machine, boot }) => checkWithdrawal(cluster, clients, machine, boot)));
  const isWhole = (): boolean =>
    cluster.used.every((one) => struck.some(({ machine, boot }) => machine === one && boot === one.boot));
  if (!withdrawn.includes(false) && isWhole() && cluster.running.length === struck.length)
    await clients.checkLocalBackups(from, isWhole);
  await scene.sleep(forMs);
  for (const { machine, boot } of struck) if (machine.bootWithoutFiles === boot) machine.bootWithoutFiles = undefined;
}

/** Resolves with false if other faults have kept the process from running for long enough. */
async function checkWithdrawal(cluster: Cluster, clients: Clients, machine: Machine, boot: BootWithVolume): Promise<boolean> {
  const { scene, lists } = cluster;
  const { host, disk } = boot;
  // A pause or a slow disk delays these steps as it delays the member's own checks.
  const step = (): Promise<unknown> =>
    new Promise((resolve) => host.at(host.monotonicMs() + stepMs, () => disk.list('.', resolve)));
  for (let left = noticeSteps; left > 0; left--)
    if ((await scene.attempt(step(), scene.timeouts(10))) instanceof Error) return false;
  if (machine.boot !== boot) return false;
  const problems = await Promise.all(lists.map((list) => clients.append(machine, list)));
  if (problems.includes(undefined))
    scene.violate('copies-kept', `${machine.name} acknowledges writes without its data directory`);
  scene.count('withdrew without its files');
  return true;
}
