import type { Admin } from '../admin/admin.ts';
import type { Router } from '../calls/router.ts';
import type { GroupRecovery } from '../recovery/recovery.ts';
import type { ControlContext } from './control-context.ts';

/** All parts of a running node. */
export interface NodeContext extends ControlContext {
  readonly router: Router;
  readonly admin: Admin;
  readonly recovery: GroupRecovery;
  /** Adds a step that runs when the node begins to stop, while calls are still routed. Past the deadline it must call `done` at once. */
  beforeStop(step: (deadlineMs: number, done: () => void) => void): void;
}
