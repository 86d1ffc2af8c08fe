import { createRandomSource } from '@quorate/simulator';
import { DiskCluster } from './disk-cluster.ts';
import type { DiskClusterOptions } from './disk-cluster.ts';

const scrubIntervalMs = 300;
/** What the machine is doing when the bit flips. */
const moments = ['running', 'stopped', 'running', 'without power'] as const;

/** How many flips had each outcome. `unrepaired` describes the flip after which the cluster did not become whole, which ends its run. */
export interface FlipTally {
  readonly outcomes: Record<string, number>;
  readonly unrepaired: string[];
  readonly wrongAnswers: string[];
}

export const newTally = (): FlipTally => ({ outcomes: {}, unrepaired: [], wrongAnswers: [] });

/** Flips one bit at a time on a random machine of a new cluster. After each, that machine must restart and have the right state. */
export async function flipBits(
  setup: Required<Omit<DiskClusterOptions, 'options'>>,
  flips: number,
  tally: FlipTally,
): Promise<void> {
  const cluster = new DiskCluster({
    ...setup,
    options: (boot) => ({
      scrubIntervalMs,
      snapshotCount: 12,
      selfRepair: { minIntervalMs: 0 },
      joinTransport: boot.transport(),
    }),
  });
  const next = createRandomSource(setup.seed).stream(0);
  await cluster.run(cluster.start());
  for (let i = 0; i < flips; i++) {
    const trial = { id: 1 + Math.floor(next() * 3), moment: moments[i % moments.length] ?? 'running', where: '' };
    try {
      await cluster.run(flipOnce(cluster, trial, next));
    } catch (error) {
      tally.unrepaired.push(`seed ${setup.seed}, flip ${i}: n${trial.id}, ${trial.moment}, ${trial.where}: ${String(error)}`);
      break;
    }
    const outcome = outcomeOf(cluster, trial.id);
    tally.outcomes[outcome] = (tally.outcomes[outcome] ?? 0) + 1;
    cluster.events.length = 0;
  }
  tally.wrongAnswers.push(...cluster.wrongAnswers);
}

async function flipOnce(
  cluster: DiskCluster,
  trial: { id: number; moment: string; where: string },
  next: () => number,
): Promise<void> {
  const { id, moment } = trial;
  for (let writes = 1 + Math.floor(next() * 3); writes > 0; writes--) await cluster.write(id);
  await cluster.pause(next() * 500);
  if (moment === 'stopped') await cluster.program(id).close();
  if (moment !== 'running') cluster.reboot(id);
  while (trial.where === '') trial.where = await flipSomewhere(cluster, id, next);
  if (moment === 'running') {
    await cluster.write(id);
    await cluster.pause(3 * scrubIntervalMs);
    await scrubbed(cluster, id);
    cluster.reboot(id);
  }
  await cluster.open(id);
  await cluster.becomeWhole(id);
  await scrubbed(cluster, id);
  const [failure] = cluster.failures;
  if (failure !== undefined) throw new Error(`n${failure.id} failed with ${failure.code}: ${failure.text}`);
}

async function scrubbed(cluster: DiskCluster, id: number): Promise<void> {
  while (cluster.logged(id, 'found damage').length > cluster.logged(id, 'repaired the damage').length) await cluster.pause(100);
}

/** Flips a bit among the written bytes: the zeros that fill a segment would make most flips harmless. Returns '' if the file has just gone. */
async function flipSomewhere(cluster: DiskCluster, id: number, next: () => number): Promise<string> {
  const files = (await cluster.files(id)).map(({ path, bytes }) => ({
    path,
    used: bytes.findLastIndex((byte) => byte !== 0) + 1,
  }));
  let offset = Math.floor(next() * files.reduce((sum, { used }) => sum + used, 0));
  for (const { path, used } of files) {
    if (offset < used) return (await cluster.flip(id, path, offset, Math.floor(next() * 8))) ? `${path} at ${offset}` : '';
    offset -= used;
  }
  return '';
}

function outcomeOf(cluster: DiskCluster, id: number): string {
  const has = (text: string): boolean => cluster.logged(id, text).length > 0;
  if (has('the old data is kept')) return 'replaced as a whole';
  if (has('replica has failed')) return 'one replica replaced';
  return has('repaired the damage') ? 'repaired in place' : 'harmless';
}
