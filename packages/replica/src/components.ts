/** The part of a component that another one uses. Only the owner can change its fields. */
export type Uses<T, K extends keyof T> = Readonly<Pick<T, K>>;

/** How a member has ended. */
export type Ending = 'stopped' | 'failed';

/** What a component may have besides its own methods. {@link Components} finds and uses each of these. */
export interface Component {
  /** Returns when the component needs a turn, or Infinity. It is called in every turn. */
  nextDeadlineMs?(now: number): number;
  /** The same for a component of the `ControlPlane`. It is read only after a visit, so it costs a command nothing. */
  readonly controlDeadlineMs?: number;
  /** True while a component of the control plane waits for the progress of commands, and must be visited in every turn. */
  readonly isWaiting?: boolean;
  /** Ends timers and background work, because the member has stopped or failed. */
  stop?(): void;
  /** Fails every call that still waits, after all components have stopped. */
  giveUpAll?(how: Ending): void;
}

/** Does for all components of a member what does not depend on their order. */
export class Components {
  private readonly all: readonly Component[];
  private readonly timed: readonly Component[];
  private readonly controlling: readonly Component[];

  constructor(all: readonly ((object & Component) | undefined)[]) {
    this.all = all.filter((one) => one !== undefined);
    this.timed = this.all.filter((one) => 'nextDeadlineMs' in one);
    this.controlling = this.all.filter((one) => 'controlDeadlineMs' in one || 'isWaiting' in one);
  }

  nextDeadlineMs(now: number): number {
    let earliestMs = Number.POSITIVE_INFINITY;
    for (const one of this.timed) earliestMs = Math.min(earliestMs, one.nextDeadlineMs?.(now) ?? earliestMs);
    return earliestMs;
  }

  get controlDeadlineMs(): number {
    let earliestMs = Number.POSITIVE_INFINITY;
    for (const one of this.controlling) earliestMs = Math.min(earliestMs, one.controlDeadlineMs ?? earliestMs);
    return earliestMs;
  }

  get isWaiting(): boolean {
    return this.controlling.some((one) => one.isWaiting === true);
  }

  /** The callers come last, because their callbacks may throw. */
  end(how: Ending): void {
    for (const one of this.all) one.stop?.();
    for (const one of this.all) one.giveUpAll?.(how);
  }
}
