import { failure, invariant, isFailure, lostData } from '@quorate/interface';
import type { Config, CoreKind, Failure, RepairRecord, StateMachine, Transport } from '@quorate/interface';
import type { WithDefaults } from '@quorate/runtime/internal';
import { adviceFor, defaultGraceMs, factOf } from '@quorate/runtime/internal';
import type { Advice } from '@quorate/runtime/internal';
import { engineKey } from '@quorate/replica/internal';
import type { RepairCheck, RepairHandler } from '@quorate/replica/internal';
import { pause, withAsker } from '../bootstrap/ask-to-join.ts';
import type { AssignedIdentity } from '../bootstrap/join-cluster.ts';
import type { IdentityRequest } from '../bootstrap/member-identity.ts';
import { newDiskId } from '../bootstrap/member-ids.ts';
import { readStored, unsupported } from '../bootstrap/stored-member.ts';
import { engineResult } from '../engine/engine-result.ts';
import { warnOfHang } from '../engine/warn-of-hang.ts';
import { askForRepair } from './ask-for-repair.ts';
import { findDamage } from './find-damage.ts';
import { readKnownCluster } from './known-cluster.ts';
import { RepairGrants, tooSoon } from './repair-grants.ts';
import { isRepairable, resolveRepairOptions } from './repair-options.ts';
import type { SelfRepairOptions } from './repair-options.ts';
import { noRepairs, readRepairRecord, writeRepairRecord } from './repair-record.ts';

/** What self-repair needs to know about the program, besides the member's identity request. */
export interface RepairSetup {
  readonly options: true | SelfRepairOptions;
  readonly core: Pick<CoreKind<never>, 'protocol' | 'formatVersion' | 'abilities' | 'votersNeeded'>;
  readonly service: string;
  readonly stateMachine: Pick<StateMachine, 'name' | 'version' | 'durable'>;
  /** Creates a transport that only dials. */
  readonly dial: () => Promise<Transport | Failure>;
  readonly check?: RepairCheck | undefined;
  readonly isCanceled?: (() => boolean) | undefined;
}

const roomRetryMs = 1000;
const byHand =
  'If you mend the data yourself while it waits, stop this member and delete the file "repair" in its data directory.';

type Pending = NonNullable<RepairRecord['pending']>;

/**
 * The self-repair of one start of a member. Each step is durable before the next: the damage is recorded, so that the old id does not start
 * again; the cluster commits a learner in its place; the old data is set aside, and the engine cleared; and the new identity is recorded. After a crash the member asks
 * again, gets the same learner, and goes on.
 */
export class SelfRepair {
  /** Serves the requests of other members. */
  readonly handler: RepairHandler;
  private readonly request: IdentityRequest;
  private readonly setup: RepairSetup;
  private readonly options: WithDefaults<SelfRepairOptions>;
  private readonly grants: RepairGrants;
  private record = noRepairs;
  /** True if the storage holds a pending repair that was dropped. */
  private isOutdated = false;
  /** True if the last write of the record has failed. */
  private isUnsaved = false;
  private missingBytes: number | undefined;
  private hasPutOff = false;

  constructor(request: IdentityRequest, setup: RepairSetup) {
    const { name: self, host, report, token, audience } = request;
    const options = resolveRepairOptions(setup.options);
    const { core, check } = setup;
    const isVolatile = request.storage.isVolatile === true;
    const grants = new RepairGrants({ self, options, host, report, audience, check, core, isVolatile });
    this.request = request;
    this.setup = setup;
    this.options = options;
    this.grants = grants;
    this.handler = {
      token,
      replacesWiped: options.wiped,
      status: () => ({ own: this.record.count, lastAtMs: this.record.lastAtMs, ...grants.status() }),
      noteProgress: (hasCaughtUp) => this.noteProgress(hasCaughtUp),
      mayStop: () => this.mayStop(),
      screen: (...given) => grants.screen(...given),
      decide: (...given) => grants.decide(...given),
      refused: (...given) => grants.refused(...given),
    };
  }

  /** Has the member replaced if that is due, before its identity is resolved. With `examines`, it reads all data to find out. */
  async prepare({
    examines,
    isForced,
  }: {
    readonly examines: boolean;
    readonly isForced: boolean;
  }): Promise<Failure | undefined> {
    const { storage, checks } = this.request;
    const { protocol, abilities } = this.setup.core;
    if (!abilities.reconfigure)
      return failure('E_USAGE', `self-repair needs membership changes, which ${protocol} does not support.`, 64);
    const record =
      unsupported('self-repair', storage, 'readRepair', 'writeRepair', 'setAside') ?? (await readRepairRecord(storage));
    if (isFailure(record)) return record;
    // A repair is dropped if the options no longer allow it.
    const { pending, ...rest } = record;
    this.record = pending !== undefined && isRepairable(pending.code, this.options) && !isForced ? record : rest;
    this.isOutdated = pending !== this.record.pending;
    // A forced start is for a cluster that has no quorum to ask.
    if (isForced) return undefined;
    const stored = await readStored(storage, checks);
    if (this.record.pending === undefined) {
      const damage = isFailure(stored)
        ? stored
        : examines && stored.owner !== undefined
          ? await this.examine(stored.owner)
          : undefined;
      if (damage !== undefined) await this.noteFailure(damage);
    }
    const urls = this.urlsToAsk(isFailure(stored) ? undefined : stored.genesis);
    if (this.record.pending !== undefined) return this.repair(this.record.pending, urls);
    const isEmpty = !isFailure(stored) && stored.owner === undefined && record.assigned === undefined;
    if (!isEmpty || !this.options.wiped || urls.length === 0) return undefined;
    const answer = await this.ask(undefined, urls);
    if (typeof answer === 'string')
      return storage.isVolatile === true
        ? cannotRejoin(answer, adviceFor(this.request.audience))
        : refusal({ code: 'E_MEMBER_WIPED', text: 'this member has lost its data.' }, answer);
    return answer === undefined || isFailure(answer) ? answer : this.adopt(answer);
  }

  /** True if a failure with this code calls for a repair. */
  covers({ code }: Failure): boolean {
    return isRepairable(code, this.options);
  }

  /** Records a failure that calls for a repair, which the next `prepare` then carries out. Returns false if it has not. */
  async noteFailure(failed: Failure): Promise<boolean> {
    const { storage, host } = this.request;
    // A volatile storage would lose the record, so that a service would begin the same start again and again.
    if (!this.covers(failed) || storage.isVolatile === true) return false;
    // The identity in a wiped storage is made up from the options, and says nothing about the member.
    const stored = failed.code === 'E_MEMBER_WIPED' ? undefined : await readStored(storage);
    const { member = 0, clusterId = '' } = (isFailure(stored) ? undefined : stored?.owner) ?? {};
    const { assigned: _, ...lasting } = this.record;
    const pending = { code: failed.code, text: factOf(failed), atMs: Math.floor(host.wallMs()), member, clusterId };
    return this.save({ ...lasting, pending });
  }

  /** Must be given the running member's configuration, at its start and after each change. */
  noteMembers(config: Config): void {
    this.grants.noteMembers(config);
    const { assigned, ...lasting } = this.record;
    const peerUrls = this.othersIn(config.members);
    if (this.isOutdated || assigned !== undefined || peerUrls.join() !== lasting.peerUrls.join())
      void this.save({ ...lasting, peerUrls });
  }

  /** Must be given the id of the cluster's history, at the start and once the id is stored. */
  noteHistory(history: string): void {
    if (history !== this.record.history) void this.save({ ...this.record, history });
  }

  /** The old data may be deleted by a later repair only once this member has copied everything. */
  private noteProgress(hasCaughtUp: boolean): boolean {
    const { lastCopy, ...rest } = this.record;
    if (lastCopy === undefined) return false;
    if (!hasCaughtUp || this.setup.check?.isHealed?.() === false) return true;
    // Until the record is durable, a crash would make the next repair take that folder for the last whole copy.
    void this.save(rest).then(
      (isSaved) => isSaved && this.request.report(`self-repair: all data has been copied, so damaged-${lastCopy} may be deleted`),
    );
    return false;
  }

  /** The room is measured in the background, so the first answer is no. */
  private mayStop(): boolean {
    const { storage, host, report } = this.request;
    if (storage.missingRoom === undefined) this.missingBytes = 0;
    else storage.missingRoom(Math.floor(host.wallMs()), (bytes) => (this.missingBytes = bytes));
    const obstacle =
      this.tooSoon() ?? ((this.missingBytes ?? 0) > 0 ? 'the disk has no room for a second copy of the data.' : undefined);
    if (obstacle !== undefined && !this.hasPutOff)
      report(`self-repair: this member keeps serving with its damage, because ${obstacle}`);
    this.hasPutOff ||= obstacle !== undefined;
    return obstacle === undefined && this.missingBytes === 0;
  }

  private tooSoon(): string | undefined {
    const { count, lastAtMs } = this.record;
    return count > 0 ? tooSoon(this.request.host.wallMs() - lastAtMs, this.options) : undefined;
  }

  /** Waits until the disk has room for a second copy, before the cluster gives up the old id. Resolves with the reason if it gives up. */
  private async awaitRoom(label: number, deadlineMs: number): Promise<string | undefined> {
    const { storage, host, report } = this.request;
    for (let isFirst = true; ; isFirst = false) {
      const bytes = await new Promise<number>((resolve) =>
        storage.missingRoom ? storage.missingRoom(label, resolve) : resolve(0),
      );
      if (bytes === 0) return undefined;
      const text = `the disk has no room for a second copy of the data. Free ${Math.ceil(bytes / 2 ** 20)} MiB, or move the folders in the data directory to another disk.`;
      if (host.monotonicMs() >= deadlineMs || this.setup.isCanceled?.() === true) return text;
      if (isFirst) report(`self-repair: waiting, because ${text}`);
      await pause(host, roomRetryMs);
    }
  }

  private examine({
    clusterId,
    member,
    name,
  }: {
    clusterId: string;
    member: number;
    name: string;
  }): Promise<Failure | undefined> {
    const { core, service, stateMachine } = this.setup;
    const { protocol, formatVersion } = core;
    const machine = { service, name: stateMachine.name };
    const expected = { clusterId, member, name, protocol, formatVersion, machine, newDiskId: newDiskId(this.request.host) };
    return findDamage(this.request.storage, expected, stateMachine, this.request);
  }

  private async repair(pending: Pending, urls: readonly string[]): Promise<Failure | undefined> {
    const { storage, host, report } = this.request;
    const { code, text, atMs } = pending;
    const obstacle = this.tooSoon();
    if (obstacle !== undefined) return refusal(pending, `${obstacle} ${byHand}`);
    if (urls.length === 0) return refusal(pending, `${adviceFor(this.request.audience).nobodyToAsk}.`);
    report(`self-repair: asking the other members to replace this one, because of ${code}: ${text} ${byHand}`);
    const deadlineMs = host.monotonicMs() + this.options.timeoutMs;
    const lack = await this.awaitRoom(atMs, deadlineMs);
    if (lack !== undefined) return refusal(pending, lack);
    // Without the record, a start after the data is set aside would take the empty directory for that of a founder.
    const unsaved = this.isUnsaved ? await writeRepairRecord(storage, this.record) : undefined;
    if (unsaved !== undefined) return unsaved;
    const answer = await this.ask(pending, urls, deadlineMs);
    invariant(answer !== undefined, 'a request for a known damage has an answer');
    if (typeof answer === 'string') return refusal(pending, answer);
    if (isFailure(answer)) return answer;
    const problem = await new Promise<Failure | undefined>((resolve) => storage.setAside?.(atMs, resolve));
    if (problem !== undefined) return problem;
    report(`self-repair: the old data is kept as damaged-${atMs}`);
    return this.adopt(answer, this.record.lastCopy ?? atMs);
  }

  private async ask(
    pending: Pending | undefined,
    urls: readonly string[],
    deadlineMs = this.request.host.monotonicMs() + this.options.timeoutMs,
  ): Promise<AssignedIdentity | string | Failure | undefined> {
    const { request, setup } = this;
    const { host, report } = request;
    const { core, service, stateMachine, isCanceled = () => false } = setup;
    const repair = { cause: pending?.code ?? '', member: pending?.member ?? 0, clusterId: pending?.clusterId ?? '', service };
    // The identity in a wiped storage is made up from the options, and says nothing about the cluster.
    const isEmpty = pending === undefined || pending.code === 'E_MEMBER_WIPED';
    const known = isEmpty ? undefined : await readKnownCluster(request.storage, this.record);
    if (isFailure(known)) return known;
    const transport = await setup.dial();
    if (isFailure(transport)) return transport;
    const isBrief = pending === undefined && request.storage.isVolatile === true;
    const helloMs = isBrief ? defaultGraceMs(request.electionTimeoutMs) : undefined;
    return withAsker(request, { urls, protocol: core.protocol, stateMachine, repair, known }, transport, (ask) =>
      askForRepair({ host, urls, deadlineMs, helloMs, isTentative: pending === undefined, isCanceled, report }, ask),
    );
  }

  private async adopt({ history, ...assigned }: AssignedIdentity, lastCopy = this.record.lastCopy): Promise<Failure | undefined> {
    const { storage, host, report } = this.request;
    const { durable } = this.setup.stateMachine;
    const timer = durable && warnOfHang('clear', this.request);
    const uncleared = durable && (await engineResult((done) => durable.clear(engineKey(assigned.self, false), done)));
    timer?.cancel();
    if (uncleared !== undefined) return uncleared;
    const peerUrls = this.othersIn(assigned.genesis.members);
    this.record = {
      count: this.record.count + 1,
      lastAtMs: host.wallMs(),
      peerUrls,
      // An earlier release takes each field of `assigned` for an option, so the history stays outside.
      history,
      assigned,
      ...(lastCopy !== undefined && { lastCopy }),
    };
    const problem = await writeRepairRecord(storage, this.record);
    if (problem === undefined)
      report(`self-repair: this is now member ${assigned.self.toString(16)}, which copies the data from the others`);
    return problem;
  }

  private async save(record: RepairRecord): Promise<boolean> {
    this.record = record;
    this.isOutdated = false;
    const problem = await writeRepairRecord(this.request.storage, record);
    this.isUnsaved = problem !== undefined;
    if (problem !== undefined)
      this.request.report(`self-repair: cannot write the record of repairs: ${problem.code}: ${problem.text}`);
    return problem === undefined;
  }

  /** The options may name members that have moved since the record was written, so both count. */
  private urlsToAsk(genesis: Config | undefined): readonly string[] {
    const { cluster, join, peerUrls } = this.request;
    const given = [...this.othersIn(cluster), ...(join?.urls ?? [])];
    const known = this.record.peerUrls.length > 0 ? this.record.peerUrls : this.othersIn(genesis?.members ?? []);
    return [...new Set([...known, ...given])].filter((url) => !peerUrls.includes(url));
  }

  private othersIn(members: readonly { readonly name: string; readonly peerUrls: readonly string[] }[]): string[] {
    return [...new Set(members.filter(({ name }) => name !== this.request.name).flatMap(({ peerUrls }) => peerUrls))];
  }
}

function refusal({ code, text }: Pick<Failure, 'code' | 'text'>, why: string): Failure {
  return lostData(code, `${text} Self-repair is not possible: ${why}`);
}

function cannotRejoin(why: string, { restartAll }: Advice): Failure {
  const fact = `this member keeps its data in memory, so it has restarted empty, and the others cannot take it back: ${why}`;
  const advice = `To go on, ${restartAll}. To survive a restart, use the file storage, or run at least three members and restart one only when all are ready.`;
  return failure('E_MEMBER_WIPED', { fact, advice }, 65);
}
