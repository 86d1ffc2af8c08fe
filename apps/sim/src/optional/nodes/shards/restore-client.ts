import type { SpaceId } from '@quorate/groups/assembly';
import { at } from '@quorate/interface';
import type { ConsensusError } from '@quorate/interface';
import { SpaceRestore } from '@quorate/shards/internal';
import { drawKinds } from '@quorate/simulator/internal';
import type { NodeCluster } from '../cluster/node-cluster.ts';
import { pick } from '../../../workloads/pick.ts';
import { copyFrames } from './copy-frames.ts';
import type { SavedCopy } from './copy-frames.ts';
import { encodeCommand } from './list-records.ts';
import type { RecordClient } from './record-client.ts';
import { spaceNames } from './space-operator.ts';

const maxRestores = 3;

type Step = (done: (error: ConsensusError | undefined) => void) => void;

interface Attempt extends SavedCopy {
  readonly program: RecordClient;
  /** The highest version that the first of the saved spaces had issued when the restore began. */
  issued: number;
  /** What the caller knows. */
  outcome: 'filling' | 'publishing' | 'unknown' | 'published' | 'refused';
  /** What is to be done next with spaces that have become visible. */
  check: 'records' | 'write' | 'version' | 'drop';
  busyUntilMs: number;
}

/**
 * In runs that drop a space, it saves the spaces and restores them under other names, often with a crash at some step. The copies
 * must appear together or never, have the saved records, and issue no version again. Then they are dropped.
 */
export class RestoreClient {
  private readonly nodes: NodeCluster;
  private readonly next: () => number;
  private readonly programs: RecordClient[] = [];
  private readonly attempts: Attempt[] = [];
  private readonly injectBug: ((restore: SpaceRestore) => void) | undefined;
  private count = 0;
  private isResting = false;

  constructor(nodes: NodeCluster, injectBug: ((restore: SpaceRestore) => void) | undefined) {
    this.nodes = nodes;
    this.injectBug = injectBug;
    this.next = nodes.scene.world.chance.stream(drawKinds.nodes, 61);
  }

  attach(program: RecordClient): void {
    this.programs.push(program);
  }

  begin(): void {
    const { world, plan } = this.nodes.scene;
    const tick = (): void => {
      if (this.isResting || this.attempts.length >= maxRestores) return;
      this.save();
      world.time.at(world.time.nowMs + plan.electionTimeoutMs, tick);
    };
    if (plan.nodeActions?.some(({ kind }) => kind === 'drop-space') === true) world.time.at(2 * plan.electionTimeoutMs, tick);
  }

  rest(): void {
    this.isResting = true;
  }

  leftover(): string | undefined {
    if ((this.nodes.directory?.hiddenSpaces.size ?? 0) > 0) return 'a restore has left hidden spaces';
    const busy = this.attempts.find((attempt) => this.isRunning(attempt) || this.visible(attempt).length > 0);
    return busy && `the restore of ${at(busy.spaces, 0).name} is ${busy.outcome}, and waits for its check of ${busy.check}`;
  }

  /** One at a time, because partitions are what a run costs. */
  private save(): void {
    const { world, plan } = this.nodes.scene;
    if (this.leftover() !== undefined) return;
    this.atAnyNode((program) => {
      const { host } = program.node.context;
      const until = { deadlineMs: host.monotonicMs() + 4 * plan.electionTimeoutMs };
      program.shards.snapshots.take(
        ({ name }) => spaceNames.some((one) => one === name),
        until,
        (_error, taken) => {
          const [source, wallMs] = [taken?.images[0]?.space.id, host.wallMs()];
          if (taken === undefined || source === undefined) return taken?.close();
          return copyFrames(host, taken.images, `copy ${++this.count} of `, (copy) => {
            taken.close();
            if (copy !== undefined)
              world.time.at(world.time.nowMs + plan.electionTimeoutMs / 2, () => this.restore(copy, source, wallMs));
          });
        },
      );
    });
  }

  private restore(copy: SavedCopy, source: SpaceId, wallMs: number): void {
    const { nemesis, plan } = this.nodes.scene;
    if (this.isResting || this.leftover() !== undefined) return;
    this.atAnyNode((program) => {
      const attempt: Attempt = {
        ...copy,
        program,
        issued: this.highestVersion(source),
        outcome: 'filling',
        check: 'records',
        busyUntilMs: 0,
      };
      const restore = new SpaceRestore(program.shards, { spaces: copy.spaces, wallMs, timeoutMs: 6 * plan.electionTimeoutMs });
      this.injectBug?.(restore);
      if (this.attempts.push(attempt) === 1) this.watch();
      const steps: Step[] = [
        (done) => restore.reserve(done),
        ...copy.slices.map(
          (slice): Step =>
            (done) =>
              restore.fill(slice, done),
        ),
      ];
      const crashAt = pick([-1, -1, -1, 0, steps.length, Math.floor(this.next() * steps.length)], this.next());
      const run = (i: number): void => {
        if (i === crashAt && !this.isResting) {
          this.nodes.count('node stopped during its restore');
          nemesis.later(this.next() * 30, () =>
            nemesis.supervisor.end(program.node.machine, this.next() < 0.5, this.next() * 1000),
          );
        }
        if (i < steps.length)
          return at(
            steps,
            i,
          )((error) => (error === undefined ? run(i + 1) : restore.abandon(() => (attempt.outcome = 'refused'))));
        attempt.outcome = 'publishing';
        return restore.publish((error) => {
          attempt.outcome = error === undefined ? 'published' : error.outcome === 'unknown' ? 'unknown' : 'refused';
          if (error === undefined && attempt.check !== 'drop' && this.visible(attempt).length === 0)
            this.violate(attempt, 'has succeeded, but is not visible');
        });
      };
      run(0);
    });
  }

  private watch(): void {
    const { world, plan } = this.nodes.scene;
    for (const attempt of this.attempts) {
      const ids = this.visible(attempt);
      if (ids.length === 0) continue;
      if (attempt.outcome === 'filling' || attempt.outcome === 'refused')
        this.violate(attempt, `is visible although it is ${attempt.outcome}`);
      if (attempt.check !== 'drop' && ids.length < attempt.spaces.length) this.violate(attempt, 'is visible in part');
      if (world.time.nowMs < attempt.busyUntilMs) continue;
      attempt.busyUntilMs = world.time.nowMs + 3 * plan.electionTimeoutMs;
      this.atAnyNode((program) => this.check(attempt, ids, program));
    }
    world.time.at(world.time.nowMs + plan.electionTimeoutMs / 4, () => this.watch());
  }

  /** Makes the next call of the check. `watch` repeats it if it fails. */
  private check(attempt: Attempt, ids: readonly SpaceId[], { shards: { records, admin, node } }: RecordClient): void {
    const until = { deadlineMs: node.host.monotonicMs() + 2 * node.electionTimeoutMs };
    const { check } = attempt;
    const advance = (to: Attempt['check']): void => {
      if (attempt.check === check) Object.assign(attempt, { check: to, busyUntilMs: 0 });
    };
    if (check === 'drop') {
      for (const { name } of attempt.spaces) admin.drop(name, { ...until, force: false }, () => {});
      return;
    }
    const saved = attempt.slices.flatMap(({ space, slice }) =>
      slice.entries.map(([key, record]) => ({ space: at(ids, space), key, ...record })),
    );
    const written = { space: at(ids, 0), key: '~' };
    if (check === 'write')
      records.transact(
        [{ ...written, ifVersion: undefined, command: encodeCommand('append', 0) }],
        until,
        (error) => error ?? advance('version'),
      );
    else if (check === 'version')
      records.read(written, { until, isLocal: false }, (_error, found) => {
        if (found === undefined) return;
        if (found.version <= attempt.issued)
          this.nodes.scene.world.ledger.violate(
            'rising-versions',
            `${at(attempt.spaces, 0).name} has issued the version ${found.version}, and its source had reached ${attempt.issued}`,
          );
        this.nodes.count('spaces restored');
        advance('drop');
      });
    else if (saved.length === 0) advance('write');
    else
      records.readTogether(
        saved.map(({ space, key }) => ({ space, key })),
        until,
        (_error, found) => {
          if (found === undefined) return;
          const wrong = saved.find(
            ({ version, bytes }, i) => found[i]?.version !== version || found[i].bytes?.join() !== bytes.join(),
          );
          if (wrong !== undefined) this.violate(attempt, `lacks the saved record of ${wrong.key}`);
          advance('write');
        },
      );
  }

  private highestVersion(space: SpaceId): number {
    const groups = this.nodes.directory?.partitionsOf(space) ?? [];
    return Math.max(
      0,
      ...this.running().flatMap(({ shards }) => groups.map(({ id }) => shards.partitions.of(id)?.machine.state.lastVersion ?? 0)),
    );
  }

  private visible({ spaces }: Attempt): SpaceId[] {
    return spaces.flatMap(({ name }) => this.nodes.directory?.spaceNamed(name)?.id ?? []);
  }

  private isRunning({ outcome, program }: Attempt): boolean {
    return (outcome === 'filling' || outcome === 'publishing') && this.running().includes(program);
  }

  private running(): RecordClient[] {
    return this.programs.filter(({ node }) => this.nodes.running.some(({ context }) => context === node.context));
  }

  private atAnyNode(call: (program: RecordClient) => void): void {
    const running = this.running();
    const program = running.length === 0 ? undefined : pick(running, this.next());
    program?.node.machine.process?.input(() => call(program));
  }

  private violate({ spaces }: Attempt, text: string): void {
    this.nodes.scene.world.ledger.violate('true-outcomes', `the restore of ${at(spaces, 0).name} ${text}`);
  }
}
