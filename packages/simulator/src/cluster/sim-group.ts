import { at } from '@quorate/interface';
import type { Config, CoreKind, JournalBatch, MemberId, StateMachine } from '@quorate/interface';
import { createReplica, defaultReplicaLimits } from '@quorate/replica';
import { checkWakeUps } from '@quorate/replica/internal';
import type { Replica, ReplicaEvent, ReplicaLimits, ReplicaOptions } from '@quorate/replica';
import { boundedMemory } from '../invariants/bounded-memory.ts';
import { failStop } from '../invariants/fail-stop.ts';
import { groupInvariants } from '../invariants/group-invariants.ts';
import { ConfigHistory } from '../recording/config-history.ts';
import { Ledger } from '../recording/ledger.ts';
import type { MemberRecord } from '../recording/ledger.ts';
import type { ProcessEnd } from '../recording/observer.ts';
import { recordingCore } from '../recording/recording-core.ts';
import { recordingMachine } from '../recording/recording-machine.ts';
import { recordingStorage } from '../recording/recording-storage.ts';
import type { SimulationContext } from '../simulation.ts';
import type { SimMember } from './sim-member.ts';

/** The arguments of a {@link SimGroup}. */
export interface GroupSetup {
  /** The group's name in violations and traces. */
  readonly name: string;
  readonly genesis: Config;
  /** For a restored group: the batch that was written to the journal of its only voter before that started. */
  readonly seed?: JournalBatch | undefined;
  /** True if one log entry may replace all voters. */
  readonly changesAtOnce: boolean;
  /** Returns true for a command whose bytes no other call sends, and which so must not be applied twice. Default: all commands. */
  readonly isUnique?: (command: Uint8Array) => boolean;
  /** True if the member's state machine was made to throw, so that it may fail with `E_STATE_MACHINE`. */
  readonly isBroken: (member: MemberId) => boolean;
  /** Called when a member fails with `E_VERSION`. Returns true if its machine runs an old release. Default: false. */
  readonly isOutdated?: (member: MemberId) => boolean;
}

/** The newest start of a member. */
interface Start {
  readonly machine: SimMember;
  readonly stateMachine: StateMachine;
  readonly checkQueues: () => void;
}

/** Groups are short, so their states are compared more often than those of a cluster of one group. */
const hashEvery = 8;

/**
 * A consensus group whose members have no machines of their own, but run on those of the cluster. It has its own ledger, with the
 * invariants that hold under every protocol.
 */
export class SimGroup {
  readonly ledger: Ledger;
  readonly configs: ConfigHistory;
  private readonly scene: SimulationContext;
  private readonly setup: GroupSetup;
  private readonly starts = new Map<MemberId, Start>();

  constructor(scene: SimulationContext, setup: GroupSetup) {
    const { world, nemesis } = (this.scene = scene);
    const { name, genesis, seed, changesAtOnce, isUnique = () => true } = (this.setup = setup);
    const ledger = (this.ledger = world.ledger.addGroup(name));
    this.configs = new ConfigHistory(ledger, genesis);
    if (seed !== undefined) {
      const { latest, durable } = ledger.member(at(genesis.voters, 0));
      for (const log of [latest, durable]) log.apply(seed);
      // No leader of this group has proposed those entries.
      while (ledger.committedTo < seed.commit) ledger.committed.push(undefined);
    }
    const hashOf = (id: MemberId): number => this.starts.get(id)?.stateMachine.stateHash?.() ?? 0;
    ledger.add({
      drained: ({ id }) => this.starts.get(id)?.checkQueues(),
      durable: ({ id }) => {
        const machine = this.machineOf(id);
        if (machine !== undefined) machine.record.sequence = machine.parts?.storage.journal.sequence ?? 0;
      },
    });
    ledger.add(failStop(ledger, (id, code) => nemesis.mayFail(this.machineOf(id)?.id ?? 0, code)));
    const facts = { crc32: world.crc32, genesis, changesAtOnce, isUnique, hashEvery, hashOf };
    for (const observer of groupInvariants(ledger, facts)) ledger.add(observer);
    world.ledger.add({
      struck: () => this.noteDamage(),
      ended: ({ id }, end) => this.machineEnded(id, end),
    });
  }

  /** Returns the machine on which a member has run, if it has. */
  machineOf(member: MemberId): SimMember | undefined {
    return this.starts.get(member)?.machine;
  }

  /** Creates a replica that the ledger records. `wrapCore` gets the recorded core, so the ledger sees what the protocol itself does. */
  createReplica(
    machine: SimMember,
    options: ReplicaOptions<never>,
    wrapCore: (core: CoreKind<never>) => CoreKind<never>,
  ): Replica {
    const { process } = machine;
    const ledger = machine.record.isCopy ? this.staleLedger(machine) : this.ledger;
    const record = ledger.member(options.self);
    record.damaged ||= machine.record.damaged;
    ledger.born(record);
    const replica = createReplica({
      ...options,
      core: wrapCore(recordingCore(options.core, ledger, record)),
      storage: recordingStorage(options.storage, ledger, record),
      stateMachine: recordingMachine(options.stateMachine, { ledger, record, spend: () => undefined }),
      tracing: true,
      onEvent: (event) => {
        if (process?.alive === true) this.event(ledger, record, event);
        options.onEvent(event);
      },
    });
    checkWakeUps(replica);
    const check = boundedMemory(ledger, { ...defaultReplicaLimits, ...(options.limits as Partial<ReplicaLimits>) });
    const checkQueues = (): void => check(record, replica.queues());
    if (ledger === this.ledger) this.starts.set(options.self, { machine, stateMachine: options.stateMachine, checkQueues });
    return replica;
  }

  /** A member on a stale data directory contradicts its record. Its writes matter only for whether that directory has joined the cluster. */
  private staleLedger({ record }: SimMember): Ledger {
    const { world, nemesis } = this.scene;
    const ledger = new Ledger(() => world.time.nowMs);
    ledger.add({ appended: (_member, batch, write) => nemesis.copies.observer.appended?.(record, batch, write) });
    return ledger;
  }

  private event(ledger: Ledger, record: MemberRecord, event: ReplicaEvent): void {
    const text = event.type === 'fatal' ? event.failure.code : event.type === 'log' ? event.text : '';
    const isBroken = text.startsWith('E_STATE_MACHINE') && this.setup.isBroken(record.id);
    const isOutdated = text.startsWith('E_VERSION') && this.setup.isOutdated?.(record.id) === true;
    // A node replaces such a replica, which would hide the difference from the other checks.
    if (!isBroken && text.includes('serves only local reads')) ledger.violate('equal-states', `member ${record.id}: ${text}`);
    if (!isBroken && !isOutdated) ledger.event(record, event);
    if (record.alive && (event.type === 'fatal' || event.type === 'stopped')) ledger.ended(record, { how: 'stopped' });
  }

  private machineEnded(id: MemberId, { how }: ProcessEnd): void {
    for (const record of this.ledger.members.values())
      if (record.alive && this.machineOf(record.id)?.id === id)
        this.ledger.ended(record, { how: how === 'exit' ? 'killed' : how });
  }

  private noteDamage(): void {
    for (const [id, { machine }] of this.starts) {
      const record = this.ledger.member(id);
      record.damaged ||= machine.record.damaged;
      if (machine.record.wiped && !record.wiped) this.ledger.wiped(record);
    }
  }
}
