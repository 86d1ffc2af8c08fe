import { forgetRoles } from '../redis/forget-roles.ts';
import type { Step } from '../step.ts';

/**
 * The first command after a restore from a backup or `--force-new-cluster`. It takes effect at the next one, in `beginStep`. Its
 * time is that of the backup, which the state records from version 2.
 */
export function recover(step: Step, _command: object): void {
  const { state, stamp } = step;
  if ((stamp.version ?? 1) < 2) return state.timeline.scheduleJump(stamp.ordinal, undefined);
  // The entry that activates version 2 precedes this command, and has taken the first of the lost indexes.
  state.timeline.scheduleJump(stamp.ordinal - 1, stamp.wallMs);
  forgetRoles(step);
}
