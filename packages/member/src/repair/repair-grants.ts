import type { Config, CoreKind, Host, MemberId, MemberInfo } from '@quorate/interface';
import type { WithDefaults } from '@quorate/runtime/internal';
import type { Hello } from '@quorate/runtime';
import { adviceFor, quorumSize } from '@quorate/runtime/internal';
import type { Audience } from '@quorate/runtime/internal';
import type { MemberRequest } from '@quorate/replica';
import { targetRoleOf } from '@quorate/replica/internal';
import type { Contacts, Refusal, RepairCheck, RepairHandler } from '@quorate/replica/internal';
import { isRepairable } from './repair-options.ts';
import type { SelfRepairOptions } from './repair-options.ts';

interface GrantParts {
  readonly self: string;
  readonly options: WithDefaults<SelfRepairOptions>;
  readonly host: Host;
  readonly report: (text: string) => void;
  readonly audience?: Audience | undefined;
  readonly core: Pick<CoreKind<never>, 'votersNeeded'>;
  /** True if this member's own storage is volatile. */
  readonly isVolatile: boolean;
  /** A node's check of its groups. */
  readonly check: RepairCheck | undefined;
}

/** What is known here about the member with one name. */
interface History {
  id: MemberId;
  replacedAtMs?: number;
  grantedId?: MemberId;
  /** The last refusal, and the monotonic times of the first and the last request since the member last ran. */
  waiting?: (Refusal & { readonly firstAtMs: number; readonly lastAtMs: number }) | undefined;
}

/** The healthy side of self-repair: it decides whether a damaged member gets a new id. */
export class RepairGrants {
  private readonly counts: { granted: number; refused: number } = { granted: 0, refused: 0 };
  private readonly parts: GrantParts;
  private histories = new Map<string, History>();
  private contacts: Contacts | undefined;

  constructor(parts: GrantParts) {
    this.parts = parts;
  }

  /** Every member notes replacements, so that the limit holds whichever one is asked, even by a member that has lost its own record. */
  noteMembers({ members }: Config): void {
    const histories = new Map<string, History>();
    for (const { id, name } of members.filter(stays)) {
      const history = this.histories.get(name) ?? { id };
      if (history.id !== id) Object.assign(history, { id, waiting: undefined, replacedAtMs: this.parts.host.monotonicMs() });
      histories.set(name, history);
    }
    this.histories = histories;
  }

  status(): Omit<ReturnType<RepairHandler['status']>, 'own' | 'lastAtMs'> {
    const { host } = this.parts;
    const waiting = [...this.histories.keys()].flatMap((name) => {
      const wait = this.waitOf(name);
      if (wait === undefined) return [];
      return {
        name,
        sinceMs: Math.round(host.wallMs() - host.monotonicMs() + wait.firstAtMs),
        reason: `${wait.code}: ${wait.text}`,
      };
    });
    return { ...this.counts, ...(waiting.length > 0 && { waiting }) };
  }

  /** A member that has stopped asking has died, or was repaired by hand. */
  private waitOf(name: string): History['waiting'] {
    const waiting = this.histories.get(name)?.waiting;
    return waiting && this.parts.host.monotonicMs() - waiting.lastAtMs < (this.contacts?.overdueMs ?? 0) ? waiting : undefined;
  }

  screen(hello: Hello, config: Config, contacts: Contacts): Refusal | undefined {
    this.contacts = contacts;
    const { name, cause } = requestOf(hello);
    const named = config.members.filter((info) => info.name === name);
    // The members of a new cluster ask each other before there is a quorum.
    if (cause === '' && !named.some((info) => hasRun(info, contacts))) return notMember(name);
    if (isRepairable(cause, this.parts.options)) return cause === '' ? this.lostQuorum(named, config) : undefined;
    return {
      code: 'E_PERMISSION',
      text: `${this.parts.self} replaces only members with corrupt data. ${adviceFor(this.parts.audience).allowWiped}.`,
    };
  }

  /** On a disk, the lost data may turn up again, so the asker keeps waiting. Data in memory does not. */
  private lostQuorum(named: readonly MemberInfo[], { voters, next }: Config): Refusal | undefined {
    const { core, isVolatile } = this.parts;
    const needsAll = next === undefined && quorumSize(core, voters.length) >= voters.length;
    if (!isVolatile || !needsAll || !named.some(({ id }) => voters.includes(id))) return undefined;
    const text = `a cluster of ${voters.length} voters needs all of them for every change, so it cannot replace one.`;
    return { code: 'E_MEMBER_WIPED', text };
  }

  decide(hello: Hello, config: Config, contacts: Contacts, done: (step: MemberRequest | Refusal | undefined) => void): void {
    const { name, peerUrls, member } = requestOf(hello);
    this.noteMembers(config);
    const own = config.members.find((info) => stays(info) && info.name === name);
    if (own?.peerUrls.toSorted().join() !== peerUrls.toSorted().join()) return done(notMember(name));
    // A learner that has never run has promised nothing, so a repeated request gets the same one.
    if (own.id !== member && config.learners.includes(own.id) && !hasRun(own, contacts)) {
      this.granted(hello, own.id);
      return done(undefined);
    }
    const refusal = this.refusal(own, member, contacts) ?? otherSwap(own, config, contacts);
    if (refusal !== undefined) return done(refusal);
    // One change adds and removes, because fixed quorum sizes may not fit one voter fewer.
    const withRole = (role: string): (MemberId | { name: string; peerUrls: readonly string[] })[] =>
      config.members
        .filter(({ id }) => targetRoleOf(config, id) === role)
        .map(({ id }) => (id === own.id ? { name, peerUrls } : id));
    const swap = {
      do: 'reconfigure',
      voters: withRole('voter'),
      learners: withRole('learner'),
      expectedConfigId: config.id,
    } as const;
    return this.parts.check === undefined ? done(swap) : this.parts.check(own.id, (problem) => done(problem ?? swap));
  }

  refused(hello: Hello, { code, text }: Refusal): void {
    const { name, cause } = requestOf(hello);
    if (cause === '' && code === 'E_NOT_MEMBER') return;
    this.counts.refused++;
    const history = this.histories.get(name);
    if (history === undefined) return;
    const [last, lastAtMs] = [this.waitOf(name), this.parts.host.monotonicMs()];
    history.waiting = { code, text, firstAtMs: last?.firstAtMs ?? lastAtMs, lastAtMs };
    if (last?.code !== code) this.parts.report(`self-repair: ${name} asks to be replaced, but is refused with ${code}: ${text}`);
  }

  private granted(hello: Hello, id: MemberId): void {
    const { name, cause } = requestOf(hello);
    const history = this.histories.get(name);
    if (history === undefined || history.grantedId === id) return;
    Object.assign(history, { grantedId: id, waiting: undefined });
    this.counts.granted++;
    this.parts.report(`self-repair: ${name} is replaced by member ${id.toString(16)}, because of ${cause || 'an empty storage'}`);
  }

  private refusal({ id, name }: MemberInfo, asker: MemberId, contacts: Contacts): Refusal | undefined {
    const { host, options } = this.parts;
    if (asker !== 0 && asker !== id)
      return {
        code: 'E_MEMBER_EXISTS',
        text: `${name} is member ${id.toString(16)}, but the data is that of member ${asker.toString(16)}.`,
      };
    if (contacts.isLinked(id))
      return { code: 'E_NOT_READY', text: `${name} is still connected. If it runs twice, stop one process.` };
    const text = tooSoon(host.monotonicMs() - (this.histories.get(name)?.replacedAtMs ?? Number.NEGATIVE_INFINITY), options);
    return text === undefined ? undefined : { code: 'E_QUOTA', text };
  }
}

function otherSwap(own: MemberInfo, { members }: Config, contacts: Contacts): Refusal | undefined {
  const isSwapped = (old: MemberInfo): boolean => !stays(old) && members.some((one) => stays(one) && one.name === old.name);
  const swapped = members.find((info) => info.name !== own.name && isSwapped(info) && !contacts.isOverdue(info.id));
  const limit = `It gets ${Math.round(contacts.overdueMs / 1000)} s for that.`;
  return (
    swapped && { code: 'E_CHANGE_IN_PROGRESS', text: `${swapped.name} is being replaced, and must catch up first. ${limit}` }
  );
}

/** Returns why a member that was replaced `agoMs` ago is not replaced again, or undefined if it may be. */
export function tooSoon(agoMs: number, { minIntervalMs }: WithDefaults<SelfRepairOptions>): string | undefined {
  // The wall clock may have been set back.
  if (agoMs < 0 || agoMs >= minIntervalMs) return undefined;
  const minutes = (ms: number): number => Math.ceil(ms / 60_000);
  return `it was already replaced ${minutes(agoMs)} min ago, so its disk may be bad. The next repair is possible in ${minutes(minIntervalMs - agoMs)} min.`;
}

function requestOf({ presence, join }: Hello): { name: string; peerUrls: readonly string[]; cause: string; member: MemberId } {
  return { name: '', peerUrls: [], cause: '', member: 0, ...presence, ...join?.repair };
}

function stays({ becomes }: MemberInfo): boolean {
  return becomes?.leaves !== true;
}

function hasRun({ id, diskId }: MemberInfo, contacts: Contacts): boolean {
  return diskId !== '' || contacts.hasRun(id) || contacts.isLinked(id);
}

function notMember(name: string): Refusal {
  return { code: 'E_NOT_MEMBER', text: `the cluster has no member ${name} with these peer URLs.` };
}
