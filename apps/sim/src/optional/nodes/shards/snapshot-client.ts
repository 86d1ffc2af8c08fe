import type { SpaceId } from '@quorate/groups/assembly';
import type { ConsensusError } from '@quorate/interface';
import type { RangeImage, SpaceImage } from '@quorate/shards/internal';
import { drawKinds } from '@quorate/simulator/internal';
import { pick } from '../../../workloads/pick.ts';
import { endOfKeys } from './partition-checks.ts';
import type { ClientSetting, RecordClient } from './record-client.ts';
import type { Found, RecordCall } from './record-history.ts';
import { SnapshotFaults } from './snapshot-faults.ts';

type Setting = Pick<ClientSetting, 'nodes' | 'keys' | 'history'>;

/** Takes snapshots at all nodes and reads them slowly. The history judges each as one transaction that has read every key. */
export class SnapshotClient {
  private readonly setting: Setting;
  private readonly next: () => number;
  private readonly faults: SnapshotFaults;
  private readonly programs: RecordClient[] = [];
  private isResting = false;

  constructor(setting: Setting) {
    this.setting = setting;
    this.next = setting.nodes.scene.world.chance.stream(drawKinds.nodes, 20);
    this.faults = new SnapshotFaults(setting.nodes, setting.keys, this.next);
  }

  attach(program: RecordClient): void {
    this.programs.push(program);
    this.faults.attach(program);
  }

  /** Pauses hide other faults from writers, so most runs have few snapshots, except while their requests are delayed. */
  begin(): void {
    const { world, plan } = this.setting.nodes.scene;
    const share = pick([0.03, 0.1, 0.1, 0.3], this.next());
    const tick = (): void => {
      if (this.isResting) return;
      const timeouts = pick([0.1, 1, 6, 6, 6], this.next());
      if (this.next() < (this.faults.isDelaying ? 0.8 : share)) this.take(timeouts * plan.electionTimeoutMs);
      world.time.at(world.time.nowMs + this.next() * plan.electionTimeoutMs, tick);
    };
    tick();
  }

  rest(): void {
    this.isResting = true;
    this.faults.heal();
  }

  /** Snapshots that were closed, abandoned or lost with their node must all free their pins. */
  leftover(): string | undefined {
    const busy = this.running().find(({ shards }) => shards.snapshots.pins.size + shards.snapshots.open.size > 0);
    return busy && `node ${busy.node.machine.id} still has a snapshot or pins`;
  }

  take(timeoutMs: number): void {
    const { nodes, history } = this.setting;
    const running = this.running();
    const known = [...(nodes.directory?.spaces.values() ?? [])];
    if (running.length === 0 || known.length === 0) return;
    const program = pick(running, this.next());
    const isOfAll = this.isResting || this.next() < 0.6;
    const wanted = isOfAll ? known : [pick(known, this.next())];
    const ids = wanted.map(({ id }) => id);
    const isAbandoned = !this.isResting && this.next() < 0.1;
    const idleTimeoutMs = 2 * nodes.scene.plan.electionTimeoutMs;
    const keys = isOfAll ? [] : ids.map((space) => ({ space, key: '' }));
    program.call({ what: 'snapshot', keys, appends: [], timeoutMs }, (call, until, finish) =>
      program.shards.snapshots.take(isOfAll ? () => true : ids, { ...until, idleTimeoutMs }, (error, taken) => {
        if (taken === undefined) return finish(error, () => {});
        // The moment must lie before this one, however long the reading takes.
        const returned = history.begin(call).call;
        for (const { id, revision } of wanted) {
          const isLive = nodes.directory?.spaces.has(id) === true && nodes.directory.spaces.get(id)?.isDropping !== true;
          if (isLive && !taken.images.some(({ space }) => space.id === id && space.revision >= revision))
            this.violate(call, `it lacks the revision ${revision} of the space ${id}`);
        }
        for (const image of taken.images) this.checkRanges(call, image);
        return this.readAll(program, taken.images, (problem, found) => {
          if (!isAbandoned) taken.close();
          finish(problem, () => {
            nodes.count(isAbandoned ? 'snapshot of spaces abandoned' : 'snapshot of spaces read');
            history.succeeded({ ...call, returned }, this.withAbsent(taken.images, found));
          });
        });
      }),
    );
  }

  private checkRanges(call: RecordCall, { ranges }: SpaceImage): void {
    const [starts, ends] = [ranges.map(({ start }) => start), ranges.map(({ end }) => end)];
    if ([...starts, endOfKeys].join() !== ['', ...ends].join())
      this.violate(call, `its ranges begin at [${starts.join()}] and end at [${ends.join()}]`);
  }

  private readAll(
    { node }: RecordClient,
    images: readonly SpaceImage[],
    done: (error: ConsensusError | undefined, found: readonly Found[]) => void,
  ): void {
    const { host, electionTimeoutMs } = node.context;
    const left = images.flatMap(({ space, ranges }) => ranges.map((range) => ({ space: space.id, range })));
    const found: Found[] = [];
    const delayMs = pick([0, 0, electionTimeoutMs / 5], this.next());
    const read = (space: SpaceId, range: RangeImage, start: string): void =>
      range.readPage(
        { start, end: range.end, isReverse: false, maxEntries: 3, maxBytes: 1024 },
        (error, page) => {
          if (page === undefined) return done(error, found);
          for (const [key, record] of page.entries) found.push({ space, key, ...record });
          return page.next < range.end ? read(space, range, page.next) : void host.at(host.monotonicMs() + delayMs, nextRange);
        },
        { deadlineMs: host.monotonicMs() + 4 * electionTimeoutMs },
      );
    const nextRange = (): void => {
      const first = left.shift();
      if (first === undefined) done(undefined, found);
      else read(first.space, first.range, first.range.start);
    };
    nextRange();
  }

  private withAbsent(images: readonly SpaceImage[], found: readonly Found[]): Found[] {
    return images.flatMap(({ space: { id: space } }) =>
      this.setting.keys.all.map(
        (key) => found.find((one) => one.space === space && one.key === key) ?? { space, key, version: 0, bytes: undefined },
      ),
    );
  }

  private running(): RecordClient[] {
    const { running } = this.setting.nodes;
    return this.programs.filter(({ node }) => running.some(({ context }) => context === node.context));
  }

  private violate({ note }: RecordCall, text: string): void {
    this.setting.nodes.scene.world.ledger.violate('true-outcomes', `${note}: ${text}`);
  }
}
