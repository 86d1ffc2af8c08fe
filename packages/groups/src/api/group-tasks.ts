import type { Leadership, StopSignalOptions } from '@quorate/member';
import { LeaderTasks, TimeSlices } from '@quorate/member/internal';
import type { CancelSignal, ReplicaHooks } from '@quorate/replica';
import { sharedUserTime } from '@quorate/replica/internal';
import type { NodeContext } from '../node/node-context.ts';
import type { HostedReplica } from '../replicas/hosted-replica.ts';

type TenureListener = Parameters<ReplicaHooks['onTenure']>[0];

/** One `whileLeader` call, and the replica whose tenures it follows. */
interface Follower {
  readonly listener: TenureListener;
  hosted: HostedReplica | undefined;
  unlisten: (() => void) | undefined;
}

/** Runs the `whileLeader` tasks of a node. A task follows its group's name, while replicas of that name come and go. */
export class GroupTasks {
  private readonly context: NodeContext;
  private readonly followers = new Map<string, Set<Follower>>();
  private readonly running = new Set<LeaderTasks>();
  private readonly leaders = new WeakMap<CancelSignal, HostedReplica>();
  /** True once the program has closed the node. */
  isClosed = false;
  /** These run the functions of reads and the loops of watchers, for all groups of the node. */
  readonly reads: TimeSlices;
  readonly watchers: TimeSlices;

  constructor(context: NodeContext) {
    this.context = context;
    const { budget } = sharedUserTime(context.shared, context.host);
    this.reads = new TimeSlices(budget, 'reads');
    this.watchers = new TimeSlices(budget, 'watchers');
    context.replicas.watch((hosted, { type }) => {
      if (type !== 'started') return;
      for (const follower of this.followers.get(hosted.description.name) ?? []) this.attach(follower, hosted);
    });
  }

  async run(name: string, task: (leadership: Leadership) => unknown, options: StopSignalOptions | undefined): Promise<void> {
    const tasks = new LeaderTasks({
      onTenure: (listener) => this.follow(name, listener),
      logError: (text) => this.context.log('error', text, name),
    });
    if (this.isClosed) tasks.close();
    this.running.add(tasks);
    try {
      await tasks.run(task, options);
    } finally {
      this.running.delete(tasks);
    }
  }

  /** Returns the replica for whose tenure a task was given this signal. */
  replicaOf(signal: CancelSignal | undefined): HostedReplica | undefined {
    return signal ? this.leaders.get(signal) : undefined;
  }

  /** Stops all tasks for good. */
  close(): void {
    this.isClosed = true;
    for (const tasks of this.running) tasks.close();
    this.watchers.release();
  }

  private follow(name: string, listener: TenureListener): () => void {
    const { directory, replicas } = this.context;
    const follower: Follower = { listener, hosted: undefined, unlisten: undefined };
    const followers = this.followers.get(name) ?? new Set();
    this.followers.set(name, followers.add(follower));
    const group = directory.named(name);
    const hosted = group && replicas.of(group.id);
    if (hosted !== undefined) this.attach(follower, hosted);
    return () => {
      follower.unlisten?.();
      if (followers.delete(follower) && followers.size === 0) this.followers.delete(name);
    };
  }

  private attach(follower: Follower, hosted: HostedReplica): void {
    // Member ids only rise, so the replica with the higher one replaces the other.
    if (hosted.member <= (follower.hosted?.member ?? 0)) return;
    follower.unlisten?.();
    follower.listener(undefined);
    follower.hosted = hosted;
    follower.unlisten = hosted.replica?.hooks.onTenure((token, fence) =>
      follower.listener(token, (signal) => {
        fence?.(signal);
        this.leaders.set(signal, hosted);
      }),
    );
  }
}
