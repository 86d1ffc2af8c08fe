import { describe, expect, test } from 'vitest';
import type { Machine } from '../../src/lifecycle/cluster.ts';
import { changedPaths, filesOf, putFiles } from '../../src/lifecycle/misplaced-files.ts';
import { copyVolume } from '../../src/lifecycle/volume.ts';
import type { Volumes } from '../../src/lifecycle/volume.ts';
import { protocolNamed } from '../../src/protocols.ts';
import { DirectedCluster } from '../fixtures/repair/directed-cluster.ts';

const faults = ['removed', 'emptied', 'older'] as const;
type Fault = (typeof faults)[number];

/** A file or folder. The names of some files differ between the members, so such a file is the last that matches. */
type Part = string | RegExp;

/** These parts hold nothing that a member has acknowledged. Every other case must be refused. */
const harmless = /^(?:genesis|journal\/clean|lives (?:removed|older))/u;

function pathOf({ data }: Volumes, part: Part): string {
  if (typeof part === 'string') return `data/${part}`;
  // The last write to a spare segment is its header.
  const isUsed = (path: string): boolean => !path.endsWith('.seg') || (data.medium.newestSync(path)?.from ?? 0) > 0;
  return data.medium.paths().findLast((path) => part.test(path) && isUsed(path)) ?? expect.unreachable(`no ${part}`);
}

class Trial {
  readonly cluster: DirectedCluster;

  constructor(cluster: DirectedCluster) {
    this.cluster = cluster;
  }

  copy({ data, engine }: Volumes): Volumes {
    const { scene } = this.cluster;
    return { data: copyVolume(data, scene.newVolume()), engine: copyVolume(engine, scene.newVolume()) };
  }

  /** Ends all programs, and returns copies of their volumes. */
  async stopped(isClean = false): Promise<Volumes[]> {
    const { cluster } = this;
    if (isClean) await cluster.run(Promise.all(cluster.running.map(({ program }) => program.handle.close())));
    for (const machine of cluster.used) cluster.stop(machine, 'powerOff');
    return cluster.used.map(({ mounted }) => this.copy(mounted));
  }

  async start(): Promise<void> {
    const { cluster } = this;
    for (const machine of cluster.used) cluster.start(Object.assign(machine, { failures: 0 }));
    await cluster.until(() => cluster.used.every(({ program, failures }) => program !== undefined || failures > 0), 50);
  }

  /** Applies a fault to a stopped machine, and returns a function that puts the original back. */
  strike(machine: Machine, part: Part, fault: Fault, older: Volumes): () => void {
    const { data, engine } = machine.mounted;
    if (part === 'engine') {
      machine.mounted = { data, engine: fault === 'older' ? this.copy(older).engine : this.cluster.scene.newVolume() };
      return () => (machine.mounted = { data, engine });
    }
    const path = pathOf(machine.mounted, part);
    const original = filesOf(data.medium, path);
    const emptied = new Map(fault === 'emptied' && !path.endsWith('/') ? [[path, new Uint8Array(0)]] : []);
    putFiles(data.medium, path, fault === 'older' ? filesOf(older.data.medium, path) : emptied);
    if (fault === 'removed') {
      // Writing all files anew drops the folders that have none.
      const rest = filesOf(data.medium, '');
      data.medium.wipe();
      putFiles(data.medium, '', rest);
    }
    return () => putFiles(data.medium, path, original);
  }
}

const common = ['identity', 'lives', 'genesis.json', 'journal/', 'journal/clean', /\.seg$/u];

describe.each([
  ['members', 'raft', {}, [...common, 'snapshots/', /\.snapshot$/u]],
  ['members that were shut down', 'zab', { isClean: true }, ['identity', 'journal/', 'journal/clean', /\.seg$/u]],
  ['a single member', 'multi-paxos', { size: 1, isClean: true }, [...common, 'snapshots/']],
  ['members with engines', 'multi-paxos', { onDisk: true }, ['journal/', 'engine']],
  ['nodes', 'raft', { onNodes: true }, [...common, 'snapshots/', 'replicas/', /replicas.*snapshot$/u]],
  ['nodes with engines', 'zab', { onNodes: true, onDisk: true }, ['engine']],
])('%s', (_, name, setup: { isClean?: boolean; onNodes?: boolean; onDisk?: boolean }, parts) => {
  test('lose nothing when a file or folder is removed, emptied or older', { timeout: 300_000 }, async () => {
    const options = { selfRepair: false, snapshotCount: 3, healAfterMs: undefined };
    const cluster = await DirectedCluster.started({ ...setup, protocol: protocolNamed(name) ?? expect.unreachable(), options });
    const trial = new Trial(cluster);
    const older = await trial.stopped(true);
    await trial.start();
    await cluster.verify();
    for (const list of cluster.lists) for (let i = 0; i < 20; i++) await cluster.run(cluster.clients.append(cluster.at(0), list));
    // These commands make the directory take a snapshot.
    for (let i = 0; i < (setup.onNodes === true ? 4 : 0); i++) {
      await cluster.run(cluster.node(0).createGroup('passing', { machine: 'list' }));
      await cluster.run(cluster.node(0).dropGroup('passing'));
    }
    await cluster.run(cluster.scene.sleep(2000));
    const newest = await trial.stopped(setup.isClean);

    for (const [part, fault] of parts.flatMap((one) => faults.map((each) => [one, each] as const)))
      for (const count of new Set([1, cluster.used.length])) {
        const what = `${part} ${fault} on ${count}`;
        for (const [i, volumes] of newest.entries()) cluster.at(i).mounted = trial.copy(volumes);
        const struck = cluster.used.slice(0, count);
        const undo = struck.map((machine, i) => trial.strike(machine, part, fault, older[i] as Volumes));
        const before = struck.map(({ mounted }) => filesOf(mounted.data.medium, ''));
        await trial.start();
        // An empty snapshot on a node is damage, which fails only its replica.
        const starts = harmless.test(what) || /^\/replicas.* emptied/u.test(what);
        // Only the other members can tell that `lives` is older, so that refusal comes later.
        if (what !== 'lives older on 1')
          expect
            .soft(
              struck.map(({ failures }) => failures === 0),
              what,
            )
            .toEqual(struck.map(() => starts));
        if (!starts)
          for (const [i, { mounted, said }] of struck.entries()) {
            expect.soft(changedPaths(before[i] as never, filesOf(mounted.data.medium, '')), what).toEqual([]);
            expect.soft(said.at(-1), what).toMatch(/identity|lives|journal|snapshot|engine|database/u);
          }
        else await cluster.run(cluster.scene.sleep(3000));
        await trial.stopped();
        for (const putBack of undo) putBack();
        await trial.start();
        // The clients compare each answer with all acknowledged writes. A member that has run without `lives` has made the original stale.
        const read = (machine: Machine) => cluster.scene.until(30_000, () => cluster.clients.read(machine), 500);
        expect
          .soft(await cluster.run(read(cluster.at(what === 'lives removed on 1' ? cluster.used.length - 1 : 0))), what)
          .toBeUndefined();
        await trial.stopped();
      }
  });
});

test.each([
  ['a member', {}],
  ['a member with an engine', { onDisk: true }],
  ['a node with an engine', { onNodes: true, onDisk: true }],
])('%s starts after a crash at any write of its first start', { timeout: 120_000 }, async (_, setup) => {
  for (let changes = 0, hasCrashed = true; hasCrashed; changes++) {
    const cluster = DirectedCluster.created({ ...setup, seed: changes, size: 1, options: { selfRepair: false } });
    const machine = Object.assign(cluster.at(0), { changesLeft: changes });
    cluster.enlist(machine, 'found', []);
    await cluster.run(cluster.scene.sleep(3000));
    hasCrashed = cluster.lines(machine, ['powerOff']).length > 0;
    expect([changes, cluster.lines(machine, ['failed']), machine.program !== undefined]).toEqual([changes, [], true]);
    expect(hasCrashed || changes > 20).toBe(true);
  }
});
