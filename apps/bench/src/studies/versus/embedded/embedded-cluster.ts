import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { removeTemporary } from '@quorate/storage-file';
import type { Closable } from '../../../measure/child-processes.ts';
import type { Slice } from '../../../report/result/scorecard.ts';
import { freePorts } from '../../../systems/processes/free-ports.ts';
import { cpuClock } from '../scorecard/cpu-clock.ts';
import { untilIdle } from '../scorecard/until-idle.ts';
import { startJsonProcess } from '../json-process.ts';
import { commandBytes, snapshotEntries } from './libraries.ts';
import type { Library } from './libraries.ts';
import type { LoadReply, MemberRequest, MemberSettings, MemberStatus } from './member-requests.ts';

/** How long a cluster may take to elect a leader, or a member to reply. */
const timeoutMs = 30_000;
const pollMs = 10;

interface MemberProcess extends Closable {
  readonly pid: number;
  ask(request: MemberRequest): Promise<unknown>;
}

/** Three processes that each embed one member of a library. */
export class EmbeddedCluster implements Closable {
  readonly pids: readonly number[];
  readonly #cpuSeconds: () => number;
  readonly #name: string;
  readonly #directory: string;
  readonly #members: readonly MemberProcess[];
  readonly #catchUpMs: number;
  #acknowledged = 0;
  #failed = 0;

  /** Starts the processes, with their data in a new folder of `parent`. After a load, followers get `catchUpMs` to apply it. */
  static async start(library: Library, parent: string, catchUpMs: number = timeoutMs): Promise<EmbeddedCluster> {
    const addresses = (await freePorts(3)).map((port) => `127.0.0.1:${port}`);
    return new EmbeddedCluster(library, addresses, mkdtempSync(join(parent, 'embedded-')), catchUpMs);
  }

  private constructor(library: Library, addresses: readonly string[], directory: string, catchUpMs: number) {
    this.#name = library.name;
    this.#directory = directory;
    this.#catchUpMs = catchUpMs;
    const shared = { library: library.id, addresses, commandBytes, snapshotEntries };
    this.#members = addresses.map((_, position) =>
      startMember(library, { ...shared, position, directory: join(directory, `${position}`) }),
    );
    this.pids = this.#members.map(({ pid }) => pid);
    this.#cpuSeconds = cpuClock(this.pids);
  }

  /** Waits for a leader, and returns the version that it reports. */
  async version(): Promise<string> {
    return (await this.#leader()).version;
  }

  /**
   * Loads the leader, and waits for the work that the load leaves behind. Rejects unless every member then has applied each
   * acknowledged command, and no more than were sent.
   */
  async measure(request: MemberRequest): Promise<Slice> {
    const { member } = await this.#leader();
    const before = this.#cpuSeconds();
    const { done, failed, seconds } = (await member.ask(request)) as LoadReply;
    const during = this.#cpuSeconds() - before;
    this.#acknowledged += done;
    this.#failed += failed;
    const late = await untilIdle(this.#cpuSeconds);
    await this.#verify();
    if (done === 0) throw new Error(`${this.#name} completed no command, and ${failed} failed`);
    const cpu = { memberCpuSeconds: during + late.cpuSeconds, lateCpuSeconds: late.cpuSeconds, loadCpuSeconds: 0 };
    return { operations: done, lost: failed, seconds, ...cpu };
  }

  async close(): Promise<void> {
    await Promise.all(this.#members.map((member) => member.close()));
    await removeTemporary(this.#directory);
  }

  async #leader(): Promise<{ readonly member: MemberProcess; readonly version: string }> {
    const statuses = await this.#until(timeoutMs, (all) => all.some(({ leads }) => leads));
    const position = statuses.findIndex(({ leads }) => leads);
    const [member, status] = [this.#members[position], statuses[position]];
    if (member === undefined || status === undefined) throw new Error(`${this.#name} elected no leader`);
    return { member, version: status.version };
  }

  async #verify(): Promise<void> {
    const least = this.#acknowledged;
    const counts = (await this.#until(this.#catchUpMs, (all) => all.every(({ applied }) => applied >= least))).map(
      ({ applied }) => applied,
    );
    if (counts.every((count) => count >= least && count <= least + this.#failed)) return;
    throw new Error(
      `${this.#name} acknowledged ${least} commands and failed ${this.#failed}, but its members applied ${counts.join(', ')}`,
    );
  }

  /** Returns the first statuses that satisfy `isReached`, or the last ones before the timeout. */
  async #until(withinMs: number, isReached: (all: readonly MemberStatus[]) => boolean): Promise<readonly MemberStatus[]> {
    const deadline = performance.now() + withinMs;
    for (;;) {
      const all = (await Promise.all(this.#members.map((member) => member.ask({ inFlight: 0, ms: 0 })))) as MemberStatus[];
      if (isReached(all) || performance.now() >= deadline) return all;
      await pause(pollMs);
    }
  }
}

function startMember({ name, program }: Library, settings: MemberSettings): MemberProcess {
  const member = startJsonProcess(`a member of ${name}`, [...program, JSON.stringify(settings)]);
  return { ...member, ask: (request) => member.ask(request, request.ms + timeoutMs) };
}
