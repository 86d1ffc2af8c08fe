import type { Host } from '@quorate/interface';
import type { Replica } from '@quorate/replica';
import type { Logger } from '@quorate/server/service';
import type { MemoryUsage } from '../machine/memory-budget.ts';
import { recoveryVersion, version3Commands } from '../machine/version-3.ts';

const intervalMs = 1000;
const timeoutMs = 5000;
/**
 * No limit is proposed while the state is smaller than this. The extra command would shift the first session ids and tokens of a
 * new cluster, which existing programs rely on.
 */
const minAnnouncedBytes = 1_048_576;
/** The fraction of the memory limit at which a warning is logged. */
const warningFraction = 0.9;

/** The parts of the member that the announcer uses. */
export interface AnnouncerOptions {
  readonly replica: Pick<Replica, 'submit' | 'status' | 'subscribe'> & Partial<Pick<Replica, 'hooks'>>;
  /** Returns the current memory usage. It is a function because installing a snapshot replaces that object. */
  readonly usage: () => MemoryUsage;
  readonly host: Pick<Host, 'monotonicMs' | 'at' | 'endOfTurn'>;
  readonly logger: Pick<Logger, 'warn'>;
  /** The memory that this member has for the state. */
  readonly stateBytes: number;
}

/**
 * Keeps this member's memory limit up to date in the replicated state. On the leader it also drops the limits of removed members.
 */
export class LimitAnnouncer {
  private readonly options: AnnouncerOptions;
  private readonly unsubscribe: () => void;
  private timer: { cancel(): void } | undefined;
  private isInFlight = false;
  private hasWarned = false;
  private isQuiet = true;
  /** The size at which the state must stay while this member's disk is full. */
  private diskLimitBytes: number | undefined;

  constructor(options: AnnouncerOptions) {
    this.options = options;
    // Check after every batch of events too, because the state can grow a lot between two ticks.
    const check = (): void => {
      if ((this.isQuiet && needsLimit(options.usage())) || this.hasDiskChanged())
        options.host.endOfTurn(() => this.expectGrowth());
    };
    this.unsubscribe = options.replica.subscribe(check, check);
    this.tick();
  }

  /** Proposes the limit now, so that it precedes a large write that could take a small state beyond it. */
  expectGrowth(): void {
    if (!this.isQuiet && !this.hasDiskChanged()) return;
    this.isQuiet = false;
    this.announce();
  }

  close(): void {
    this.timer?.cancel();
    this.unsubscribe();
  }

  private readonly tick = (): void => {
    const { host } = this.options;
    this.timer = host.at(host.monotonicMs() + intervalMs, this.tick);
    this.announce();
    this.warn();
  };

  private hasDiskChanged(): boolean {
    return (this.options.replica.hooks?.disk.isFull === true) !== (this.diskLimitBytes !== undefined);
  }

  private announce(): void {
    const { replica, host } = this.options;
    const usage = this.options.usage();
    const { limits } = usage;
    if (this.isInFlight || (this.isQuiet && !needsLimit(usage))) return;
    if (this.hasDiskChanged())
      this.diskLimitBytes = this.diskLimitBytes === undefined ? Math.max(usage.usedBytes, minAnnouncedBytes) : undefined;
    const stateBytes = Math.min(this.options.stateBytes, this.diskLimitBytes ?? Infinity);
    const { identity, leader, config, machine } = replica.status();
    const self = identity?.member;
    const members = new Set(config.members.map(({ id }) => id));
    if (machine.versionInForce < recoveryVersion || self === undefined || !members.has(self)) return;
    // Only the leader drops limits, because a lagging member may not know all members yet.
    const removed = leader === self ? limits.map(({ member }) => member).filter((member) => !members.has(member)) : [];
    if (removed.length === 0 && limits.some(({ member, bytes }) => member === self && bytes === stateBytes)) return;
    this.isInFlight = true;
    // Errors are ignored: the next tick sees that the limit is still missing, and proposes it again.
    const done = (): void => void (this.isInFlight = false);
    replica.submit(version3Commands.limitMemory(self, stateBytes, removed), host.monotonicMs() + timeoutMs, done, true);
  }

  private warn(): void {
    const { usedBytes, limitBytes, limits } = this.options.usage();
    const isNearlyFull = usedBytes >= warningFraction * limitBytes;
    if (isNearlyFull && !this.hasWarned) {
      const member = limits.find(({ bytes }) => bytes === limitBytes)?.member.toString(16) ?? '';
      const text =
        'the replicated state is near its memory limit. At the limit, writes that add data are refused. Delete znodes, or give the named member more memory, or disk space if its disk is full';
      this.options.logger.warn(text, { member, usedBytes, limitBytes });
    }
    this.hasWarned = isNearlyFull;
  }
}

function needsLimit({ usedBytes, limits }: MemoryUsage): boolean {
  return limits.length > 0 || usedBytes >= minAnnouncedBytes;
}
