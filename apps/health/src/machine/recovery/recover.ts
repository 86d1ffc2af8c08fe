import type { Step } from '../step.ts';

/** The first command after a restore from a backup or `--force-new-cluster`. It takes effect at the next one, in `beginStep`. */
export function recover({ state, stamp }: Step, _command: object): undefined {
  state.timeline.scheduleJump(stamp.ordinal);
}
