import type { ControlContext } from '../node/control-context.ts';
import { GroupAdmin } from './group-admin.ts';
import { list } from './listings.ts';
import type { Listing } from './listings.ts';
import { NodeAdmin } from './node-admin.ts';
import { Waits } from './waits.ts';

/** The operator's calls of one node, in callback form. They work at any node of the cluster. */
export class Admin {
  readonly groups: GroupAdmin;
  readonly nodes: NodeAdmin;
  readonly waits: Waits;
  private readonly context: ControlContext;
  /** True once the node has begun to stop, or has failed. */
  isStopped = false;

  constructor(context: ControlContext) {
    this.context = context;
    this.waits = new Waits(context);
    this.groups = new GroupAdmin(context, this.waits);
    this.nodes = new NodeAdmin(context, this.waits);
  }

  list(deadlineMs: number, done: (listing: Listing) => void): void {
    list(this.context, deadlineMs, done);
  }

  /** Fails the calls that are waiting. */
  stop(): void {
    this.isStopped = true;
    this.waits.stop();
  }
}
