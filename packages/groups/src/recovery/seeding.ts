import { at, failure, invariant } from '@quorate/interface';
import type { ConsensusError, CoreKind, Failure, Recovery } from '@quorate/interface';
import { Alarm, textOf } from '@quorate/runtime/internal';
import { seedStorage } from '@quorate/replica';
import type { InitialState } from '@quorate/replica';
import { members, refusal } from '../admin/lookups.ts';
import { propose } from '../directory/propose.ts';
import type { GroupRecord } from '../directory/records.ts';
import type { GroupId } from '../identifiers.ts';
import { joinCallbacks } from '../node/join-callbacks.ts';
import type { ControlContext } from '../node/control-context.ts';

/** A new group, and the state that it starts with. */
export interface Seed {
  readonly group: Pick<GroupRecord, 'name' | 'machine' | 'placement'>;
  readonly initial: Omit<InitialState, 'machine' | 'recovery'>;
  readonly recovery: Recovery;
  /** The group that has the name now, and is dropped. */
  readonly replaces?: GroupId;
  /** Limits each command to the directory, but not the writing of the state. */
  readonly timeoutMs: number;
  /** Returns a reason to give up. It is asked between chunks, and for the last time just before the group gets its name. */
  readonly objection: () => ConsensusError | undefined;
}

/** Receives the error of a restore or a revival, or undefined if it has succeeded. A `Failure` is one of the storage or the program. */
export type Seeded = (error: ConsensusError | Failure | undefined) => void;

/**
 * Creates groups that start with a state, each with one voter on this node. The directory reserves the ids, the state is written, and then
 * one command gives the group its name. Until that command nobody can call the group, and after a crash the node's next announcement
 * abandons it, so a group is never seen half-made.
 */
export class Seeding {
  private readonly context: ControlContext;
  private readonly sweeper: Alarm;
  /** The reserved groups that a call is working on. */
  private readonly owned = new Set<GroupId>();
  private reserving = 0;
  private writing = 0;
  private whenIdle: (() => void)[] | undefined;

  constructor(context: ControlContext) {
    this.context = context;
    this.sweeper = new Alarm(context.host, () => this.sweep());
    context.directory.watch((id) => {
      if (id === undefined || context.directory.groups.get(id)?.seeding !== undefined) this.sweepSoon();
    });
  }

  run(seed: Seed, done: Seeded): void {
    const { directory, directoryReplica, self, incarnation, host } = this.context;
    this.reserving++;
    propose(
      directoryReplica,
      { do: 'reserve', ...seed.group, node: self, incarnation },
      host.monotonicMs() + seed.timeoutMs,
      (error, id) => {
        this.reserving--;
        // A reservation has no effect that the caller could see.
        if (error !== undefined) return done(refusal(error.code, textOf(error)));
        const finish: Seeded = (problem) => {
          this.owned.delete(id);
          this.sweepSoon();
          done(problem);
        };
        this.owned.add(id);
        // This callback runs inside the directory's turn.
        return host.endOfTurn(() => {
          const record = directory.groups.get(id);
          const obstacle = this.objection(seed);
          if (obstacle !== undefined || record === undefined)
            return finish(obstacle ?? refusal('E_REMOVED', 'this node has been removed.'));
          return this.write(record, seed, (failed) => {
            const problem = this.objection(seed) ?? failed;
            return problem === undefined ? this.activate(id, seed, finish) : finish(problem);
          });
        });
      },
    );
  }

  /** Calls `done` once nothing is being written any more, so that the storage may be closed. */
  stop(done: () => void): void {
    this.sweeper.stop();
    this.whenIdle ??= [];
    if (this.writing === 0) done();
    else this.whenIdle.push(done);
  }

  private objection(seed: Seed): ConsensusError | undefined {
    return this.whenIdle === undefined
      ? seed.objection()
      : refusal('E_STOPPED', 'this node has stopped. Try again at a running one.');
  }

  private write(record: GroupRecord, seed: Seed, done: Seeded): void {
    const { replicas, options, host } = this.context;
    const { member: self, genesis } = at(record.replicas, 0);
    const state = interruptible(seed.initial.state, () => this.objection(seed));
    this.writing++;
    replicas.seed(
      record,
      (storage, machine, written) => {
        let command;
        try {
          command = machine.recoveryCommand?.(seed.recovery);
        } catch (error) {
          return written(failure('E_STATE_MACHINE', `recoveryCommand of ${machine.name} threw ${String(error)}.`, 70));
        }
        invariant(genesis !== undefined, 'a reserved replica must have a genesis');
        const recovery = command && { ...command, wallMs: seed.recovery.wallMs };
        const initial = { ...seed.initial, state, recovery, machine: { service: '', name: machine.name } };
        return seedStorage(
          storage,
          { core: options.core as CoreKind<never>, genesis, self, crc32: host.crc32, seed: initial },
          written,
        );
      },
      (failed) => {
        done(failed);
        if (--this.writing === 0) for (const resume of this.whenIdle?.splice(0) ?? []) resume();
      },
    );
  }

  private activate(group: GroupId, { replaces, timeoutMs }: Seed, done: Seeded): void {
    const { directory, directoryReplica, requests, host } = this.context;
    const deadlineMs = host.monotonicMs() + timeoutMs;
    propose(directoryReplica, { do: 'activate', group, replaces }, deadlineMs, (error) => {
      if (error !== undefined) return done(error);
      // Once a node has applied this, it neither runs nor calls the old group. One that does not answer learns of it with its next entries.
      const asks = members(this.context).map(
        (node) => (next: () => void) => requests.ask(node.id, 'catch-up', directory.ordinal, deadlineMs, next),
      );
      return joinCallbacks(asks, () => done(undefined));
    });
  }

  private sweepSoon(): void {
    this.sweeper.setIn(this.context.electionTimeoutMs);
  }

  /** Abandons this node's reservations that no call works on: those of failed calls, and those that were applied after a timeout. */
  private sweep(): void {
    const { directory, directoryReplica, self, host, electionTimeoutMs } = this.context;
    for (const { id, seeding, replicas } of directory.groups.values()) {
      if (seeding === undefined || replicas[0]?.node !== self || this.owned.has(id)) continue;
      // The next sweep repeats what fails. While a reservation is in flight, it is not known which group is its own.
      this.sweepSoon();
      if (this.reserving === 0)
        propose(directoryReplica, { do: 'abandon', group: id }, host.monotonicMs() + electionTimeoutMs, () => undefined);
    }
  }
}

function* interruptible(chunks: Iterable<Uint8Array>, objection: () => ConsensusError | undefined): Generator<Uint8Array, void> {
  for (const chunk of chunks) {
    const error = objection();
    if (error !== undefined) throw error;
    yield chunk;
  }
}
