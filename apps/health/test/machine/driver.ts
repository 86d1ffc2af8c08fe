import type { Command, Op, Reply } from '../../src/machine/commands.ts';
import { healthStateMachine, type HealthStateMachine } from '../../src/machine/health-state-machine.ts';
import { decodeJson, encodeJson } from '../../src/machine/json.ts';
import type { Entry } from '../../src/machine/keys/keys.ts';
import type { KeyOperation } from '../../src/machine/keys/transaction.ts';
import type { SessionSettings } from '../../src/machine/sessions/sessions.ts';
import type { HealthEvent } from '../../src/machine/step.ts';
import { snapshotOf } from './stored-log.ts';

/** Applies commands to a state machine that has the nodes `n1` and `n2`, at times that the test sets. */
export class Driver {
  readonly machine: HealthStateMachine = healthStateMachine();
  readonly stamp = { ordinal: 0, index: 0, clusterMs: 0, wallMs: 1000, version: 2 };
  /** The events of the last command. */
  events: readonly HealthEvent[] = [];

  constructor() {
    this.machine.subscribe((events) => (this.events = events));
    for (const memberId of [1, 2])
      this.run({ op: 'announceNode', node: { name: `n${memberId}`, memberId, clusterId: '', clientUrls: [], peerUrls: [] } });
  }

  run<O extends Op>(command: Command<O> & { readonly op: O }): Reply<O> {
    let reply: unknown;
    this.events = [];
    this.stamp.ordinal++;
    this.machine.apply(
      encodeJson(command),
      { ...this.stamp },
      { awaited: true, reply: (bytes) => void (reply = decodeJson(bytes)), emit() {} },
    );
    return reply as Reply<O>;
  }

  /** Creates a session, by default on `n1` and without a TTL, checks or a lock-delay. */
  open(id: string, settings: Partial<SessionSettings> = {}): Reply<'createSession'> {
    const defaults = { name: '', node: 'n1', lockDelayMs: 0, ttl: '', ttlMs: 0, nodeChecks: [], serviceChecks: [] };
    return this.run({ op: 'createSession', session: { id, behavior: 'release', ...defaults, ...settings } });
  }

  /** Returns `ok`, or why the operation failed. */
  write(verb: KeyOperation['verb'], key: string, fields: Partial<KeyOperation> = {}): string {
    return this.run({ op: 'writeKey', verb, key, ...fields }) ?? 'ok';
  }

  entry(key: string): Entry | undefined {
    return this.machine.state.keys.get(key);
  }

  sessions(): string[] {
    return [...this.machine.state.sessions.table.values()].map(({ id }) => id);
  }

  /** Returns a member that has installed a snapshot of this one. */
  copy(): Driver {
    const copy = new Driver();
    const sink = copy.machine.restore(this.stamp.version);
    sink.write(snapshotOf(this.machine));
    sink.finish();
    Object.assign(copy.stamp, this.stamp);
    return copy;
  }

  /** Returns a member of a cluster that is restored from this state, and starts at this time. */
  restoredAt(wallMs: number): Driver {
    const copy = this.copy();
    // The entry that activates the recovery command's version has an ordinal too.
    if (copy.stamp.version > 1) copy.stamp.ordinal++;
    copy.run({ op: 'recover' });
    copy.stamp.wallMs = wallMs;
    return copy;
  }
}
