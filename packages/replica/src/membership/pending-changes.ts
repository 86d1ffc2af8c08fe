import type { Config, MemberId, MemberInfo } from '@quorate/interface';
import type { PendingChange } from '../replica-status.ts';
import { memberName } from './member-name.ts';
import type { MembershipParts } from './membership-parts.ts';
import { predecessorOf, successorOf } from './same-address.ts';
import { demotedVoters, targetRoleOf } from './steps.ts';

/** The deadline of a change, and the time after which it is worth a line in the log, in election timeouts. */
const overdueTimeouts = 60;
const slowTimeouts = 3;

/**
 * Supervises the unfinished changes that the configuration records. Every member keeps their times, so a new leader does not extend a
 * deadline. An overdue change is not undone, because its member may only be down, and could not return to a removed id.
 */
export class PendingChanges<M> {
  readonly overdueMs: number;
  /** Why this member, as the leader, cannot take the step that is due. */
  refusal: string | undefined;
  private readonly parts: MembershipParts<M>;
  private readonly slowMs: number;
  private noted: Config | undefined;
  private times = new Map<MemberId, { readonly atMs: number; readonly wallMs: number; logged?: string }>();

  constructor(parts: MembershipParts<M>, timeoutMs: number) {
    this.parts = parts;
    this.overdueMs = overdueTimeouts * timeoutMs;
    this.slowMs = slowTimeouts * timeoutMs;
  }

  /** Notes when each change began. A repair keeps its time if its new member is replaced in turn. */
  note(): Config {
    const { member, roster } = this.parts;
    const { config } = roster;
    if (config === this.noted) return config;
    // The members of one request must have equal times.
    const now = { atMs: member.now(), wallMs: member.options.host.wallMs() };
    const timeOf = (id: MemberId): { atMs: number; wallMs: number } => ({
      ...(this.times.get(id) ?? this.times.get(predecessorOf(config, id) ?? 0) ?? now),
    });
    this.times = new Map(config.members.filter(({ becomes }) => becomes !== undefined).map(({ id }) => [id, timeOf(id)]));
    this.noted = config;
    return config;
  }

  /** Returns for how long a member's change has been pending, or 0. */
  ageMs(id: MemberId): number {
    this.note();
    const now = this.parts.member.now();
    return now - (this.times.get(id)?.atMs ?? now);
  }

  readonly isOverdue = (id: MemberId): boolean => this.ageMs(id) >= this.overdueMs;

  /** True if an overdue member is not connected either. A connected member may merely have much to copy. */
  readonly isAbandoned = (id: MemberId): boolean =>
    this.isOverdue(id) && id !== this.parts.member.options.self && this.parts.links.linkOf(id) === undefined;

  /** True if `blocker` is overdue and belongs to an earlier request than `id`, which therefore need not wait for it. */
  readonly mayPass = (id: MemberId, blocker: MemberId): boolean =>
    this.isOverdue(blocker) && (this.times.get(id)?.atMs ?? 0) > (this.times.get(blocker)?.atMs ?? 0);

  list(): PendingChange[] {
    const config = this.note();
    return config.members.flatMap((info): PendingChange | [] => {
      const { id } = info;
      const sinceMs = this.times.get(id)?.wallMs;
      if (sinceMs === undefined || successorOf(config, id) !== undefined) return [];
      const joins = predecessorOf(config, id) === undefined ? 'join' : 'repair';
      const kind = info.becomes?.votes === true ? joins : 'leave';
      const waitsFor = this.waitsFor(config, info);
      return { kind, id, name: memberName(config, id), sinceMs, isOverdue: this.isOverdue(id), waitsFor };
    });
  }

  /** Logs each slow change, or only that of one member, whenever it has another cause or becomes overdue. */
  log(only?: MemberId): void {
    for (const { kind, id, name, isOverdue, waitsFor } of this.list()) {
      const time = this.times.get(id);
      const subject = { repair: `the repair of ${name}`, join: `the vote of ${name}`, leave: `the departure of ${name}` }[kind];
      const text = `membership: ${subject} ${isOverdue ? 'is overdue, and ' : ''}waits for ${waitsFor}`;
      if (time === undefined || time.logged === text || id !== (only ?? id) || this.ageMs(id) < this.slowMs) continue;
      time.logged = text;
      this.parts.member.log(isOverdue ? 'warn' : 'info', text);
    }
  }

  private waitsFor(config: Config, { id, becomes }: MemberInfo): string {
    const { member, links } = this.parts;
    if (member.leader === undefined) return 'a leader. Start the members that are down.';
    const isAlone = predecessorOf(config, id) !== undefined || (becomes?.votes === true && demotedVoters(config).length === 0);
    const awaited = isAlone ? [id] : config.learners.filter((one) => targetRoleOf(config, one) === 'voter');
    const absent = awaited.filter((one) => one !== member.options.self && links.linkOf(one) === undefined);
    const names = (ids: readonly MemberId[]): string => ids.map((one) => memberName(config, one)).join(', ');
    if (absent.length > 0) return `${names(absent)} to connect. Start or remove ${absent.length > 1 ? 'each of them' : 'it'}.`;
    if (member.leading && this.refusal !== undefined) return `a quorum: ${this.refusal}`;
    return awaited.length === 0 ? 'the leader to commit it.' : `${names(awaited)} to catch up with the leader.`;
  }
}
